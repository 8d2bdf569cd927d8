/**
 * The parameter server's two pictures over time, with the observers that record them: when each worker
 * computed or waited, and how the models changed. The second plots only the first weight of each model, as a trace
 * of moves from one [time, weight] to another.
 */
import type { Host } from '../../../../contract/host.ts';
import type { PlotScene, Schedule, ScheduleScene, SceneStyle } from '../../../../contract/scene.ts';
import { agentModel } from '../shared/models.ts';
import { traceMove, type TraceNames, traceScene } from '../shared/trace.ts';
import type { ServerValues } from './params.ts';
import { type ComputeSpan, type ParameterServerState, SERVER } from './state.ts';

const MAX_WORKERS_SHOWN = 12;
/** The timeline is as long as this many computations at normal speed. */
const WINDOW_COMPUTATIONS = 20;
/** The most computations kept per worker. Only a worker that is much faster than normal reaches it. */
const MAX_SPANS = 100;
/** A computation that takes this many times the normal time is drawn as straggling. */
const STRAGGLER_RATIO = 2;
/** A loss that changes by less than this factor is drawn as unchanged. */
const LOSS_RATIO = 1.15;

const COMPUTING: SceneStyle = { label: 'Computing an update', colour: 'blue' };
const STRAGGLING: SceneStyle = { label: 'Straggler: computing slowly', colour: 'wrong' };
const WAITING: SceneStyle = { label: 'Waiting for a new model', colour: 'grey', pale: true };
const IMPROVING: SceneStyle = { label: 'Loss falls fast', colour: 'green' };
const WORSENING: SceneStyle = { label: 'Loss rises fast', colour: 'ochre' };

const normalSeconds = ({ stepSeconds, localSteps }: ServerValues): number => stepSeconds * localSteps;

/** Keeps the last span that began before the window, because it or the wait after it reaches into the window. */
function dropOldSpans(spans: ComputeSpan[], windowStart: number): void {
  while (spans.length > MAX_SPANS || (spans.length > 1 && spans[1].from < windowStart)) spans.shift();
}

interface WorkerObserver {
  started(seconds: number): void;
  trained(base: Float64Array, result: Float64Array): void;
  /** Ends the worker's computation or wait. */
  crashed(): void;
}

/** The observer is absent in studies, and for workers that are not shown. */
export function observeWorker(
  { computeSpans, trace }: ParameterServerState,
  host: Host,
  values: ServerValues,
  agent: number,
): WorkerObserver | undefined {
  if (!host.log || agent >= MAX_WORKERS_SHOWN) return undefined;
  const { now } = host;
  computeSpans[agent] ??= [];
  const spans = computeSpans[agent];
  const latest = spans.at(-1);
  return {
    started(seconds) {
      spans.push({
        from: now,
        to: now + seconds,
        isSlow: seconds >= STRAGGLER_RATIO * normalSeconds(values),
      });
      dropOldSpans(spans, now - WINDOW_COMPUTATIONS * normalSeconds(values));
    },
    trained(base, result) {
      if (latest)
        traceMove(trace, host, { kind: 'train', agent, from: [latest.from, base[0]], to: [now, result[0]] });
    },
    crashed() {
      if (latest) latest.crashedAt ??= now;
    },
  };
}

/** Two bars per computation: the computation itself, and the wait until the next one or a crash. */
function listBars(spans: readonly ComputeSpan[], lane: number, start: number, now: number): Schedule['bars'] {
  return spans
    .flatMap(({ from, to, isSlow, crashedAt }, index) => {
      const end = crashedAt ?? spans[index + 1]?.from ?? now;
      return [
        { from, to: Math.min(to, end), style: isSlow ? STRAGGLING : COMPUTING, text: isSlow ? 'slow' : '' },
        { from: to, to: end, style: WAITING, text: 'waits' },
      ];
    })
    .map((bar) => ({ ...bar, lane, from: Math.max(bar.from, start) }))
    .filter(({ from, to }) => to > from);
}

/** A bar for each clear change of the loss, which ends when the model changed. */
function listLossBars(
  { losses }: ParameterServerState,
  values: ServerValues,
  lane: number,
  start: number,
): Schedule['bars'] {
  return losses.slice(1).flatMap(({ at, loss }, index) => {
    const previous = losses[index];
    const from = Math.max(start, previous.at, at - normalSeconds(values));
    const isClear = Math.max(loss, previous.loss) > LOSS_RATIO * Math.min(loss, previous.loss);
    const [style, text] = loss < previous.loss ? [IMPROVING, '↓'] : [WORSENING, '↑'];
    return isClear && at > from ? [{ lane, from, to: at, style, text }] : [];
  });
}

function describeSynchronization({ pace, bound }: ServerValues): string {
  if (pace === 'together') return 'each round waits for the slowest running worker';
  return pace === 'bounded'
    ? `no worker may lead by more than ${bound} updates`
    : 'no worker waits for another';
}

/** When each worker computed and waited, and what that did to the model, up to the present. */
export function timelineScene(state: ParameterServerState, host: Host, values: ServerValues): ScheduleScene {
  const seconds = WINDOW_COMPUTATIONS * normalSeconds(values);
  const start = Math.max(0, host.now - seconds);
  const lanes = Array.from({ length: Math.min(host.n, MAX_WORKERS_SHOWN) }, (_, agent) => ({
    name: agent === SERVER ? 'Server' : `Worker ${agent}`,
    agent,
  }));
  const bars = lanes.flatMap(({ agent }) =>
    listBars(state.computeSpans[agent] ?? [], agent, start, host.now),
  );
  return {
    kind: 'schedule',
    label: lanes.length < host.n ? `First ${lanes.length} workers` : 'Workers',
    caption: describeSynchronization(values),
    main: true,
    schedules: [
      {
        label: 'Workers',
        lanes: [...lanes, { name: 'Model’s loss' }],
        bars: [...bars, ...listLossBars(state, values, lanes.length, start)],
      },
    ],
    start,
    horizon: start + seconds,
  };
}

const TRACE_NAMES: TraceNames = {
  label: 'Models over time',
  caption: 'each worker trains a copy and pushes its change',
  moves: { train: 'Local training', merge: 'Change pushed and added', global: 'Global model' },
};
/** The trace is as long as this many computations at normal speed. */
const TRACE_COMPUTATIONS = 5;

function recordLoss(state: ParameterServerState, { now, training }: Host, values: ServerValues): void {
  const { losses } = state;
  const latest = losses.at(-1);
  // A synchronous round can be a little shorter than a normal computation.
  if (!training || (latest && now - latest.at < 0.9 * normalSeconds(values))) return;
  losses.push({ at: latest ? now : 0, loss: training.loss(SERVER, agentModel(state, SERVER)) });
  if (losses.length > 2 * WINDOW_COMPUTATIONS) losses.shift();
}

/** Call it before the global model changes. The observer is absent in studies. */
export function observeServer(
  state: ParameterServerState,
  host: Host,
  values: ServerValues,
): { aggregated(updates: ParameterServerState['buffered']): void } | undefined {
  if (!host.log) return undefined;
  const [before] = agentModel(state, SERVER);
  if (state.losses.length === 0) recordLoss(state, host, values);
  return {
    aggregated(updates) {
      traceVersion(state, host, updates, before);
      recordLoss(state, host, values);
    },
  };
}

/**
 * Draws each update going into the new version, and the global model as a step: level since the last version,
 * then a jump. `before` is the model's first weight before the jump.
 */
function traceVersion(
  state: ParameterServerState,
  host: Host,
  updates: ParameterServerState['buffered'],
  before: number,
): void {
  const { trace, versionAt } = state;
  const to = [host.now, agentModel(state, SERVER)[0]] as const;
  for (const { from: agent } of updates) {
    const training = trace.findLast((move) => move.kind === 'train' && move.agent === agent);
    if (training) traceMove(trace, host, { kind: 'merge', agent, from: training.to, to });
  }
  traceMove(trace, host, {
    kind: 'global',
    agent: SERVER,
    from: [versionAt, before],
    to: [host.now, before],
  });
  traceMove(trace, host, { kind: 'global', agent: SERVER, from: [host.now, before], to });
  state.versionAt = host.now;
}

export function modelsScene(state: ParameterServerState, host: Host, values: ServerValues): PlotScene {
  const seconds = TRACE_COMPUTATIONS * normalSeconds(values);
  const start = Math.max(0, host.now - seconds);
  const [weight] = agentModel(state, SERVER);
  // The global model has stayed level since its latest version.
  const present = {
    kind: 'global',
    agent: SERVER,
    from: [state.versionAt, weight],
    to: [host.now, weight],
  } as const;
  const models = { trace: [...state.trace, present], dimension: state.dimension };
  return traceScene(models, host, TRACE_NAMES, { label: 'Time', unit: 's', range: [start, start + seconds] });
}
