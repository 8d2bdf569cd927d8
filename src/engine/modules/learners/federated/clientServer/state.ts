import type { AlgorithmRule } from '../../../../contract/explanation.ts';
import type { Host } from '../../../../contract/host.ts';
import type { Resumable } from '../../../../contract/resumable.ts';
import type { ModelState } from '../shared/models.ts';

export const SERVER = 0;

/** Message kinds. */
export const MODEL = 0;
export const UPDATE = 1;

/** The server's message to a sampled client. Clients and snapshots share its arrays, so never modify them. */
export interface TrainingRequest {
  round: number;
  attempt: number;
  model: Readonly<Float64Array>;
  /** Algorithm-specific data, such as SCAFFOLD's control variate. */
  extra: readonly number[] | null;
}

/** A client's reply: its model as the server decodes it, and algorithm-specific data. Immutable once sent. */
export interface ClientUpdate {
  model: Float64Array;
  extra: Float64Array | null;
}

/** The payload of an update message. `attempt` is that of the request. */
export type ClientReply = Readonly<ClientUpdate & { attempt: number }>;

export interface ReceivedUpdate {
  from: number;
  update: ClientUpdate;
}

/** The honest or the poisoned updates of a round. */
export interface UpdateGroup {
  count: number;
  /** The senders that are drawn. */
  agents: readonly number[];
  /** The mean of all weights in their models, or NaN if there are none. */
  weight: number;
}

/** A round under attack, which poisoning.ts records and draws. */
export interface PoisonedRound {
  round: number;
  honest: UpdateGroup;
  poisoned: UpdateGroup;
  /** The mean weight of the global model before and after the round. */
  globalBefore: number;
  global: number;
}

export interface ClientServerState extends ModelState {
  /** How often the server has sent requests. A round is repeated if no update arrives in time. */
  attempt: number;
  /** The value of `attempt` after the global model was last reset. Earlier requests are void. */
  resetAttempt: number;
  /** The updates that have arrived for the current round. */
  received: ReceivedUpdate[];
  /** The latest round for which each client's update arrived, or -1. Used to drop duplicates. */
  lastReplyRound: Int32Array;
  /** The number of clients sampled in the current round. */
  sampledCount: number;
  /** The fraction of the previous round's sampled clients that replied in time. */
  onTimeFraction: number;
  /** The root mean square distance of the previous round's updates from their mean. */
  updateSpread: number;
  /** The request that each client is training on, or null if it is idle. */
  activeRequests: (TrainingRequest | null)[];
  /** For scenes, in a recorded run: the number of rounds that have used each client's update. */
  roundsTrained: Int32Array;
  /** Likewise, the clients whose updates the latest round used. */
  latestTrainers: number[];
  /** The latest rounds, for the picture of a recorded run with attackers. */
  poisonedRounds: PoisonedRound[];
}

export const createClientServerState = (host: Host, models: ModelState): ClientServerState => ({
  ...models,
  attempt: 0,
  resetAttempt: 0,
  received: [],
  lastReplyRound: new Int32Array(host.n).fill(-1),
  sampledCount: 0,
  onTimeFraction: Number.NaN,
  updateSpread: Number.NaN,
  activeRequests: new Array<TrainingRequest | null>(host.n).fill(null),
  roundsTrained: new Int32Array(host.n),
  latestTrainers: [],
  poisonedRounds: [],
});

/** What distinguishes FedAvg from SCAFFOLD: how clients train, and what is exchanged besides the model. */
export interface ClientAlgorithm {
  /** Replaces FedAvg's rule for local training. */
  trainingRule?: AlgorithmRule;
  name: string;
  /** The number of model-sized vectors that accompany each model. */
  extraVectors: number;
  requestExtra(client: number): readonly number[] | null;
  /** Trains a client locally and returns its reply. */
  train(client: number, request: TrainingRequest): Resumable<ClientUpdate>;
  /** Runs on the server after aggregation, with the updates sorted by client. */
  afterAggregation?(updates: readonly ReceivedUpdate[]): void;
  /** Erases what the agent has learned besides its model. */
  forget?(agent: number): void;
}
