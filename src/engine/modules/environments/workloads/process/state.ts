import type { Host } from '../../../../contract/host.ts';
import {
  agentStepCount,
  MAX_STEPS,
  type Process,
  passSeconds,
  runsInWaves,
  settleSeconds,
} from '../../../../contract/processSteps.ts';
import { log, normalQuantile } from '../../../../math/index.ts';
import { nextUniform, seedStreams, WORDS_PER_STREAM } from '../../../../math/sfc32.ts';
import { createTimeQueue, type TimeQueue } from '../../../../math/timeQueue.ts';
import type { Trail } from './trail.ts';

/** An agent has only the first timer, which also ends its start. The module has the others, and one of each of the last two for each step. */
export const PASS_TIMER = 0;
export const ARRIVAL_TIMER = 1;
export const SETTLE_TIMER = 2;
export const FIRST_TOKEN_TIMER = 3;
export const FIRST_HANDED_OFF_TIMER = FIRST_TOKEN_TIMER + MAX_STEPS;
const perStep = (name: string): string[] => Array.from({ length: MAX_STEPS }, (_, i) => `${name} ${i + 1}`);
export const TIMERS = ['pass', 'arrival', 'settled', ...perStep('tokens'), ...perStep('handed-off pass')];

/** Tasks in first come, first served order. Those that are handed off are alike, so they are only counted. */
export interface Line {
  length: number;
  agents: number[];
  /** The time that all tasks have spent in it, up to `changedAt`. */
  seconds: number;
  changedAt: number;
}

/** The state of a step. */
export interface Station {
  meanSeconds: number;
  /** The bucket's level at `refilledAt`. */
  tokens: number;
  refilledAt: number;
  /** How often a quota had been reset by then. */
  resetCount: number;
  forTokens: Line;
  forSlot: Line;
  /** Passes under way. */
  busy: number;
  /** The ends of the passes of handed-off tasks. A key is the pass's number in `startedPasses`. */
  handedOff: TimeQueue;
  startedPasses: number;
}

/** What an agent does. */
export const IDLE = 0;
export const AWAITING_TOKENS = 1;
export const AWAITING_SLOT = 2;
export const WORKING = 3;
export const STARTING = 4;

export interface Totals {
  completed: number;
  /** Arrivals that have got an agent, and how long they waited for it. */
  taken: number;
  waitedSeconds: number;
  /** The sum over all tasks of the time that they have been under way, up to `countedAt`. */
  taskSeconds: number;
  /** The price of all passes that have started. */
  passDollars: number;
}

export interface ProcessState extends Totals {
  process: Process;
  /** The steps from this index on need no agent. */
  agentSteps: number;
  stations: Station[];
  /** By agent: what it does, and at which step. */
  activity: Uint8Array;
  stepOf: Uint8Array;
  /** Running agents without a task, the longest idle first. */
  idle: number[];
  /** In waves: the agents that the next wave waits for, and how many waves have begun. */
  wave: { agents: Set<number>; count: number } | null;
  /** New tasks that wait for an agent. Infinity if work never runs out. */
  fresh: number;
  /** The step at which each task resumes that was sent back across the hand-off, or whose agent crashed. */
  returned: number[];
  /** Tasks that have arrived or, without arrivals, started, and are not done. */
  underWay: number;
  countedAt: number;
  /** When the latest arrival that has got an agent arrived. */
  takenArrivalAt: number;
  /** When a batch ended, or NaN. */
  finishedAt: number;
  settlesAt: number;
  /** The totals at `settlesAt`, once it has passed. */
  settled: (Totals & { pile: number; queuedSeconds: number }) | null;
  streams: Int32Array;
  /** What only the picture needs. Null in a run that is not recorded. */
  trail: Trail | null;
}

/*
 * Each step has a random stream for each of its draws. Its k-th pass then takes the same time whatever the number of
 * agents and the limits, so that runs that differ in one value differ little by chance.
 */
export const FIRST_TIME_STREAM = 0;
export const FIRST_SHARE_STREAM = MAX_STEPS;
export const FIRST_BACK_STREAM = 2 * MAX_STEPS;
export const START_STREAM = 3 * MAX_STEPS;
export const ARRIVAL_STREAM = START_STREAM + 1;
/** A copy of the arrivals' stream. It gives each arrival's time again as it leaves the line, so that none is stored. */
export const TAKEN_STREAM = ARRIVAL_STREAM + 1;

export const drawUniform = ({ streams }: ProcessState, stream: number): number =>
  nextUniform(streams, stream * WORDS_PER_STREAM);

export const drawExponential = (state: ProcessState, stream: number, mean: number): number =>
  mean * (0 - log(1 - drawUniform(state, stream)));

/** A draw of exactly 0 has no finite quantile, so the least that is used is the next above it. */
export const drawNormal = (state: ProcessState, stream: number): number =>
  normalQuantile(drawUniform(state, stream) || Number.EPSILON);

function createStreams(seed: number): Int32Array {
  const streams = new Int32Array((TAKEN_STREAM + 1) * WORDS_PER_STREAM);
  seedStreams(streams, seed, 'process');
  const copyAt = TAKEN_STREAM * WORDS_PER_STREAM;
  return streams.copyWithin(copyAt, ARRIVAL_STREAM * WORDS_PER_STREAM, copyAt);
}

export function createState(process: Process, { n, seed }: Host, trail: Trail | null): ProcessState {
  return {
    process,
    agentSteps: agentStepCount(process),
    stations: process.steps.map((step) => ({
      meanSeconds: passSeconds(step, n),
      tokens: step.rate,
      refilledAt: 0,
      resetCount: 0,
      forTokens: { length: 0, agents: [], seconds: 0, changedAt: 0 },
      forSlot: { length: 0, agents: [], seconds: 0, changedAt: 0 },
      busy: 0,
      handedOff: createTimeQueue(),
      startedPasses: 0,
    })),
    activity: new Uint8Array(n),
    stepOf: new Uint8Array(n),
    idle: [],
    wave: runsInWaves(process) ? { agents: new Set(), count: 0 } : null,
    fresh: process.arrivalsPerHour > 0 ? 0 : process.tasks || Infinity,
    returned: [],
    underWay: 0,
    countedAt: 0,
    taskSeconds: 0,
    passDollars: 0,
    takenArrivalAt: 0,
    completed: 0,
    taken: 0,
    waitedSeconds: 0,
    finishedAt: NaN,
    settlesAt: settleSeconds(process, n),
    settled: null,
    streams: createStreams(seed),
    trail,
  };
}

export const taskSecondsAt = ({ taskSeconds, underWay, countedAt }: ProcessState, now: number): number =>
  taskSeconds + underWay * (now - countedAt);

export function addUnderWay(state: ProcessState, { now }: Host, change: number): void {
  state.taskSeconds = taskSecondsAt(state, now);
  state.countedAt = now;
  state.underWay += change;
}

export const waitingAt = (stations: readonly Station[]): number =>
  stations.reduce((total, { forTokens, forSlot }) => total + forTokens.length + forSlot.length, 0);

export const lineSecondsAt = ({ seconds, length, changedAt }: Line, now: number): number =>
  seconds + length * (now - changedAt);

/** The time that all tasks have waited for tokens and slots. */
export const queuedSecondsAt = ({ stations }: ProcessState, now: number): number =>
  stations.reduce(
    (total, { forTokens, forSlot }) => total + lineSecondsAt(forTokens, now) + lineSecondsAt(forSlot, now),
    0,
  );

/** The handed-off tasks that wait for tokens or a slot. */
export const pileOf = ({ stations, agentSteps }: ProcessState): number =>
  waitingAt(stations.slice(agentSteps));

/** The agents that hold a task, at work or in line. */
export function countBusyAgents({ stations, agentSteps }: ProcessState): number {
  const held = stations.slice(0, agentSteps);
  return held.reduce((total, { busy }) => total + busy, waitingAt(held));
}

/** When a quota is next full, after `refilledAt`. */
export const nextResetAt = ({ process, stations }: ProcessState, index: number): number =>
  (stations[index].resetCount + 1) * process.steps[index].rateSeconds;

/** The bucket's level now. */
export function tokensAt(state: ProcessState, index: number, now: number): number {
  const { rate, rateSeconds, resets } = state.process.steps[index];
  const { tokens, refilledAt } = state.stations[index];
  if (resets) return now >= nextResetAt(state, index) ? rate : tokens;
  return Math.min(rate, tokens + ((now - refilledAt) * rate) / rateSeconds);
}
