/** How an agent in distributed training lies, drops out or is slow. */
import { EQUIVOCATING, type Host, LYING } from '../../../../contract/host.ts';
import { isLiar } from '../../../../contract/liars.ts';
import { agentModel, type ModelState } from './models.ts';
import type { StragglerValues, TrainingValues } from './params.ts';

/** Keeps the compute time of an agent of speed 0 finite. */
const MIN_SPEED = 1e-6;

export const isAlwaysLying = ({ byzantine }: Host, agent: number): boolean =>
  byzantine[agent] === LYING || byzantine[agent] === EQUIVOCATING;

/**
 * Whether the agent poisons its next message: always if it is a Byzantine agent, otherwise with probability 1
 * − honesty. Honest agents draw no random number.
 */
export function isLying(host: Host, agent: number): boolean {
  if (isAlwaysLying(host, agent)) return true;
  const honesty = host.traits.honesty[agent];
  return honesty < 1 && host.chance.at(agent).uniform() >= honesty;
}

/** The environment's false model times `attack`, or else `attack` in every weight. */
export const poisonedModel = ({ training }: Host, attack: number, dimension: number): Float64Array =>
  training?.falseModel()?.map((weight) => attack * weight) ?? new Float64Array(dimension).fill(attack);

/** The learner's hook of the same name. */
export const claimedModel = (
  state: ModelState,
  host: Host,
  { attack }: Pick<TrainingValues, 'attack'>,
  agent: number,
): Float64Array =>
  isLiar(host, agent) ? poisonedModel(host, attack, state.dimension) : agentModel(state, agent);

/** A copy of the model, or a poisoned model if the agent is lying. */
export function reportedModel(
  host: Host,
  values: Pick<TrainingValues, 'attack'>,
  agent: number,
  model: Float64Array,
): Float64Array {
  return isLying(host, agent) ? poisonedModel(host, values.attack, model.length) : model.slice();
}

/** Whether the agent fails to respond this time. Draws no random number if the dropout rate is 0. */
export const sampleDropout = (host: Host, { dropout }: StragglerValues, agent: number): boolean =>
  dropout > 0 && host.chance.at(agent).uniform() < dropout;

/** The time that an agent needs for `steps` local steps. */
export const computeSeconds = (
  host: Host,
  { stepSeconds }: StragglerValues,
  agent: number,
  steps: number,
): number => (steps * stepSeconds) / Math.max(MIN_SPEED, host.traits.speed[agent]);
