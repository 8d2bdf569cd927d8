/** A monolith's workers in a ring around the global lock, grouped by whether they hold it, work or wait for it. */
import type { PlotLine, PlotPoint, PlotPosition, PlotScene, SceneStyle } from '../../../contract/scene.ts';
import { cos, sin } from '../../../math/trigonometry.ts';
import { type Deployment, NO_JOB } from './state.ts';

/** With more workers, a disc stands for several. */
const MAX_DISCS = 64;
/** Sizes are in units of the ring's radius. */
const MAX_DIAMETER = 0.34;
const EXTENT = 1.14;
const CENTRE: PlotPosition = [0, 0];

const HOLDING: SceneStyle = { label: 'Holder', colour: 'ink' };
const WORKING: SceneStyle = { label: 'Working', colour: 'blue' };
const IDLE: SceneStyle = { label: 'Idle', colour: 'paleGrey' };
const WAITING: SceneStyle = { label: 'Waiting', colour: 'grey' };
const UPDATE: SceneStyle = { label: 'Updating the others', colour: 'pink' };

const LOCK: PlotPoint = {
  name: 'Lock',
  text: 'Lock',
  at: CENTRE,
  style: { label: '', colour: 'ink' },
  size: 'tile',
  room: [0.62, 0.36],
};

/** Places the groups clockwise from the top. */
function placeWorkers(groups: readonly [SceneStyle, number][]): PlotPoint[] {
  const styles = groups.flatMap(([style, count]) => Array.from({ length: count }, () => style));
  const discs = Math.min(styles.length, MAX_DISCS);
  const angle = (2 * Math.PI) / discs;
  const diameter = Math.min(MAX_DIAMETER, 0.88 * angle);
  return Array.from({ length: discs }, (_, i): PlotPoint => {
    const style = styles[Math.floor((i * styles.length) / discs)];
    return {
      name: style.label,
      at: [sin(i * angle), cos(i * angle)],
      style,
      size: 'node',
      room: [diameter, diameter],
    };
  });
}

const lineToLock = ({ at, style }: PlotPoint): PlotLine => ({
  positions: [at, CENTRE],
  style: { ...style, label: '' },
  look: style === HOLDING ? 'thick' : undefined,
});

/** What the workers of a monolith are doing now. `busy` includes those that hold or wait for the lock. */
export function lockScene({ state, values, host }: Deployment, busy: number, workers: number): PlotScene {
  const holding = state.lockedBy === NO_JOB ? 0 : 1;
  const waiting = state.lockQueue.length;
  const points = placeWorkers([
    [HOLDING, holding],
    [WORKING, Math.max(0, busy - holding - waiting)],
    [IDLE, Math.max(0, workers - busy)],
    [WAITING, waiting],
  ]);
  const lines = points.filter(({ style }) => style === HOLDING || style === WAITING).map(lineToLock);
  // Updates go to agents, so they are drawn only where each worker is one.
  if (holding > 0 && values.coherency > 0 && workers === host.n - host.down)
    for (const { at } of points.slice(1))
      lines.push({ positions: [points[0].at, at], style: UPDATE, look: 'thin' });
  const hasLock = values.lockShare + values.coherency > 0;
  return {
    kind: 'plot',
    label: 'Workers',
    caption: hasLock ? `${waiting} of ${workers} waiting for the lock` : 'no lock, so nobody waits',
    isLabelled: true,
    x: { range: [-EXTENT, EXTENT] },
    y: { range: [-EXTENT, EXTENT] },
    aspect: 1,
    lines,
    points: hasLock ? [...points, LOCK] : points,
  };
}
