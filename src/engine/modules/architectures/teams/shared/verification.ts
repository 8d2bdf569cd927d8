/**
 * Imperfect checks of a step's result, by automated tests or by a reviewer: their parameters and their
 * verdict.
 */
import { number, toggle } from '../../../../contract/params.ts';
import type { Chance } from '../../../../contract/chance.ts';

/** Draws the verdict of a test or review, which can miss an error and can reject a correct result. */
export const isRejected = (
  random: Chance,
  isCorrect: boolean,
  detectionRate: number,
  falsePositiveRate: number,
): boolean => random.uniform() < (isCorrect ? falsePositiveRate : detectionRate);

const probability = { min: 0, max: 1, step: 0.05, live: true };

export const testParams = {
  tests: toggle({
    label: 'Automated tests',
    words: 'verification, hallucination',
    help: 'Tests run after every attempt at no cost. Without them, only a reviewer can reject a result.',
    default: true,
    live: true,
  }),
  testCatches: number({
    label: 'Test detection rate',
    help: 'Percentage of wrong results that fail their tests (60% to 95% measured on SWE-bench patches).',
    percent: true,
    default: 0.8,
    when: { key: 'tests', is: [true] },
    ...probability,
  }),
  testAlarms: number({
    label: 'Test false rejection rate',
    words: 'false positive rate',
    help: 'Percentage of correct results that fail their tests (0% to 15% measured).',
    percent: true,
    default: 0.05,
    when: { key: 'tests', is: [true] },
    ...probability,
  }),
};

export const reviewParams = {
  catches: number({
    label: 'Review detection rate',
    help: 'Percentage of wrong results that a reviewer rejects (15% to 87% measured).',
    percent: true,
    default: 0.5,
    when: { key: 'tests', is: [false] },
    ...probability,
  }),
  falseAlarms: number({
    label: 'Review false rejection rate',
    words: 'false positive rate',
    help: 'Percentage of correct results that a reviewer rejects (0% to 35% measured).',
    percent: true,
    default: 0.2,
    when: { key: 'tests', is: [false] },
    ...probability,
  }),
};
