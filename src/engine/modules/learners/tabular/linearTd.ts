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
import { updateLearningRates } from '../shared/learningRate.ts';
import { rlParams, sharingParam } from '../shared/params.ts';
import { qTableParams } from '../shared/qTable.ts';
import { defineRlLearner } from '../shared/rlLearner.ts';
import { GREEDY_RULES } from '../shared/rules.ts';
import { agentDiscount } from '../shared/traits.ts';
import { linearTdPictures, type ObservedWeights, observeWeights } from './linearTdScenes.ts';
import { createSelections } from './onPolicy.ts';
import { observeSelection } from './selectionLog.ts';

const { alpha, gamma, firstValue: _unused, stepSize, ...otherParams } = qTableParams;
const params = {
  target: choice({
    label: 'TD target',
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
  stepSize: { ...stepSize, options: stepSize.options.filter(({ value }) => !value.startsWith('visits')) },
  gamma,
  ...otherParams,
  ...rlParams,
  shares: sharingParam('experience', 'episode'),
};
type Values = ExplorationValues & { gamma: number };

export interface LinearTdMemory extends ObservedWeights {
  actions: number;
  features: number;
  /** Weights by agent, feature and action. */
  weights: Float64Array;
  /** A′, which SARSA selected during the last update, or -1. */
  nextAction: Int32Array;
  learningRates: Float64Array;
  explorationRate: number;
  active: ActiveFeatures;
  /** Scratch space for one state. */
  actionValues: Float64Array;
  probabilities: Float64Array;
}

/** q̂(s, a) is the sum of action a's weights over the active features of s. */
function computeActionValues(
  memory: LinearTdMemory,
  { play }: Context<unknown>,
  agent: number,
  state: number,
): Float64Array {
  const { weights, actions, features, active, actionValues } = memory;
  readFeatures(play, state, active);
  for (let i = 0; i < actions; i++)
    actionValues[i] = sumWeights(weights, agent * features * actions, actions, i, active);
  return actionValues;
}

function sampleFromPolicy(
  memory: LinearTdMemory,
  context: Context<Values>,
  agent: number,
  state: number,
): number {
  const actionValues = computeActionValues(memory, context, agent, state);
  const explorationRate = agentExploration(memory.explorationRate, context, agent);
  const action = sampleAction(
    context.values,
    explorationRate,
    actionValues,
    0,
    memory.actions,
    context.host.chance.at(agent),
    memory.probabilities,
  );
  observeSelection(memory, context, agent)?.selected(action, actionValues);
  return action;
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
      read: ({ weights, features, actions }) =>
        (100 * weights.subarray(0, features * actions).filter((weight) => weight !== 0).length) /
        (features * actions),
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
    const nextAction = memory.nextAction[agent];
    memory.nextAction[agent] = -1;
    return nextAction >= 0 ? nextAction : sampleFromPolicy(memory, context, agent, state);
  },
  update(memory, context, agent, step) {
    const isSampled = context.values.target === 'sarsa' && !step.terminal;
    const nextAction = isSampled ? sampleFromPolicy(memory, context, agent, step.next) : -1;
    // After a truncation, A′ is sampled only for the target.
    if (!step.done) memory.nextAction[agent] = nextAction;
    return semiGradientUpdate(memory, context, agent, step, nextAction);
  },
  // A shared transition does not include the peer's next action, so SARSA uses the greedy one.
  updateFromPeer: (memory, context, agent, step) => semiGradientUpdate(memory, context, agent, step, -1),
  policy(memory, context, agent, state, into) {
    const actionValues = computeActionValues(memory, context, agent, state);
    actionProbabilities(
      context.values,
      agentExploration(memory.explorationRate, context, agent),
      actionValues,
      0,
      memory.actions,
      into,
    );
  },
  actionValues(memory, context, agent, state, into) {
    into.set(computeActionValues(memory, context, agent, state));
  },
  ...linearTdPictures,
  interrupt(memory, agent) {
    memory.nextAction[agent] = -1;
  },
  reset(memory, _context, agent) {
    const width = memory.features * memory.actions;
    memory.weights.fill(0, agent * width, (agent + 1) * width);
    memory.nextAction[agent] = -1;
  },
  startWarnings: ({ features }) =>
    features === null ? ['States share no features in this environment, so learning is tabular.'] : [],
});

/**
 * w ← w + α [r + γ q̂(s′, a′) − q̂(s, a)] ∇q̂(s, a). Returns the new q̂(s, a). If `nextAction` is -1, the
 * target uses the expected or the maximum next value.
 */
function semiGradientUpdate(
  memory: LinearTdMemory,
  context: Context<Values & { target: string }>,
  agent: number,
  step: Transition,
  nextAction: number,
): number {
  const { state, action, reward, next, terminal } = step;
  const { values, play } = context;
  let futureValue = 0;
  if (!terminal) {
    const actionValues = computeActionValues(memory, context, agent, next);
    if (nextAction >= 0) futureValue = actionValues[nextAction];
    else if (values.target === 'expected') {
      actionProbabilities(
        values,
        agentExploration(memory.explorationRate, context, agent),
        actionValues,
        0,
        memory.actions,
        memory.probabilities,
      );
      for (let i = 0; i < memory.actions; i++) futureValue += memory.probabilities[i] * actionValues[i];
    } else futureValue = Math.max(...actionValues);
  }
  const discount = agentDiscount(context, agent, values.gamma);
  const { weights, features, actions, active } = memory;
  const offset = agent * features * actions;
  readFeatures(play, state, active);
  const estimate = sumWeights(weights, offset, actions, action, active);
  const change = memory.learningRates[agent] * (reward + discount * futureValue - estimate);
  addToWeights(weights, offset, actions, action, active, change / active.count);
  observeWeights(memory, context, agent)?.updated(step, futureValue, estimate, estimate + change);
  return estimate + change;
}
