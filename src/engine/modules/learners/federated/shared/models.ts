/** The agents' models in distributed training, and the operations on them. */
import type { LearnerCommand } from '../../../../contract/command.ts';
import type { Host } from '../../../../contract/host.ts';
import type { Resumable } from '../../../../contract/resumable.ts';
import { aggregationRules } from '../aggregation/index.ts';
import type { TrainingValues } from './params.ts';
import type { Move } from './trace.ts';

/** Weights of this magnitude or more count as diverged. */
const DIVERGENCE_LIMIT = 1e12;

/** The state common to all learners that train one model on distributed data. */
export interface ModelState {
  /** All agents' models: agents × dimension. */
  models: Float64Array;
  dimension: number;
  rounds: number;
  /** The total size of the models and updates sent. */
  bytes: number;
  /** Error-feedback memory, laid out like `models`. Allocated when a biased compressor is first used. */
  residuals: Float64Array;
  /** The number of noisy updates that each agent has released, for privacy accounting. */
  releases: Int32Array;
  /** 1 for agents that must not train. */
  frozen: Uint8Array;
  /** For scenes: the latest changes of the first agents' models. */
  trace: Move[];
}

export function createModelState(host: Host): ModelState {
  const dimension = host.training?.dimension() ?? 1;
  const { n } = host;
  const state: ModelState = {
    models: new Float64Array(n * dimension),
    dimension,
    rounds: 0,
    bytes: 0,
    residuals: new Float64Array(0),
    releases: new Int32Array(n),
    frozen: new Uint8Array(n),
    trace: [],
  };
  // `begin` writes the initial weights.
  for (let agent = 0; agent < n; agent++) host.training?.begin(agentModel(state, agent));
  return state;
}

/** Empty if the environment has training data. */
export const missingDataWarnings = ({ training }: Pick<Host, 'training'>, label: string): string[] =>
  training === null
    ? [
        `${label} needs training data, and this environment has none. Choose the “Supervised dataset” or “Quadratic objectives” environment, or a reinforcement learner such as Q-learning.`,
      ]
    : [];

/** An agent's part of an array that is laid out like `models`. */
export const agentVector = (vectors: Float64Array, dimension: number, agent: number): Float64Array =>
  vectors.subarray(agent * dimension, (agent + 1) * dimension);

export const agentModel = ({ models, dimension }: ModelState, agent: number): Float64Array =>
  agentVector(models, dimension, agent);

/** A payload. All receivers keep the same copy, and none changes it. */
export type SentModel = Readonly<{ model: Float64Array }>;
export const toSentModel = (model: Float64Array): SentModel => Object.freeze({ model: model.slice() });

/** Handles `freeze` and `forget`. `exploit` has no effect, because these learners do not explore. */
export function applyCommand(
  state: ModelState,
  host: Host,
  command: LearnerCommand,
  agent: number,
  on: boolean,
): void {
  if (command === 'freeze') state.frozen[agent] = Number(on);
  if (command === 'forget') {
    host.training?.begin(agentModel(state, agent));
    if (state.residuals.length > 0) agentVector(state.residuals, state.dimension, agent).fill(0);
  }
}

/**
 * Runs SGD on the agent's local data, updating `model` in place. The agent's trait scales the learning rate.
 */
export function* runLocalSgd(
  state: ModelState,
  host: Host,
  agent: number,
  model: Float64Array,
  steps: number,
  rate: number,
  correctGradient?: GradientCorrection,
): Resumable {
  if (state.frozen[agent]) return;
  const gradient = new Float64Array(model.length);
  const learningRate = rate * host.traits.stepSize[agent];
  for (let step = 0; step < steps; step++) {
    yield* host.training?.findingGradient(agent, model, gradient) ?? [];
    correctGradient?.(model, gradient);
    for (let d = 0; d < model.length; d++) model[d] -= learningRate * gradient[d];
    yield;
  }
}

/** Modifies a gradient in place before the step is taken. */
export type GradientCorrection = (model: Float64Array, gradient: Float64Array) => void;

/** Combines `models` into `into` with the rule that `merging` names. A robust rule allows for `liars` poisoned ones. */
export function aggregateModels(
  values: Pick<TrainingValues, 'merging' | 'liars'>,
  models: readonly Float64Array[],
  into: Float64Array,
): void {
  const rule = aggregationRules.find(({ id }) => id === values.merging) ?? aggregationRules[0];
  rule.aggregate(models, values.liars, into);
}

/** Stops the run if a weight is NaN or has diverged, naming the learner, weight, agent and round. */
export function checkModelDivergence(host: Host, learner: string, state: ModelState, agent: number): void {
  const model = agentModel(state, agent);
  for (let d = 0; d < model.length; d++) {
    if (Math.abs(model[d]) < DIVERGENCE_LIMIT) continue;
    host.violate(
      'Divergence',
      `${learner}: weight ${d} of agent ${agent} is ${model[d]} in round ${state.rounds}; try a smaller learning rate.`,
    );
    return;
  }
}

export const runningAgents = ({ alive }: Host): number[] => [...alive.keys()].filter((agent) => alive[agent]);

/** The mean model of the running agents. If all have crashed, pictures still get the mean of their last models. */
export function meanModel({ models, dimension }: ModelState, host: Host): Float64Array {
  const agents = host.down < host.n ? runningAgents(host) : [...host.alive.keys()];
  const mean = new Float64Array(dimension);
  for (const agent of agents)
    for (let d = 0; d < dimension; d++) mean[d] += models[agent * dimension + d] / agents.length;
  return mean;
}

export function squaredDistance(a: Float64Array, b: Float64Array): number {
  let squares = 0;
  for (let d = 0; d < a.length; d++) squares += (a[d] - b[d]) * (a[d] - b[d]);
  return squares;
}

/** The server's model, or the mean model if there is no server. */
export const globalModel = (state: ModelState, host: Host, server: number): Float64Array =>
  server < 0 ? meanModel(state, host) : agentModel(state, server).slice();
