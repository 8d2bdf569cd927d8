/** A monolith's workers in a ring around its locks, grouped by whether they hold one, work or wait. */
import type { PlotLine, PlotPoint, PlotPosition, PlotScene, SceneStyle } from '../../../contract/scene.ts';
import { cos, sin } from '../../../math/trigonometry.ts';
import { type Deployment, NO_JOB } from './state.ts';

/** With more workers, a disc stands for several. */
const MAX_DISCS = 64;
/** Sizes are in units of the ring's radius. */
const MAX_DIAMETER = 0.34;
const LOCK_RING = 0.5;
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

/** A worker, and the lock that it holds, waits for or is drawn beside. */
interface Worker {
  style: SceneStyle;
  lock: number;
}

/** One lock is in the centre. Several form an inner ring, and are pale while free. */
function placeLocks(lockedBy: readonly number[]): PlotPoint[] {
  if (lockedBy.length === 1) return [LOCK];
  const angle = (2 * Math.PI) / lockedBy.length;
  const side = Math.min(MAX_DIAMETER, 0.66 * LOCK_RING * angle);
  return lockedBy.map((holder, lock) => ({
    name: `Lock ${lock + 1}`,
    text: String(lock + 1),
    at: [LOCK_RING * sin(lock * angle), LOCK_RING * cos(lock * angle)],
    style: { label: '', colour: holder === NO_JOB ? 'paleGrey' : 'ink' },
    size: 'tile',
    room: [side, side],
  }));
}

/** Lists the workers lock by lock. Those that need none fill each lock's sector of the ring. */
function listWorkers({ state }: Deployment, busy: number, total: number): Worker[] {
  const { lockedBy, lockQueue, jobs } = state;
  let working = Math.max(0, busy - lockQueue.length - lockedBy.filter((id) => id !== NO_JOB).length);
  let idle = Math.max(0, total - busy);
  const workers: Worker[] = [];
  for (const [lock, holder] of lockedBy.entries()) {
    const waiting = lockQueue.filter((id) => jobs.get(id)?.lock === lock).length;
    const freeUntil = ((lock + 1) * Math.max(busy, total)) / lockedBy.length - waiting;
    if (holder !== NO_JOB) workers.push({ style: HOLDING, lock });
    for (; working > 0 && workers.length < freeUntil; working--) workers.push({ style: WORKING, lock });
    for (; idle > 0 && workers.length < freeUntil; idle--) workers.push({ style: IDLE, lock });
    for (let i = 0; i < waiting; i++) workers.push({ style: WAITING, lock });
  }
  return workers;
}

/** At most `limit` items, at even intervals. */
function pickEvenly<T>(items: readonly T[], limit: number): T[] {
  const length = Math.min(items.length, limit);
  return Array.from({ length }, (_, i) => items[Math.floor((i * items.length) / length)]);
}

/** Clockwise from the top. */
function placeWorkers(workers: readonly Worker[]): PlotPoint[] {
  const angle = (2 * Math.PI) / workers.length;
  const diameter = Math.min(MAX_DIAMETER, 0.88 * angle);
  return workers.map(({ style }, i) => ({
    name: style.label,
    at: [sin(i * angle), cos(i * angle)],
    style,
    size: 'node',
    room: [diameter, diameter],
  }));
}

const lineToLock = ({ at, style }: PlotPoint, lock: PlotPoint): PlotLine => ({
  positions: [at, lock.at],
  style: { ...style, label: '' },
  look: style === HOLDING ? 'thick' : undefined,
});

/** What the workers of a monolith are doing now. `busy` includes those that hold or wait for a lock. */
export function lockScene(deployment: Deployment, busy: number, workers: number): PlotScene {
  const { state, values, host } = deployment;
  const locks = placeLocks(state.lockedBy);
  const shown = pickEvenly(listWorkers(deployment, busy, workers), MAX_DISCS);
  const points = placeWorkers(shown);
  const lines = shown.flatMap(({ style, lock }, i) =>
    style === HOLDING || style === WAITING ? [lineToLock(points[i], locks[lock])] : [],
  );
  // Updates go to agents, so they are drawn only where each worker is one.
  if (values.coherency > 0 && workers === host.n - host.down)
    for (const holder of points.filter(({ style }) => style === HOLDING)) {
      const ring = [holder, ...points.filter((point) => point !== holder)];
      for (const { at } of pickEvenly(ring, 1 + (values.peers || Infinity)).slice(1))
        lines.push({ positions: [holder.at, at], style: UPDATE, look: 'thin' });
    }
  const awaited = locks.length === 1 ? 'the lock' : 'a lock';
  const hasLock = values.lockShare + values.coherency > 0;
  return {
    kind: 'plot',
    label: 'Workers',
    caption: hasLock
      ? `${state.lockQueue.length} of ${workers} waiting for ${awaited}`
      : 'no lock, so nobody waits',
    isLabelled: true,
    x: { range: [-EXTENT, EXTENT] },
    y: { range: [-EXTENT, EXTENT] },
    aspect: 1,
    lines,
    points: hasLock ? [...points, ...locks] : points,
  };
}
