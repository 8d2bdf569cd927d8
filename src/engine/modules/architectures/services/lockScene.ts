/** A monolith's workers in a ring around its locks, each in a fixed place. */
import type { GraphLink, GraphNode, GraphScene, SceneStyle } from '../../../contract/scene.ts';
import { type Deployment, NO_JOB } from './state.ts';
import { listWorkers, pickEvenly, type Worker } from './workers.ts';

/** Of more workers, a sample is drawn. */
const MAX_DISCS = 64;
const [LOCKS, WORKERS] = [0, 1];

const HOLDING: SceneStyle = { label: 'Holder', colour: 'ink' };
const WORKING: SceneStyle = { label: 'Working', colour: 'blue' };
const IDLE: SceneStyle = { label: 'Idle', colour: 'paleGrey' };
const WAITING: SceneStyle = { label: 'Waiting', colour: 'grey' };
const UPDATE: SceneStyle = { label: 'Updating the others', colour: 'pink' };

/** One of several locks is pale while it is free. Their ids follow the workers'. */
const listLocks = (lockedBy: readonly number[]): GraphNode[] =>
  lockedBy.map((holder, lock, { length }) => ({
    id: MAX_DISCS + lock,
    group: LOCKS,
    name: length > 1 ? `Lock ${lock + 1}` : 'Lock',
    text: length > 1 ? String(lock + 1) : 'Lock',
    state: holder === NO_JOB ? 'free' : 'held',
    style: { label: '', colour: length > 1 && holder === NO_JOB ? 'paleGrey' : 'ink' },
    size: 'tile',
  }));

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

/** What the workers of a monolith are doing now. */
export function lockScene(deployment: Deployment): GraphScene {
  const { state, values, host, isPooled } = deployment;
  const locks = listLocks(state.lockedBy);
  const all = listWorkers(deployment);
  const workers = all.filter(({ agent }) => host.alive[agent]).length;
  const shown = sampleWorkers(deployment, all);
  const nodes = shown.map((worker, id) => {
    const { agent } = worker;
    const style = styleWorker(deployment, worker);
    return { id, group: WORKERS, name: `Agent ${agent}`, state: style.label.toLowerCase(), agent, style };
  });
  const links = nodes.flatMap(({ id, style }): GraphLink[] => {
    const { job } = shown[id];
    if (!job?.isInCriticalSection) return [];
    const look = style === HOLDING ? 'thick' : undefined;
    return [{ from: id, to: locks[job.lock].id, style: { ...style, label: '' }, look }];
  });
  // Updates go to agents, so they are drawn only where each worker is one.
  if (values.coherency > 0 && workers === host.n - host.down)
    for (const holder of nodes.filter(({ style }) => style === HOLDING)) {
      const ring = [holder, ...nodes.filter((node) => node !== holder && host.alive[node.agent])];
      for (const { id } of pickEvenly(ring, 1 + (values.peers || Infinity)).slice(1))
        links.push({ from: holder.id, to: id, style: UPDATE, look: 'thin' });
    }
  const awaited = locks.length === 1 ? 'the lock' : 'a lock';
  const hasLock = values.lockShare + values.coherency > 0;
  const outage = { text: 'One process:', note: 'a crash stops all', colour: 'ink' } as const;
  return {
    kind: 'graph',
    label: 'Workers',
    caption: hasLock
      ? `${state.lockQueue.length} of ${workers} waiting for ${awaited}`
      : 'no lock, so nobody waits',
    isLabelled: true,
    layout: 'ring',
    groups: [{ name: 'Locks', ...(isPooled && workers === 0 && outage) }, { name: 'Workers' }],
    nodes: hasLock && workers > 0 ? [...nodes, ...locks] : nodes,
    links,
  };
}
