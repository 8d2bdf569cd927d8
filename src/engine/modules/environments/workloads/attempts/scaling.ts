/** The scaling study of repeated attempts at a benchmark: success and cost against the number of attempts. */
import type { Breakdown, Scaling, ScalingMeasure } from '../../../../contract/scaling.ts';
import type { Scenario } from '../../../../contract/scenario.ts';
import {
  type AttemptModel,
  MAX_VOTERS,
  passProbability,
  voteProbability,
} from '../../../tasks/attemptCurves.ts';
import { modelsOf, type Values } from './params.ts';
import { presets } from './presets.ts';

const TASKS = 300;
/** A curve has levelled off if doubling the voters changes it by less than this many percentage points. */
const FLAT_POINTS = 0.5;
const experiment = { set: { 'environment.limit': TASKS }, until: 'verdict' } as const;

const measures: readonly ScalingMeasure[] = [
  {
    id: 'success',
    label: 'Task success',
    unit: '%',
    help: `Percentage of ${TASKS} tasks whose submitted answer is correct.`,
    kind: 'score',
    metric: 'environment.success',
    breakdown: 'misses',
    cost: 'environment.cost',
    ...experiment,
  },
  {
    id: 'cost-per-task',
    label: 'Cost per task',
    unit: '¢',
    help: `Mean price of a task’s model calls, over ${TASKS} tasks.`,
    kind: 'cost',
    metric: 'environment.cost',
    ...experiment,
  },
];

const misses: Breakdown = {
  id: 'misses',
  label: 'Why tasks fail',
  total: 'failed tasks',
  parts: [
    { metric: 'environment.notFound', label: 'Nobody found it', colour: 'grey' },
    { metric: 'environment.notChosen', label: 'Found but outvoted or rejected', colour: 'wrong' },
  ],
};

const CURVES = {
  vote: { name: 'vote', formulaLabel: 'the formula for a vote', probability: voteProbability },
  pass: { name: 'pass@N', formulaLabel: 'the formula for pass@N', probability: passProbability },
};

/** Which closed form the team's success follows: a plurality vote, pass@N (a perfect checker), or none. */
function curveOf({ architecture, population, faults = [], remedies = [] }: Scenario): 'vote' | 'pass' | null {
  if (!architecture || faults.length + remedies.length > 0 || population?.dishonest) return null;
  const { strategy, testCatches: detectionRate, testAlarms: falsePositiveRate } = architecture;
  const isCheckerPerfect = detectionRate === 1 && falsePositiveRate === 0;
  if (strategy === 'checker' && isCheckerPerfect) return 'pass';
  return strategy === 'vote' ? 'vote' : null;
}

/** The success rate at which a vote levels off. Undefined if it has not done so by `MAX_VOTERS`. */
function findPlateau(model: AttemptModel): { y: number; label: string } | undefined {
  const success = 100 * voteProbability(model, MAX_VOTERS);
  const successOfHalf = 100 * voteProbability(model, MAX_VOTERS / 2);
  const isFlat = Math.abs(success - successOfHalf) < FLAT_POINTS;
  return isFlat ? { y: success, label: 'limit set by shared mistakes' } : undefined;
}

/**
 * The reference curves to draw beside the measured one: the model's closed form, the same with independent
 * errors, and the recorded results of the real LLM.
 */
function references(values: Values, scenario: Scenario): Scaling {
  const curveId = curveOf(scenario);
  if (curveId === null || values.model === 'mixed') return {};
  const { name, formulaLabel, probability } = CURVES[curveId];
  const model = modelsOf(values)[values.model];
  const formula = { label: formulaLabel, at: (n: number) => 100 * probability(model, n) };
  // Without correlation, the formula is already that for independent errors.
  if (model.correlation === 0) return { formulas: { success: formula } };
  const plateau = curveId === 'vote' ? () => findPlateau(model) : undefined;
  const independent = { ...model, correlation: 0 };
  // The records are of the model as it was measured.
  const preset =
    values.preset === 'custom' || values.correlationScale !== 1 ? undefined : presets[values.preset];
  const realModel = preset?.[values.model];
  return {
    formulas: { success: { ...formula, plateau } },
    textbook: {
      success: { label: 'If errors were independent', at: (n) => 100 * probability(independent, n) },
    },
    recorded: realModel && {
      success: {
        label: `${realModel.name}, ${name}`,
        // NaN at a size for which nothing was recorded.
        at: (n) => realModel[curveId][preset.sizes.indexOf(n)] ?? Number.NaN,
      },
    },
  };
}

export const attemptScaling = (values: Values, scenario: Scenario): Scaling => ({
  sizes: [1, 64],
  measures,
  breakdowns: [misses],
  ...references(values, scenario),
});
