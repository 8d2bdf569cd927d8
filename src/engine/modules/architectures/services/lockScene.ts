/** A monolith's workers in a ring around its locks, each in a fixed place. */
import type { PlotLine, PlotPoint, PlotPosition, PlotScene, SceneStyle } from '../../../contract/scene.ts';
import { cos, sin } from '../../../math/trigonometry.ts';
import { type Deployment, NO_JOB } from './state.ts';
import { listWorkers, pickEvenly, type Worker } from './workers.ts';

/** Of more workers, a sample is drawn. */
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

function styleWorker({ state }: Deployment, { job }: Worker): SceneStyle {
  if (!job) return IDLE;
  if (!job.isInCriticalSection) return WORKING;
  return state.lockedBy[job.lock] === job.id ? HOLDING : WAITING;
}

/** An even sample, in which a lock's holder takes the nearest place. */
function sampleWorkers(deployment: Deployment, workers: readonly Worker[]): Worker[] {
  const shown = pickEvenly(workers, MAX_DISCS);
  for (const [i, worker] of workers.entries())
    if (styleWorker(deployment, worker) === HOLDING)
      shown[Math.ceil(((i + 1) * shown.length) / workers.length) - 1] = worker;
  return shown;
}

/** Clockwise from the top. */
function placeWorkers(deployment: Deployment, workers: readonly Worker[]): PlotPoint[] {
  const angle = (2 * Math.PI) / workers.length;
  const diameter = Math.min(MAX_DIAMETER, 0.88 * angle);
  return workers.map((worker, i) => ({
    name: `Agent ${worker.agent}`,
    agent: worker.agent,
    at: [sin(i * angle), cos(i * angle)],
    style: styleWorker(deployment, worker),
    size: 'node',
    room: [diameter, diameter],
  }));
}

const lineToLock = ({ at, style }: PlotPoint, lock: PlotPoint): PlotLine => ({
  positions: [at, lock.at],
  style: { ...style, label: '' },
  look: style === HOLDING ? 'thick' : undefined,
});

/** What the workers of a monolith are doing now. */
export function lockScene(deployment: Deployment): PlotScene {
  const { state, values, host, isPooled } = deployment;
  const locks = placeLocks(state.lockedBy);
  const all = listWorkers(deployment);
  const workers = all.filter(({ agent }) => host.alive[agent]).length;
  const shown = sampleWorkers(deployment, all);
  const points = placeWorkers(deployment, shown);
  const lines = shown.flatMap(({ job }, i) =>
    job?.isInCriticalSection ? [lineToLock(points[i], locks[job.lock])] : [],
  );
  // Updates go to agents, so they are drawn only where each worker is one.
  if (values.coherency > 0 && workers === host.n - host.down)
    for (const holder of points.filter(({ style }) => style === HOLDING)) {
      const ring = [holder, ...points.filter((point, i) => point !== holder && host.alive[shown[i].agent])];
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
    points: hasLock && workers > 0 ? [...points, ...locks] : points,
    landmarks:
      isPooled && workers === 0
        ? [{ at: CENTRE, text: 'One process:', note: 'a crash stops all', colour: 'ink' }]
        : [],
  };
}
