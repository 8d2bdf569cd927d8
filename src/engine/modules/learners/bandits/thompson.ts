import type { Chance } from '../../../contract/chance.ts';
import { choice, number, type ValuesOf } from '../../../contract/params.ts';
import { argmaxRandomTies } from '../shared/actionSelection.ts';
import type { RlRules } from '../shared/algorithm.ts';
import { rlParams, sharingParam } from '../shared/params.ts';
import { defineRlLearner } from '../shared/rlLearner.ts';
import {
  createSampleAverages,
  readMeanRewards,
  recordReward,
  resetSampleAverages,
  type SampleAverages,
} from '../shared/sampleAverages.ts';
import { rowIndex } from '../shared/tableLayout.ts';
import { showBandit } from './demos.ts';
import { hasRewardsOutsideUnitInterval } from './rewardRange.ts';
import {
  createSampleLog,
  createThompsonPictures,
  type ObservedBeliefs,
  observeSamples,
} from './thompsonScenes.ts';

const params = {
  belief: choice({
    label: 'Prior',
    help: 'The distribution used for each action’s mean reward.',
    default: 'beta',
    options: [
      {
        value: 'beta',
        label: 'Beta',
        help: 'Starts at Beta(1, 1). A reward r from 0 to 1 counts as a success with probability r.',
      },
      {
        value: 'normal',
        label: 'Normal',
        help: 'A wide zero-mean prior for Gaussian rewards with known variance.',
      },
    ],
  }),
  deviation: number({
    label: 'Assumed reward noise σ',
    help: 'Reward standard deviation assumed by the normal model.',
    default: 1,
    min: 0.001,
    max: 100,
    scale: 'log',
    live: true,
    when: { key: 'belief', is: ['normal'] },
  }),
  ...rlParams,
  shares: sharingParam('experience'),
};

/** The precision of the normal prior, relative to that of one reward. */
const PRIOR_PRECISION = 1e-2;

const RULES = {
  sample: {
    when: 'Before choosing',
    action: 'Draw a plausible mean reward for each option from your belief.',
  },
  select: {
    when: 'The favourite draws the highest sample',
    action: 'Take the option with the best mean reward.',
  },
  explore: { when: 'Another option draws the highest sample', action: 'Try it: it might be better.' },
  update: {
    when: 'The reward arrives',
    action: 'Move the belief about that option towards it, and narrow it.',
  },
} satisfies RlRules;

export interface ThompsonMemory extends ObservedBeliefs {
  /** Successes for the Beta posterior, by agent, state and action. */
  successes: Float64Array;
}

function normalPosterior({ count, mean }: SampleAverages, noise: number, index: number) {
  const precision = count[index] + PRIOR_PRECISION;
  return { mean: (mean[index] * count[index]) / precision, deviation: noise / Math.sqrt(precision) };
}

/** Draws a plausible mean reward for the action at `index` in the tables. */
function samplePosterior(
  memory: ThompsonMemory,
  { belief: prior, deviation: noise }: ValuesOf<typeof params>,
  index: number,
  chance: Chance,
): number {
  if (prior === 'normal') {
    const { mean, deviation } = normalPosterior(memory, noise, index);
    return chance.normal(mean, deviation);
  }
  const successes = memory.successes[index];
  return chance.beta(1 + successes, 1 + memory.count[index] - successes);
}

/**
 * Thompson sampling. The agent samples each action's mean reward from its Beta or normal posterior and takes
 * the action with the highest sample.
 */
export const thompson = defineRlLearner<typeof params, ThompsonMemory>({
  id: 'thompson',
  label: 'Thompson sampling',
  summary: 'Samples each action’s mean reward from its posterior and picks the highest sample.',
  words: 'posterior sampling, Bayesian bandit, probability matching, TS',
  source:
    'Thompson, Biometrika 25, 1933; Agrawal & Goyal, Analysis of Thompson sampling for the multi-armed bandit problem, COLT 2012: algorithm 1, and 2 for rewards that are neither 0 nor 1.',
  profile: { problem: 'bandit' },
  demo: {
    topic: 'bandits',
    tagline: 'Try each option as often as it is likely to be best',
    ...showBandit({}, { controls: ['agents', 'environment.spread', 'learner.belief'], pace: 5, window: 10 }),
  },
  quantityName: 'the mean reward',
  params,
  rules: RULES,
  init: (context) => {
    const averages = createSampleAverages(context);
    return {
      ...averages,
      successes: new Float64Array(averages.count.length),
      ...createSampleLog(context),
    };
  },
  selectAction(memory, context, agent, state) {
    const { host, values, exploiting } = context;
    const row = rowIndex(memory, agent, state);
    const chance = host.chance.at(agent);
    const observer = observeSamples(memory, context, agent);
    if (exploiting[agent]) {
      observer?.exploited();
      return argmaxRandomTies(memory.mean, row, memory.actions, chance);
    }
    host.log?.followed(agent, RULES.sample);
    let best = 0;
    let bestSample = -Infinity;
    for (let i = 0; i < memory.actions; i++) {
      const sample = samplePosterior(memory, values, row + i, chance);
      observer?.sampled(i, sample);
      if (sample > bestSample) {
        bestSample = sample;
        best = i;
      }
    }
    return best;
  },
  update(memory, { host }, agent, step) {
    const { reward } = step;
    // A fractional reward is a success with that probability (algorithm 2). Rewards of 0 and 1 need no draw.
    const isSuccess = reward >= 1 || (reward > 0 && host.chance.at(agent).flip(reward));
    memory.successes[rowIndex(memory, agent, step.state) + step.action] += Number(isSuccess);
    return recordReward(memory, agent, step);
  },
  actionValues: readMeanRewards,
  ...createThompsonPictures(normalPosterior),
  reset(memory, _context, agent) {
    resetSampleAverages(memory, agent);
    const width = memory.states * memory.actions;
    memory.successes.fill(0, agent * width, (agent + 1) * width);
  },
  warnings: (_host, { belief }, scenario) =>
    belief === 'beta' && hasRewardsOutsideUnitInterval(scenario?.environment)
      ? [
          'The Beta prior assumes rewards from 0 to 1, and clips this environment’s rewards to that range. Choose the normal prior.',
        ]
      : [],
});
