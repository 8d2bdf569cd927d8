/** A reinforcement learning environment as learners see it, through `host.play`. Unsupported features are null. */
export interface Play {
  /** The number of actions. */
  actionCount(): number;
  /** The number of observable states. */
  stateCount(): number;
  /** The environment's names for its actions and for a state, if it has any. */
  actionNames?(): readonly string[] | undefined;
  stateName?(state: number): string | undefined;
  /** The agent's current observation, or -1 if it does not choose an action. */
  sense(agent: number): number;
  /**
   * Takes one joint step. An action of -1 does nothing. Fills `rewards`, and sets `done` to 1 for agents
   * whose episode ended; their next episode has then started.
   */
  perform(actions: Int32Array, rewards: Float64Array, done: Uint8Array): void;
  /**
   * Call it for an agent that is `done`. If a time limit cut its episode short, this returns the state that the
   * agent had reached, from which a learner should bootstrap. Returns -1 if the episode really terminated.
   */
  truncatedState?(agent: number): number;
  /** The agent's current opponent, or -1. */
  partner: ((agent: number) => number) | null;
  /** The payoff of an action against the opponent's action. */
  payoff: ((agent: number, own: number, other: number) => number) | null;
  /** State features for function approximation. */
  features: Features | null;
  /** Observations that agents can share. */
  sights: Sights | null;
}

/** Sparse binary state features, such as tiles, or a row and a column. */
export interface Features {
  /** The total number of features. */
  count(): number;
  /** The maximum number of active features of a state. */
  most(): number;
  /** Writes a state's active features into `into` and returns their number. */
  of(state: number, into: Int32Array): number;
}

/** Shareable observations, such as the cell of a prey, numbered from 0. */
export interface Sights {
  /** The number of possible observations. */
  count(): number;
  /** What the agent sees now, or -1. */
  sighting(agent: number): number;
  /** The agent's state given another agent's observation (-1: none). */
  senseWith(agent: number, sighting: number): number;
}

/** What two partners expect to earn together in one state. */
export interface JointValues {
  /** How the learner forms them, as words that follow "Learned": "as a sum of one value per agent". */
  method: string;
  /** Indexed by the first agent's action × actions + the second agent's action. */
  values: Float64Array;
}

/** A policy for a list of states. Per-action arrays are indexed by state × actions + action. */
export interface PolicyView {
  actions: number;
  /** Action probabilities, or null if the learner has none. */
  chances: Float32Array | null;
  /** Action values (Q-values), or null if the learner has none. */
  values: Float32Array | null;
  /** State values, as from a critic. The default is the largest action value. */
  worth?: Float32Array;
  /** Visit counts per action. */
  counts?: Float32Array;
  /** A mixed strategy that changes gradually, if the learner has one, and what its shares are. */
  strategy?: { label: string; shares: Float32Array; followsGradient?: boolean };
  /** How uncertain the action values are, if the learner explores by that. An untried action may have NaN. */
  intervals?: { label: string; low: Float32Array; high: Float32Array };
  /** If the learner samples action values from a posterior: its latest samples, and the unnormalized log density. */
  posterior?: { samples: Float32Array; logDensity(action: number, value: number): number };
  /** If action values are linear in the state's features: an action's weight for each feature. */
  weights?(action: number): number[];
}
