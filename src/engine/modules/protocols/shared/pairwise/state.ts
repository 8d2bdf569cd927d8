import type { AlgorithmRule } from '../../../../contract/explanation.ts';
import type { Host } from '../../../../contract/host.ts';
import type { Metric } from '../../../../contract/metric.ts';
import { createSeenSet, type SeenSet } from '../seenSet.ts';

/** How an exchange changes the values of two agents. */
export interface ExchangeRule {
  /** The name of the conservation invariant, as shown when it is violated. */
  invariant: string;
  /** Returns the new values of the responder and the initiator, in that order. */
  exchange(responder: number, initiator: number): readonly [number, number];
  /** The rule that the responder follows in that exchange. */
  explain(responder: number, initiator: number): AlgorithmRule;
  /** A value's contribution to the sum that every exchange conserves. */
  mass(value: number): number;
}

/** Each pair has the responder first. */
export interface Exchange {
  agents: readonly [number, number];
  before: readonly [number, number];
  after: readonly [number, number];
  /** The id of the request, until the initiator has taken its new value from the reply. */
  openRequest?: number;
}

/** In `waitingFor`, which otherwise holds the peer whose reply an agent awaits. */
export const NOT_WAITING = -1;

export interface PairwiseState {
  /** Each agent's current value. */
  x: Float64Array;
  initial: Float64Array;
  /** The range of the initial values. */
  low: number;
  high: number;
  /** Σ mass of the initial values. */
  initialMass: number;
  /** Σ |mass| of the initial values, the scale against which rounding errors are measured. */
  magnitude: number;
  /** The peer whose reply each agent is waiting for, or `NOT_WAITING`, and the id of that request. */
  waitingFor: Int32Array;
  requestId: Float64Array;
  lastRequestId: number;
  /** The value in the reply to that request, or NaN until one is sent. No agent reads this. */
  replyValue: Float64Array;
  /**
   * The mass missing from the agents' sum because replies have not been applied. It stays here if a reply is
   * lost. The effect of wiped disks is recorded here too.
   */
  outstandingMass: number;
  /** The last request id handled, keyed by responder × n + initiator. Kept only if the network duplicates. */
  lastHandled: Map<number, number>;
  /** For the picture: the latest exchanges, newest first. Empty in a run that is not recorded. */
  recent: Exchange[];
  seen: SeenSet;
  messagesReceived: number;
  exchanges: number;
  rejections: number;
  timeouts: number;
}

export function createPairwiseState(host: Host, x: Float64Array, { mass }: ExchangeRule): PairwiseState {
  let initialMass = 0;
  let magnitude = 0;
  let low = Infinity;
  let high = -Infinity;
  for (const value of x) {
    initialMass += mass(value);
    magnitude += Math.abs(mass(value));
    low = Math.min(low, value);
    high = Math.max(high, value);
  }
  return {
    x,
    initial: x.slice(),
    low,
    high,
    initialMass,
    magnitude: Math.max(magnitude, Number.MIN_VALUE),
    waitingFor: new Int32Array(host.n).fill(NOT_WAITING),
    requestId: new Float64Array(host.n),
    lastRequestId: 0,
    replyValue: new Float64Array(host.n),
    outstandingMass: 0,
    lastHandled: new Map(),
    recent: [],
    seen: createSeenSet(host),
    messagesReceived: 0,
    exchanges: 0,
    rejections: 0,
    timeouts: 0,
  };
}

/** The value in a reply that has been sent to an agent which is still waiting for it. */
export const awaitedValue = ({ waitingFor, replyValue }: PairwiseState, agent: number): number | undefined =>
  waitingFor[agent] < 0 || Number.isNaN(replyValue[agent]) ? undefined : replyValue[agent];

/** The agents' total mass minus its initial value. */
export function massDrift({ x, initialMass }: PairwiseState, { mass }: ExchangeRule): number {
  let total = 0;
  for (const value of x) total += mass(value);
  return total - initialMass;
}

export const createPairwiseMetrics = (rule: ExchangeRule): readonly Metric<PairwiseState>[] => [
  {
    id: 'exchanges',
    label: 'Exchanges',
    unit: '',
    help: 'Total pairwise exchanges.',
    read: ({ exchanges }) => exchanges,
  },
  {
    id: 'busy',
    label: 'Rejected exchanges',
    unit: '',
    better: 'less',
    help: 'Requests rejected because the peer was waiting for a reply of its own.',
    read: ({ rejections }) => rejections,
  },
  {
    id: 'unanswered',
    label: 'Exchange timeouts',
    unit: '',
    better: 'less',
    help: 'Requests that got no reply in time.',
    read: ({ timeouts }) => timeouts,
  },
  {
    id: 'drift',
    label: 'Sum drift',
    unit: '',
    help: 'Error in the conserved sum from exchanges whose reply is in flight or lost.',
    read: (state) => massDrift(state, rule),
  },
];
