import { describe, expect, it } from 'vitest';
import { questions } from '../../../src/content/questions/index.ts';
import type { Question } from '../../../src/content/questions/question.ts';
import { describeRunNoise, findReversedLeads } from '../../../src/content/questions/runOrder.ts';
import { type Column, compareDesigns } from '../../../src/analysis/studies/sweep/comparison.ts';
import { readAnswers } from '../../../src/node/generate/answerFiles.ts';
import { featuredColumns, simulateDisplayedRuns } from '../../../src/node/generate/typical.ts';
import { sampled } from '../../helpers/sample.ts';

const findQuestion = (id: string): Question => questions.filter((question) => question.id === id)[0];

function expectOrderOfAnswer(question: Question): void {
  const { seed, curves } = readAnswers(question);
  const columns = featuredColumns(question, curves);
  expect(columns).not.toEqual([]);
  for (const column of columns) {
    const [outcomes] = simulateDisplayedRuns(question, column.at, seed, 1);
    const reversed = findReversedLeads(question.metric, column, outcomes).map(
      ({ first, second }) => `${second.design.label} ends ahead of ${first.design.label}`,
    );
    expect(reversed, `at ${column.at}`).toEqual([]);
  }
}

describe('the displayed run', () => {
  it.each(sampled(questions, ({ id }) => id, 4))('of $id ends in the order of its answer', (question) =>
    expectOrderOfAnswer(question),
  );

  it('of doctors lasts until extra opinions have built up a queue', () =>
    expectOrderOfAnswer(findQuestion('doctors')));

  it('of liars lasts until PBFT has replaced a Byzantine primary', () => {
    const question = findQuestion('liars');
    const [outcomes] = simulateDisplayedRuns(question, 1, readAnswers(question).seed, 1);
    expect(outcomes.agree).toBe(100);
  });
});

describe('the note beside the run', () => {
  const question = findQuestion('analysts');
  /** Sequential forecasts score 70 on every seed, and independent forecasts cycle through `scores`. */
  function createColumn(scores: readonly number[]): Column {
    const sample = (design: string, values: readonly number[]) => ({
      design,
      at: 5,
      outcomes: Array.from({ length: 60 }, (_, seed) => values[seed % values.length]),
      means: {},
    });
    return compareDesigns(question, [sample('1', [70]), sample('2', scores)]).columns[0];
  }
  const reliable = createColumn([90, 95]);

  it('is absent when nearly every seed gives the same order', () => {
    expect(describeRunNoise(question, reliable)).toBe('');
    expect(describeRunNoise(question, reliable, { 1: 70, 2: 90 })).toBe('');
  });

  it('names designs that often swap places, whether or not one leads on average', () => {
    for (const scores of [
      [60, 95, 95, 95],
      [60, 81],
    ])
      expect(describeRunNoise(question, createColumn(scores))).toMatch(
        /^Independent forecasts and Sequential forecasts differ by less than the noise/,
      );
  });

  it('says when the run is shorter than the measured runs', () => {
    const excerpt = { ...question, run: { pace: 1, seconds: 10 } };
    expect(describeRunNoise(excerpt, reliable)).toContain('shorter than the measured runs');
  });

  it('reports a run that ended against a significant lead, or without a value', () => {
    for (const outcome of [60, Number.NaN])
      expect(describeRunNoise(question, reliable, { 1: 70, 2: outcome })).toMatch(
        /^In this run, Sequential forecasts ended ahead of Independent forecasts/,
      );
  });
});
