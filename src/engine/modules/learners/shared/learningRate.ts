/** Schedules by which a learning rate decays: with time, or with the visits to each table entry. */
import { choice, integer, number, type ValuesOf } from '../../../contract/params.ts';
import { type Context, stepsSinceReset } from './algorithm.ts';
import { type Schedule, scheduledValue, schedules } from './schedule.ts';
import { agentLearningRate } from './traits.ts';

type LearningRateSchedule = Schedule | 'visits' | 'visits-root';

export const learningRateParams = {
  stepSize: choice<LearningRateSchedule>({
    label: 'Learning rate schedule',
    help: 'How the learning rate decays.',
    default: 'constant',
    options: [
      ...schedules,
      {
        value: 'visits',
        label: '1/visits',
        help: 'The sample average. Converges slowly with bootstrapping.',
      },
      {
        value: 'visits-root',
        label: '1/√visits',
        help: 'Forgets early estimates faster than 1/visits.',
      },
    ],
    live: true,
  }),
  stepDecay: number({
    label: 'Learning rate decay',
    help: 'Multiplies the learning rate at every step. 1 means no decay.',
    default: 0.999,
    min: 0.9,
    max: 1,
    step: 0.0001,
    live: true,
    when: { key: 'stepSize', is: ['exponential'] },
  }),
  stepSpan: integer({
    label: 'Learning rate horizon',
    help: 'Steps to reach the minimum (linear) or half the initial rate (1/t). With 1/√t, halving takes three times as long.',
    unit: 'steps',
    default: 1000,
    min: 1,
    max: 1e6,
    scale: 'log',
    live: true,
    when: { key: 'stepSize', is: ['linear', 'harmonic', 'root'] },
  }),
  leastStep: number({
    label: 'Min learning rate',
    help: 'Time-based schedules do not decay below this value.',
    default: 0.001,
    min: 0,
    max: 1,
    step: 0.001,
    live: true,
    when: { key: 'stepSize', is: ['linear', 'harmonic', 'root', 'exponential'] },
  }),
};

/** Replaces the `stepSize` parameter in learners that do not count visits. */
export const timeBasedStepSize = { ...learningRateParams.stepSize, options: [...schedules] };

export type LearningRateValues = ValuesOf<typeof learningRateParams> & { alpha: number };

export const usesVisitCounts = ({ stepSize }: LearningRateValues): boolean =>
  stepSize === 'visits' || stepSize === 'visits-root';

/** 1/n or 1/√n, for the nth update of an entry. */
export const visitLearningRate = ({ stepSize }: LearningRateValues, visits: number): number =>
  1 / (stepSize === 'visits' ? visits : Math.sqrt(visits));

/**
 * Sets each agent's learning rate from the schedule and its trait. With a visit-based schedule, the result is
 * a factor on `visitLearningRate`.
 */
export function updateLearningRates(rates: Float64Array, context: Context<LearningRateValues>): void {
  const { stepSize: schedule, alpha, leastStep, stepSpan, stepDecay } = context.values;
  const options = { initial: alpha, min: leastStep, horizon: stepSpan, factor: stepDecay };
  const traitFactors = context.host.traits.stepSize;
  const isTimeBased = schedule !== 'visits' && schedule !== 'visits-root';
  let rate = 1;
  for (let agent = 0; agent < rates.length; agent++) {
    // The schedule depends only on the steps since a reset, so consecutive agents usually share its value.
    const needsEvaluation = agent === 0 || context.resetAt[agent] !== context.resetAt[agent - 1];
    if (isTimeBased && needsEvaluation)
      rate = scheduledValue(schedule, options, stepsSinceReset(context, agent));
    rates[agent] = traitFactors[agent] === 1 ? rate : agentLearningRate(context, agent, rate);
  }
}
