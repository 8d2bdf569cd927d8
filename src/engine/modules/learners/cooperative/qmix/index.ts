import { integer, type ValuesOf } from '../../../../contract/params.ts';
import type { Play } from '../../../../contract/play.ts';
import { atOnce, type Resumable } from '../../../../contract/resumable.ts';
import { showTwoStepGame } from '../../games/demos.ts';
import { addSample, createMean, type RunningMean } from '../../shared/runningMean.ts';
import { maxValue } from '../../shared/actionSelection.ts';
import type { Context, JointTransition, ValueCheck } from '../../shared/algorithm.ts';
import { rlParams } from '../../shared/params.ts';
import { tabulateJointActions } from '../../shared/policyView.ts';
import {
  createQTable,
  learningRateAt,
  qRow,
  type QTable,
  qTableHooks,
  qTableParams,
  tables,
} from '../../shared/qTable.ts';
import { defineRlLearner } from '../../shared/rlLearner.ts';
import { GREEDY_RULES } from '../../shared/rules.ts';
import { agentDiscount } from '../../shared/traits.ts';
import { memberValuesScene, mixerScene, readPair, showIfOnlyPair, teamErrorMetric } from '../memberValues.ts';
import { activeTeams, positionInTeam, teamCount, teamReward, teamSize } from '../teams.ts';
import {
  type Activations,
  applyGradient,
  backpropagate,
  createActivations,
  createGradient,
  createMixer,
  forward,
  type Gradient,
  type Mixer,
  weightsPerFeature,
} from './mixer.ts';

/** The limit on the total size of all mixing networks: 400 MB of doubles. */
const MAX_MIXER_WEIGHTS = 5e7;

const params = {
  ...qTableParams,
  tables,
  width: integer({
    label: 'Mixer hidden units',
    help: 'Width of the mixing network. The paper uses 8 for the two-step game and 32 for StarCraft.',
    default: 8,
    min: 1,
    max: 64,
  }),
  ...rlParams,
};

/** The agents' Q-tables and one mixing network per team. */
export interface QmixMemory extends QTable {
  mixers: Mixer[];
  /** Scratch space for one forward and backward pass. `agentValues` is indexed by position in the team. */
  activations: Activations;
  agentValues: Float64Array;
  gradient: Gradient;
  teamError: RunningMean;
}

/** The global state is encoded as one active feature per member: its position and observation. */
const stateFeature = (memory: QmixMemory, position: number, state: number): number =>
  position * memory.states + state;

function* createMemory(context: Context<ValuesOf<typeof params>>): Resumable<QmixMemory> {
  const { play, host, values } = context;
  const table = yield* createQTable(context);
  const size = teamSize(play, host.n);
  const teams = teamCount(play, host.n);
  const weights = teams * size * table.states * weightsPerFeature(size, values.width);
  if (weights > MAX_MIXER_WEIGHTS)
    throw new RangeError(
      `agents: mixing networks need ${weights} weights for ${host.n} agents with ${table.states} states; expected at most ${MAX_MIXER_WEIGHTS}`,
    );
  const mixers: Mixer[] = [];
  while (mixers.length < teams)
    mixers.push(yield* createMixer(size, values.width, size * table.states, host.moduleRandom));
  return {
    ...table,
    mixers,
    activations: createActivations(mixers[0]),
    agentValues: new Float64Array(size),
    gradient: createGradient(mixers[0]),
    teamError: createMean(),
  };
}

/** Q_tot of a team's joint action, or of its greedy joint action if `action` is null. */
export function* jointValue(
  memory: QmixMemory,
  play: Play,
  team: number,
  members: readonly number[],
  state: ArrayLike<number>,
  action: ArrayLike<number> | null,
): Resumable<number> {
  const features = loadMixerInputs(memory, play, team, members, state, action);
  return yield* forward(memory.mixers[team], features, memory.agentValues, memory.activations);
}

/** Writes the members' Q-values into `agentValues` and returns the active state features. */
function loadMixerInputs(
  memory: QmixMemory,
  play: Play,
  team: number,
  members: readonly number[],
  state: ArrayLike<number>,
  action: ArrayLike<number> | null,
): number[] {
  memory.agentValues.fill(0);
  return members.map((agent) => {
    const position = positionInTeam(play, team, agent);
    const row = qRow(memory, agent, state[agent]);
    memory.agentValues[position] = action
      ? memory.q[row + action[agent]]
      : maxValue(memory.q, row, memory.actions);
    return stateFeature(memory, position, state[agent]);
  });
}

/** A pair's mixer in one state, for views. `team` is the id of its first member. */
function bindMixer(
  memory: QmixMemory,
  team: number,
  state: number,
): (first: number, second: number) => number {
  const mixer = memory.mixers[team];
  const features = [stateFeature(memory, 0, state), stateFeature(memory, 1, state)];
  // The scratch space in `memory` is part of the simulation's state, which a view must not change.
  const activations = createActivations(mixer);
  const agentValues = new Float64Array(2);
  return (first, second) => {
    agentValues[0] = first;
    agentValues[1] = second;
    return atOnce(forward(mixer, features, agentValues, activations));
  };
}

/**
 * QMIX. A mixing network combines the agents' Q-values into a team value Q_tot, and both are trained on the
 * team's TD error. The network is monotonic in each input, so agents that act greedily on their own values
 * also maximize Q_tot. Unlike in the paper, agents use tables, and normalized gradient steps replace RMSprop.
 */
export const qmix = defineRlLearner<typeof params, QmixMemory>({
  ...qTableHooks,
  id: 'qmix',
  label: 'QMIX',
  summary:
    'A monotonic mixing network combines per-agent Q-values into a team value, so agents can act greedily on their own.',
  words:
    'CTDE, centralized training with decentralized execution, value factorization, cooperative MARL, credit assignment',
  source:
    'Rashid et al., QMIX, ICML 2018, section 4, with tables for the agents’ values and normalized gradient steps instead of RMSprop.',
  profile: { problem: 'teamGame' },
  demo: {
    topic: 'cooperation',
    tagline: 'Mix the agents’ values with a monotonic network',
    values: { epsilon: 1, gamma: 0.99, alpha: 0.3 },
    ...showTwoStepGame({
      controls: ['learner.epsilon', 'learner.alpha', 'learner.gamma'],
      scaling: { measure: 'greedy', seconds: 2500, seeds: 2 },
      pace: 350,
      window: 200,
      ranges: { 'learner.teamError': { y: 'all' } },
    }),
  },
  params,
  rules: {
    ...GREEDY_RULES,
    update: {
      when: 'After a step',
      action:
        'Mix the members’ values into a team value. Move it towards the reward plus the best next team value.',
    },
    finalUpdate: {
      when: 'The episode ends',
      action: 'Train the mixer and the members’ values on the team’s reward alone.',
    },
  },
  metrics: [teamErrorMetric],
  init: createMemory,
  resetCentral(memory, context) {
    memory.mixers = atOnce(createMemory(context)).mixers;
  },
  *updateJoint(memory, context, joint, checkValue) {
    for (const { members, team } of activeTeams(context.play, joint, context.frozen))
      yield* updateTeam(memory, context, joint, members, team, checkValue);
  },
  scene(memory, { play, host }, agent, observations) {
    const pair = readPair(memory, play, agent, observations);
    return pair
      ? showIfOnlyPair(mixerScene(pair, play, bindMixer(memory, pair.agents[0], pair.state)), host)
      : memberValuesScene(memory, play, agent, observations);
  },
  jointValues(memory, _context, first, second, state) {
    const mix = bindMixer(memory, first, state);
    const values = tabulateJointActions(memory.actions, (own, other) =>
      mix(memory.q[qRow(memory, first, state) + own], memory.q[qRow(memory, second, state) + other]),
    );
    return { method: 'as a nonlinear mix of a pair’s two values', values };
  },
});

/** One gradient step on a team's TD error, for the members' Q-values and then for the mixer. */
function* updateTeam(
  memory: QmixMemory,
  context: Context<ValuesOf<typeof params>>,
  { state, action, reward, next }: JointTransition,
  members: readonly number[],
  team: number,
  checkValue: ValueCheck,
): Resumable {
  const { play, values, frozen } = context;
  const { agentValues, gradient, activations } = memory;
  const mixer = memory.mixers[team];

  let target = teamReward(members, reward);
  // `next` is -1 for an agent whose step was terminal.
  const continuing = members.filter((agent) => next[agent] >= 0);
  if (continuing.length > 0) {
    const bestNextValue = yield* jointValue(memory, play, team, continuing, next, null);
    target += meanDiscount(context, continuing) * bestNextValue;
  }
  const features = loadMixerInputs(memory, play, team, members, state, action);
  const tdError = target - (yield* forward(mixer, features, agentValues, activations));
  addSample(memory.teamError, Math.abs(tdError));

  // Dividing by the squared gradient norm moves Q_tot by α × tdError to first order, however steep the mixer is.
  const squaredNorm = backpropagate(mixer, features, agentValues, activations, gradient);
  const step = tdError / squaredNorm;
  let highestRate = 0;
  for (const agent of members) {
    if (frozen[agent]) continue;
    const index = qRow(memory, agent, state[agent]) + action[agent];
    const derivative = gradient.values[positionInTeam(play, team, agent)];
    const rate = learningRateAt(memory, values, index, agent);
    highestRate = Math.max(highestRate, rate);
    memory.q[index] += rate * step * derivative;
    checkValue(agent, memory.q[index]);
  }
  // Under a schedule, the mixer keeps pace with the member that learns fastest.
  const mixerRate = values.stepSize === 'constant' ? values.alpha : highestRate;
  yield* applyGradient(mixer, features, gradient, mixerRate * step);
  checkValue(members[0], activations.value);
}

function meanDiscount(context: Context<{ gamma: number }>, agents: readonly number[]): number {
  let mean = 0;
  for (const agent of agents) mean += agentDiscount(context, agent, context.values.gamma) / agents.length;
  return mean;
}
