/** Who computes and who waits, and what that costs. */
import type { StarFlow } from '../../../../contract/flowPicture.ts';
import { formatQuantity } from '../../../../contract/format.ts';
import type { Host } from '../../../../contract/host.ts';
import type { FlowScene } from '../../../../contract/scene.ts';
import type { ServerValues } from './params.ts';
import { type ParameterServerState, SERVER } from './state.ts';
import { MAX_WORKERS_SHOWN, normalSeconds } from './timeline.ts';
import { divideTime } from './timeUse.ts';

/** A computation that takes this many times the normal time is drawn as slow. */
const SLOW_RATIO = 1.5;
/** Waiting for more than this percentage of the time holds the workers back. */
const LONG_WAIT = 25;
/** A timeout below this many times the normal time leaves stragglers behind, and is no mere guard against lost updates. */
const SHORT_TIMEOUT_RATIO = 5;

function describeWorker(
  state: ParameterServerState,
  host: Host,
  values: ServerValues,
  agent: number,
): StarFlow['workers'][number] {
  const worker = { agent, isBuffered: state.buffered.some(({ from }) => from === agent) };
  if (!host.alive[agent]) return { ...worker, state: 'down' };
  if (state.waiting[agent]) return { ...worker, state: 'waiting' };
  const [from, to] = [state.computeStartedAt[agent] ?? host.now, state.computeEndsAt[agent]];
  return {
    ...worker,
    state: to - from >= SLOW_RATIO * normalSeconds(values) ? 'slow' : 'working',
    span: [from, to],
  };
}

function nameWait(values: ServerValues): string {
  const { pace, bound, patienceSeconds } = values;
  if (pace === 'bounded') return `None may lead by over ${bound}`;
  return patienceSeconds < SHORT_TIMEOUT_RATIO * normalSeconds(values)
    ? `All wait at most ${formatQuantity(patienceSeconds, 's')}`
    : 'All wait for the slowest';
}

function nameCause(
  state: ParameterServerState,
  host: Host,
  values: ServerValues,
): Pick<StarFlow, 'note' | 'drawback'> {
  if (!host.alive[SERVER])
    return { note: { text: 'The server is down', detail: 'no step is taken', isBad: true } };
  if (values.pace === 'asynchronous') {
    const age = Math.round(state.stalenessSum / Math.max(1, state.acceptedPushes));
    if (age < 2) return { note: { text: 'Nobody waits' } };
    return {
      note: { text: 'Nobody waits', detail: `updates are ${age} steps stale` },
      drawback: { text: 'Updates are stale', detail: `${age} steps old on average`, isBad: true },
    };
  }
  const idle = Math.round(divideTime(state, host).waiting || 0);
  const note = { text: nameWait(values), detail: `idle ${idle}% of the time` };
  return { note, drawback: { ...note, isBad: idle > LONG_WAIT } };
}

export const workersScene = (state: ParameterServerState, host: Host, values: ServerValues): FlowScene => ({
  kind: 'flow',
  layout: 'star',
  label: 'Workers',
  main: true,
  isLabelled: true,
  showsMessages: true,
  ...nameCause(state, host, values),
  server: SERVER,
  workers: Array.from({ length: Math.min(host.n, MAX_WORKERS_SHOWN) }, (_, agent) =>
    describeWorker(state, host, values, agent),
  ),
  hasBarrier: values.pace === 'together',
  steps: 'learner.rounds',
  errors: [
    { metric: 'learner.off-optimum', goal: 'Best model' },
    { metric: 'learner.loss', goal: 'No loss' },
  ],
});
