import type { Host } from '../../../contract/host.ts';
import type { Params } from '../../../contract/params.ts';
import type { RlAlgorithm } from './algorithm.ts';
import { createPeerSightings, type PeerSightings } from './observationSharing.ts';
import type { RlParams } from './params.ts';
import { createPeerCounts, type PeerCounts } from './peerCounts.ts';
import type { PeerLessons } from './peerLessons.ts';
import { createSendWindow, type SendWindow } from './sendWindow.ts';
import type { TableAveraging } from './tableAveraging.ts';

/** The limit on agents × states × actions: 400 MB of doubles. */
const MAX_TABLE_ENTRIES = 5e7;

/** The state of a reinforcement learner module. Arrays are indexed by agent. */
export interface RlState<M> {
  /** The algorithm's own tables. Null if the environment has no actions and rewards. */
  memory: M | null;
  /** The number of completed environment steps. */
  time: number;
  /** The latest step. An action or observation of -1 means that the agent did not act. */
  actions: Int32Array;
  rewards: Float64Array;
  done: Uint8Array;
  observations: Int32Array;
  totalReward: Float64Array;
  stepCounts: Float64Array;
  /** Since the agent's last reset, indexed by agent × actions + action. */
  actionCounts: Float64Array;
  /** The number of transitions, tables and sightings that each agent has applied from peers. */
  peerUpdates: Float64Array;
  peerCounts: PeerCounts;
  peerLessons: PeerLessons;
  /** Null unless observations are shared. */
  peerSightings: PeerSightings | null;
  /** See `Context` for these three. */
  frozen: Uint8Array;
  exploiting: Uint8Array;
  resetAt: Float64Array;
  /** Each agent's encoded transitions that are waiting to be shared. Empty if nothing is shared. */
  outbox: number[][];
  /** 1 for agents that have something to share and have not sent it yet. */
  isShareDue: Uint8Array;
  /** Null if nothing is shared. */
  sendWindow: SendWindow | null;
  /** Null until tables are first shared. */
  tableAveraging: TableAveraging | null;
}

/** An algorithm, the module's state, and the algorithm's own tables (`state.memory`, known not to be null). */
export interface RunningLearner<P extends RlParams & Params, M> {
  algorithm: RlAlgorithm<P, M>;
  state: RlState<M>;
  memory: M;
}

/**
 * `shares` is the parameter that says what agents share; 'sensation' means their observations. Throws if the tables
 * of all agents would not fit in memory.
 */
export function createRlState<M>(host: Host, shares: string, sendsMessages = false): RlState<M> {
  const { n, play } = host;
  const size = play === null ? 0 : n * play.stateCount() * play.actionCount();
  if (play !== null && size > MAX_TABLE_ENTRIES) {
    const maxAgents = Math.floor((MAX_TABLE_ENTRIES / size) * n);
    throw new RangeError(
      `agents: ${n} agents with ${play.stateCount()} states of ${play.actionCount()} actions each; expected at most ${maxAgents}`,
    );
  }
  return {
    memory: null,
    time: 0,
    actions: new Int32Array(n).fill(-1),
    rewards: new Float64Array(n),
    done: new Uint8Array(n),
    observations: new Int32Array(n).fill(-1),
    totalReward: new Float64Array(n),
    stepCounts: new Float64Array(n),
    actionCounts: new Float64Array(n * (play?.actionCount() ?? 0)),
    peerUpdates: new Float64Array(n),
    peerCounts: createPeerCounts(shares === 'nothing' && !sendsMessages ? 0 : n),
    peerLessons: [],
    peerSightings: shares === 'sensation' ? createPeerSightings(n) : null,
    frozen: new Uint8Array(n),
    exploiting: new Uint8Array(n),
    resetAt: new Float64Array(n),
    outbox: shares !== 'nothing' ? Array.from({ length: n }, () => []) : [],
    isShareDue: new Uint8Array(n),
    sendWindow: shares !== 'nothing' ? createSendWindow(host) : null,
    tableAveraging: null,
  };
}
