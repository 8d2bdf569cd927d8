/**
 * The updates of COMA's actors and critic, with either signal of credit: the counterfactual advantage or the
 * team's TD error (central-V). The critic is a table, in which a key identifies a team's joint observation s and
 * joint action u. That key is the sum of one part per member (see critic.ts).
 */
import { addSample, type RunningMean } from '../../shared/runningMean.ts';
import { argmaxRandomTies, sampleIndex, softmax } from '../../shared/actionSelection.ts';
import type { Context, JointTransition, ValueCheck } from '../../shared/algorithm.ts';
import { rowIndex } from '../../shared/tableLayout.ts';
import { agentDiscount, agentLearningRate } from '../../shared/traits.ts';
import { positionInTeam, teamReward } from '../teams.ts';
import { addKey, type Critic, memberKey, removeKey, valueIndex } from './critic.ts';

export type Values = { credit: string; actorStep: number; criticStep: number; gamma: number; tables: string };

/** The actors of all agents and the centralized critic. */
export interface ComaMemory {
  states: number;
  actions: number;
  isShared: boolean;
  /** Preferences θ by agent, state and action. The policy is their softmax. */
  preference: Float64Array;
  critic: Critic;
  /** By team: critic index of the step awaiting its SARSA target (or -1), its reward and its discount. */
  pending: Int32Array;
  reward: Float64Array;
  discount: Float64Array;
  /** Scratch space for one actor's policy. */
  probabilities: Float64Array;
  creditSize: RunningMean;
}

/** Index of an actor’s first preference in a state. */
export const actorRow = (memory: ComaMemory, agent: number, state: number): number =>
  rowIndex(memory, memory.isShared ? 0 : agent, state);

/**
 * Counterfactual advantage Q(s, u) − Σ π(u′) Q(s, (u₋ₐ, u′)) of one member. `key` is the `jointKey` of (s,
 * u). The sum is over the member’s own actions u′ under its policy π, while the others keep their actions u₋ₐ. Leaves
 * that policy in `memory.probabilities`.
 */
export function advantage(
  memory: ComaMemory,
  team: number,
  key: number,
  member: { agent: number; position: number; state: number; action: number },
): number {
  const { critic, actions, probabilities } = memory;
  softmax(memory.preference, actorRow(memory, member.agent, member.state), actions, 1, probabilities);
  const ownPart = memberKey(critic, team, member.position, member.state, member.action);
  const others = removeKey(critic, key, ownPart);
  let baseline = 0;
  for (let i = 0; i < actions; i++) {
    const alternative = addKey(critic, others, memberKey(critic, team, member.position, member.state, i));
    baseline += probabilities[i] * critic.value[valueIndex(critic, team, alternative)];
  }
  return critic.value[valueIndex(critic, team, key)] - baseline;
}

/**
 * θ ← θ + `step` ∇ ln π(action), for the softmax policy π in `memory.probabilities`. Returns the action’s new
 * preference.
 */
function updatePolicy(memory: ComaMemory, row: number, action: number, step: number): number {
  for (let i = 0; i < memory.actions; i++)
    memory.preference[row + i] += step * ((i === action ? 1 : 0) - memory.probabilities[i]);
  return memory.preference[row + action];
}

/** The key of a team’s joint observation and, unless `action` is null, its joint action. */
export function jointKey(
  critic: Critic,
  { play }: Pick<Context<unknown>, 'play'>,
  team: number,
  members: readonly number[],
  state: Int32Array,
  action: Int32Array | null,
): number {
  let key = 0;
  for (const agent of members) {
    const position = positionInTeam(play, team, agent);
    const ownAction = action ? action[agent] : 0;
    key = addKey(critic, key, memberKey(critic, team, position, state[agent], ownAction));
  }
  return key;
}

/**
 * Trains the critic and the actors of one team on a step. `members` are the team's agents that acted. `joint.next` is
 * -1 for an agent whose step was terminal, and `checkValue` watches for values that diverge.
 */
type TeamUpdate = (
  memory: ComaMemory,
  context: Context<Values>,
  joint: JointTransition,
  members: readonly number[],
  team: number,
  checkValue: ValueCheck,
) => void;

/** Mean discount of the members. */
function teamDiscount(context: Context<Values>, members: readonly number[]): number {
  let sum = 0;
  for (const agent of members) sum += agentDiscount(context, agent, context.values.gamma);
  return sum / members.length;
}

const isEpisodeOver = ({ done, next }: JointTransition, members: readonly number[]): boolean =>
  members.every((agent) => done[agent] || next[agent] < 0);

export function sampleActor(
  memory: ComaMemory,
  { host, exploiting }: Context<unknown>,
  agent: number,
  state: number,
): number {
  const row = actorRow(memory, agent, state);
  if (exploiting[agent])
    return argmaxRandomTies(memory.preference, row, memory.actions, host.chance.at(agent));
  softmax(memory.preference, row, memory.actions, 1, memory.probabilities);
  return sampleIndex(memory.probabilities, memory.actions, host.chance.at(agent));
}

/** Q(s′, u′) after an episode has ended: 0 if it terminated, and with a sampled u′ if it was truncated. */
function truncatedValue(
  memory: ComaMemory,
  context: Context<Values>,
  { next }: JointTransition,
  members: readonly number[],
  team: number,
): number {
  const continuing = members.filter((agent) => next[agent] >= 0);
  if (continuing.length === 0) return 0;
  const actions = new Int32Array(next.length);
  for (const agent of continuing) actions[agent] = sampleActor(memory, context, agent, next[agent]);
  const { critic } = memory;
  return critic.value[valueIndex(critic, team, jointKey(critic, context, team, continuing, next, actions))];
}

/** COMA: each actor follows its counterfactual advantage. */
export const updateCounterfactual: TeamUpdate = (memory, context, joint, members, team, checkValue) => {
  const { critic, pending } = memory;
  const { values, play, frozen } = context;
  const key = jointKey(critic, context, team, members, joint.state, joint.action);
  const current = valueIndex(critic, team, key);
  const updateCritic = (index: number, target: number): void => {
    critic.value[index] += values.criticStep * (target - critic.value[index]);
    checkValue(members[0], critic.value[index]);
  };
  // SARSA: the previous step bootstraps from the current joint action.
  if (pending[team] >= 0)
    updateCritic(pending[team], memory.reward[team] + memory.discount[team] * critic.value[current]);
  const reward = teamReward(members, joint.reward);
  if (isEpisodeOver(joint, members)) {
    const futureValue = truncatedValue(memory, context, joint, members, team);
    updateCritic(current, reward + teamDiscount(context, members) * futureValue);
    pending[team] = -1;
  } else {
    pending[team] = current;
    memory.reward[team] = reward;
    memory.discount[team] = teamDiscount(context, members);
  }
  for (const agent of members) {
    if (frozen[agent]) continue;
    const state = joint.state[agent];
    const action = joint.action[agent];
    const position = positionInTeam(play, team, agent);
    const credit = advantage(memory, team, key, { agent, position, state, action });
    addSample(memory.creditSize, Math.abs(credit));
    const step = agentLearningRate(context, agent, values.actorStep) * credit;
    checkValue(agent, updatePolicy(memory, actorRow(memory, agent, state), action, step));
  }
};

/** Central-V: every actor follows the team’s TD error. */
export const updateCentralV: TeamUpdate = (memory, context, joint, members, team, checkValue) => {
  const { critic } = memory;
  const { values, frozen } = context;
  const current = valueIndex(critic, team, jointKey(critic, context, team, members, joint.state, null));
  let target = teamReward(members, joint.reward);
  const continuing = members.filter((agent) => joint.next[agent] >= 0);
  if (continuing.length > 0) {
    const next = valueIndex(critic, team, jointKey(critic, context, team, continuing, joint.next, null));
    target += teamDiscount(context, members) * critic.value[next];
  }
  const tdError = target - critic.value[current];
  addSample(memory.creditSize, Math.abs(tdError));
  critic.value[current] += values.criticStep * tdError;
  checkValue(members[0], critic.value[current]);
  for (const agent of members) {
    if (frozen[agent]) continue;
    const row = actorRow(memory, agent, joint.state[agent]);
    softmax(memory.preference, row, memory.actions, 1, memory.probabilities);
    const step = agentLearningRate(context, agent, values.actorStep) * tdError;
    checkValue(agent, updatePolicy(memory, row, joint.action[agent], step));
  }
};
