import type { Channel } from '../../../../contract/channel.ts';
import type { Host } from '../../../../contract/host.ts';
import type { Metric } from '../../../../contract/metric.ts';
import { createSeenSet, type SeenSet } from '../../shared/seenSet.ts';
import { createPollLog, observeOpinion, type PollLog } from './pollLog.ts';

export const B = 0;
export const A = 1;
export const opinionNames = ['B', 'A'];

export const opinionChannel: Channel<PollState> = {
  id: 'role',
  label: 'Opinion',
  categories: opinionNames,
  categoryLabels: () => ['Opinion B', 'Opinion A'],
  colours: ['ochre', 'blue'],
  read: ({ opinion }) => opinion,
};

/** The state of a protocol in which agents poll random peers and adopt the majority of the replies. */
export interface PollState {
  opinion: Uint8Array;
  initial: Uint8Array;
  /**
   * The opinion with which each agent replies. In synchronous rounds, its opinion at the start of the round.
   */
  published: Uint8Array;
  /** The number of agents with opinion A. */
  countA: number;
  /** Each agent's current poll: its id, its sample size, the replies still pending, and the replies for A. */
  pollId: Float64Array;
  sampleSize: Int32Array;
  pendingReplies: Int32Array;
  repliesForA: Int32Array;
  /** The peers whose replies are pending: the first `pendingReplies` of each agent's `maxSampleSize` entries. */
  pendingPeers: Int32Array;
  maxSampleSize: number;
  /** Polls started by all agents, which is also the latest poll id. */
  polls: number;
  opinionChanges: number;
  /** When all agents first had the same opinion, or Infinity if they have not yet. */
  agreedAt: number;
  seen: SeenSet;
  pollLog: PollLog;
}

/** A random subset of the agents starts with opinion A, and the rest with B. */
export function createPollState(host: Host, fractionA: number, maxSampleSize: number): PollState {
  const opinion = new Uint8Array(host.n);
  for (const agent of host.moduleRandom.sample(host.n, Math.round(fractionA * host.n))) opinion[agent] = A;
  const countA = opinion.reduce((sum, value) => sum + value, 0);
  return {
    opinion,
    initial: opinion.slice(),
    published: opinion.slice(),
    countA,
    pollId: new Float64Array(host.n),
    sampleSize: new Int32Array(host.n),
    pendingReplies: new Int32Array(host.n),
    repliesForA: new Int32Array(host.n),
    pendingPeers: new Int32Array(host.n * maxSampleSize),
    maxSampleSize,
    polls: 0,
    opinionChanges: 0,
    agreedAt: countA === 0 || countA === host.n ? 0 : Infinity,
    seen: createSeenSet(host),
    pollLog: createPollLog(host, opinion),
  };
}

export function clearPoll(state: PollState, agent: number): void {
  state.pendingReplies[agent] = 0;
  state.sampleSize[agent] = 0;
  state.repliesForA[agent] = 0;
}

export function adoptOpinion(state: PollState, host: Host, agent: number, opinion: number): void {
  if (state.opinion[agent] === opinion) return;
  state.opinion[agent] = opinion;
  state.opinionChanges += 1;
  observeOpinion(state.pollLog, agent)?.switched(host.now);
  state.countA += opinion === A ? 1 : -1;
  if (state.agreedAt < Infinity || (state.countA > 0 && state.countA < host.n)) return;
  state.agreedAt = host.now;
  host.note('agreed', `Consensus on ${opinionNames[opinion]}.`, agent, 'good');
}

export const pollMetrics: readonly Metric<PollState>[] = [
  {
    id: 'share-a',
    label: 'Support for A',
    unit: '%',
    help: 'Percentage of agents with opinion A.',
    primary: true,
    read: ({ countA }, { n }) => (100 * countA) / n,
  },
  {
    id: 'changes',
    label: 'Opinion changes',
    unit: '',
    help: 'Total number of times an agent switched opinion.',
    read: ({ opinionChanges }) => opinionChanges,
  },
  {
    id: 'polls',
    label: 'Polls',
    unit: '',
    help: 'Total polls started.',
    read: ({ polls }) => polls,
  },
];
