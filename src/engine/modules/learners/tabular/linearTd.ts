import { choice } from '../../../contract/params.ts';
import type { Context, Transition } from '../shared/algorithm.ts';
import { showScene } from '../shared/demos.ts';
import {
  actionProbabilities,
  agentExploration,
  type ExplorationValues,
  sampleAction,
  scheduledExploration,
} from '../shared/exploration.ts';
import {
  type ActiveFeatures,
  addToWeights,
  createFeatureBuffer,
  featureCount,
  readFeatures,
  sumWeights,
} from '../shared/features.ts';
import { timeBasedStepSize, updateLearningRates } from '../shared/learningRate.ts';
import { rlParams, sharingParam } from '../shared/params.ts';
import { qTableParams } from '../shared/qTable.ts';
import { defineRlLearner } from '../shared/rlLearner.ts';
import { GREEDY_RULES } from '../shared/rules.ts';
import { agentDiscount } from '../shared/traits.ts';
import { linearTdPictures, type ObservedWeights, observeWeights } from './linearTdScenes.ts';
import { createSelections, NO_ACTION } from './onPolicy.ts';
import { observeSelection } from './selectionLog.ts';

// Weights always start at 0, so there is no initial value. The other parameters keep their order in the form.
const { alpha, gamma, firstValue: _firstValue, stepSize: _stepSize, ...otherParams } = qTableParams;
const params = {
  target: choice({
    label: 'TD target',
    isDesign: true,
    help: 'The next-state value used for bootstrapping.',
    default: 'sarsa',
    options: [
      { value: 'sarsa', label: 'SARSA', help: 'The value of the next action taken.' },
      {
        value: 'q',
        label: 'Q-learning',
        help: 'The maximum action value. With shared features this can diverge, which stops the run.',
      },
      {
        value: 'expected',
        label: 'Expected SARSA',
        help: 'The expected action value under the current policy.',
      },
    ],
    live: true,
  }),
  alpha: {
    ...alpha,
    help: 'Fraction of the TD error applied per update, divided evenly among the active features.',
  },
  stepSize: timeBasedStepSize,
  gamma,
  ...otherParams,
  ...rlParams,
  shares: sharingParam('experience', 'episode'),
};
type Values = ExplorationValues & { gamma: number; target: string };

export interface LinearTdMemory extends ObservedWeights {
  actions: number;
  features: number;
  /** Weights by agent, feature and action. */
  weights: Float64Array;
  /** A′, which SARSA selected during the last update, or NO_ACTION. */
  nextAction: Int32Array;
  learningRates: Float64Array;
  explorationRate: number;
  /** Scratch space for one state: its features that are 1, and its actions' values and probabilities. */
  active: ActiveFeatures;
  actionValues: Float64Array;
  probabilities: Float64Array;
}

/**
 * Semi-gradient TD control with linear function approximation, over the environment's binary features. The
 * target is that of SARSA, Q-learning or Expected SARSA.
 */
export const linearTd = defineRlLearner<typeof params, LinearTdMemory>({
  id: 'linear-td',
  label: 'Linear TD control',
  summary:
    'SARSA or Q-learning with linear function approximation, which generalizes across states that share features.',
  words: 'temporal difference, semi-gradient, tile coding, function approximation, expected SARSA',
  source: 'Sutton & Barto 2018, sections 9.4, 9.5 and 10.1 (episodic semi-gradient SARSA, linear).',
  demo: {
    topic: 'values',
    tagline: 'Share values between similar states through features',
    values: { alpha: 0.5, gamma: 1, epsilon: 0 },
    ...showScene(
      1,
      { id: 'mountain-car' },
      {
        charts: ['environment.steps', 'environment.energy'],
        controls: ['learner.alpha', 'learner.epsilon', 'learner.target'],
        scaling: {
          measure: 'episode-length',
          against: 'learner.rounds',
          from: 3000,
          to: 24_000,
          steps: 4,
          spacing: 'log',
        },
        pace: 100,
        start: 1800,
        duration: 7500,
      },
    ),
  },
  quantityName: 'q̂',
  params,
  rules: {
    ...GREEDY_RULES,
    update: {
      when: 'After a step',
      action: 'Shift the weights of the active features towards the reward plus the next value.',
    },
  },
  metrics: [
    {
      id: 'trainedWeights',
      label: 'Weights trained',
      unit: '%',
      help: 'Share of the first agent’s weights that updates have moved from 0. Each serves all states that have its feature.',
      read: percentTrained,
    },
  ],
  init(context) {
    const { play, host, values } = context;
    const actions = play.actionCount();
    const features = featureCount(play);
    const learningRates = new Float64Array(host.n);
    updateLearningRates(learningRates, context);
    return {
      actions,
      features,
      weights: new Float64Array(host.n * features * actions),
      ...createSelections(host.n),
      learningRates,
      explorationRate: scheduledExploration(values, 0),
      active: createFeatureBuffer(play),
      latest: [],
      actionValues: new Float64Array(actions),
      probabilities: new Float64Array(actions),
    };
  },
  beforeStep(memory, context) {
    memory.explorationRate = scheduledExploration(context.values, context.time);
    updateLearningRates(memory.learningRates, context);
  },
  selectAction(memory, context, agent, state) {
    const selected = memory.nextAction[agent];
    memory.nextAction[agent] = NO_ACTION;
    return selected === NO_ACTION ? sampleFromPolicy(memory, context, agent, state) : selected;
  },
  update(memory, context, agent, step) {
    // SARSA's target needs the next action, so it is selected here and taken in the next step.
    const needsNextAction = context.values.target === 'sarsa' && !step.terminal;
    const nextAction = needsNextAction ? sampleFromPolicy(memory, context, agent, step.next) : NO_ACTION;
    // If a time limit has ended the episode, that action is never taken.
    if (!step.done) memory.nextAction[agent] = nextAction;
    return semiGradientUpdate(memory, context, agent, step, nextAction);
  },
  // A shared transition does not include the peer's next action, so SARSA uses the greedy one.
  updateFromPeer: (memory, context, agent, step) =>
    semiGradientUpdate(memory, context, agent, step, NO_ACTION),
  policy(memory, context, agent, state, into) {
    computePolicy(memory, context, agent, computeActionValues(memory, context, agent, state), into);
  },
  actionValues(memory, context, agent, state, into) {
    into.set(computeActionValues(memory, context, agent, state));
  },
  ...linearTdPictures,
  interrupt(memory, agent) {
    memory.nextAction[agent] = NO_ACTION;
  },
  reset(memory, _context, agent) {
    memory.weights.fill(0, firstWeight(memory, agent), firstWeight(memory, agent + 1));
    memory.nextAction[agent] = NO_ACTION;
  },
  startWarnings: ({ features }) =>
    features === null ? ['States share no features in this environment, so learning is tabular.'] : [],
});

/**
 * w ← w + α [r + γ q̂(s′, a′) − q̂(s, a)] ∇q̂(s, a). The gradient is 1 for the weights of action a and the active
 * features of s, and α is divided among them. Returns the new q̂(s, a).
 */
function semiGradientUpdate(
  memory: LinearTdMemory,
  context: Context<Values>,
  agent: number,
  step: Transition,
  nextAction: number,
): number {
  const { state, action, reward, next, terminal } = step;
  const { weights, actions, active } = memory;
  const nextValue = terminal ? 0 : bootstrapValue(memory, context, agent, next, nextAction);
  const target = reward + agentDiscount(context, agent, context.values.gamma) * nextValue;

  const offset = firstWeight(memory, agent);
  readFeatures(context.play, state, active);
  const estimate = sumWeights(weights, offset, actions, action, active);
  const change = memory.learningRates[agent] * (target - estimate);
  addToWeights(weights, offset, actions, action, active, change / active.count);
  observeWeights(memory, context, agent)?.updated(step, nextValue, estimate, estimate + change);
  return estimate + change;
}

/** The next state's value: that of `nextAction` (SARSA), the policy's mean (Expected SARSA) or the maximum. */
function bootstrapValue(
  memory: LinearTdMemory,
  context: Context<Values>,
  agent: number,
  next: number,
  nextAction: number,
): number {
  const actionValues = computeActionValues(memory, context, agent, next);
  if (nextAction !== NO_ACTION) return actionValues[nextAction];
  if (context.values.target !== 'expected') return Math.max(...actionValues);
  const { probabilities } = memory;
  computePolicy(memory, context, agent, actionValues, probabilities);
  let expected = 0;
  for (let action = 0; action < memory.actions; action++)
    expected += probabilities[action] * actionValues[action];
  return expected;
}

/** The index in `weights` at which an agent's weights start. */
const firstWeight = ({ features, actions }: LinearTdMemory, agent: number): number =>
  agent * features * actions;

/** q̂(s, a) for every action: the sum of its weights over the active features of s. Returns scratch space. */
function computeActionValues(
  memory: LinearTdMemory,
  { play }: Context<unknown>,
  agent: number,
  state: number,
): Float64Array {
  const { weights, actions, active, actionValues } = memory;
  const offset = firstWeight(memory, agent);
  readFeatures(play, state, active);
  for (let action = 0; action < actions; action++)
    actionValues[action] = sumWeights(weights, offset, actions, action, active);
  return actionValues;
}

/** Writes the probability with which the agent takes each action, given their values. */
function computePolicy(
  memory: LinearTdMemory,
  context: Context<Values>,
  agent: number,
  actionValues: Float64Array,
  into: Float64Array,
): void {
  const explorationRate = agentExploration(memory.explorationRate, context, agent);
  actionProbabilities(context.values, explorationRate, actionValues, 0, memory.actions, into);
}

function sampleFromPolicy(
  memory: LinearTdMemory,
  context: Context<Values>,
  agent: number,
  state: number,
): number {
  const { actions, probabilities } = memory;
  const actionValues = computeActionValues(memory, context, agent, state);
  const rate = agentExploration(memory.explorationRate, context, agent);
  const chance = context.host.chance.at(agent);
  const action = sampleAction(context.values, rate, actionValues, 0, actions, chance, probabilities);
  observeSelection(memory, context, agent)?.selected(action, actionValues);
  return action;
}

/** The percentage of agent 0's weights that are not 0. */
function percentTrained(memory: LinearTdMemory): number {
  const weights = memory.weights.subarray(0, firstWeight(memory, 1));
  return (100 * weights.filter((weight) => weight !== 0).length) / weights.length;
}
