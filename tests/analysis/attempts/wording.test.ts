/** What is said about reports whose figures are given, so that each rule is tested on both sides of its limit. */
import { range } from 'd3';
import { describe, expect, it } from 'vitest';
import {
  describeAskedSize,
  describeChecker,
  describeGains,
  describeNewTasks,
  listFigures,
  tabulateGains,
} from '../../../src/analysis/attempts/describe.ts';
import { describeEqualCost } from '../../../src/analysis/attempts/equalCost.ts';
import type { ForecastValue } from '../../../src/analysis/attempts/forecast.ts';
import type { ModelReport } from '../../../src/analysis/attempts/report.ts';

const around = (value: number, margin = 2): ForecastValue => ({
  value,
  low: value - margin,
  high: value + margin,
  newTasks: { low: value - 10, high: value + 10 },
});

/** Votes by size. A perfect checker solves 20 points more, and the user's checker 10. */
function reportOf(
  recorded: number[],
  forecast: Record<number, number>,
  changes: Partial<ModelReport> = {},
  margin = 2,
): ModelReport {
  return {
    model: 'small',
    tasks: 30,
    attempts: 30 * recorded.length,
    parameters: {
      accuracy: 0.5,
      correlation: null,
      sameError: null,
      noAnswer: null,
      retrySuccess: null,
      catches: null,
      falseRejections: null,
    },
    rates: null,
    tokens: null,
    cost: null,
    curve: recorded.map((vote, i) => ({
      n: i + 1,
      vote,
      pass: i > 0 ? vote + 20 : vote,
      tasks: changes.tasks ?? 30,
    })),
    forecast: Object.entries(forecast).map(([n, vote]) => ({
      n: Number(n),
      vote: around(vote, margin),
      pass: around(vote + 20, margin),
      ...(changes.checker && { checked: around(vote + 10, margin) }),
    })),
    suspectKeys: [],
    notes: [],
    ...changes,
  };
}

const withoutVotes = (report: ModelReport): ModelReport => ({
  ...report,
  curve: report.curve.map((point) => ({ ...point, vote: null })),
  forecast: report.forecast.map((point) => ({ ...point, vote: null })),
});

const checker = { catches: 0.875, alarms: 0.1 };
const pilot = (changes?: Partial<ModelReport>) => reportOf([50, 55], { 1: 51, 2: 56, 8: 70 }, changes);
const SINGLE = 'One attempt solves 50.0% of tasks';

describe('the gains', () => {
  it('are the records, the advice and the perfect checker', () => {
    expect(describeGains(pilot())).toBe(
      `${SINGLE}. A vote of 2 solves 55.0%. More keep helping: a vote of 8 is forecast to solve 70.0%, against a forecast of 56.0% with 2. With a perfect checker, the best of 2 solves 75.0%.`,
    );
  });

  it('name no vote without answers, and count tokens without a cost', () => {
    expect(describeGains(withoutVotes(pilot({ tokens: 100 })))).toBe(
      `${SINGLE}, for 100 tokens a task. With a perfect checker, the best of 2 solves 75.0% for 200 tokens. More keep helping: the best of 8 is forecast to solve 88.0% to 92.0% for 800 tokens, against a forecast of 74.0% to 78.0% for 200 tokens with 2.`,
    );
  });

  it('compare records alone if they reach the largest size', () => {
    const gainsOf = (recorded: number[]) => describeGains(reportOf(recorded, { 1: 10, 2: 20, 3: 30 }));
    expect(gainsOf([50, 59, 60, 99])).toContain(
      'Going beyond 2 gains little: a vote of 3 solves 60.0%, against 59.0% with 2.',
    );
    expect(gainsOf([50, 58.5, 60])).toContain(
      'More keep helping: a vote of 3 solves 60.0%, against 58.5% with 2.',
    );
  });

  it.each([
    [0, 1, true],
    [0, 1.5, false],
    [2, 2, true],
    [2, 2.5, false],
    [9, 3, true],
    [9, 3.5, false],
  ])('with a margin of %d, a further %d points are little: %s', (margin, gain, isLittle) => {
    const report = reportOf([50, 55], { 1: 50, 2: 60, 8: 60 + gain }, {}, margin);
    expect(describeGains(report).includes('Going beyond 2 gains little')).toBe(isLittle);
  });

  it('leave out a recorded value that covers less than 90% of the tasks', () => {
    const gainsWith = (covered: number): string => {
      const report = pilot();
      report.curve[1].tasks = covered;
      return describeGains(report);
    };
    expect(gainsWith(27)).toContain('A vote of 2 solves');
    expect(gainsWith(26)).toBe(
      `${SINGLE}. More keep helping: a vote of 8 is forecast to solve 70.0%, against a forecast of 51.0% with 1.`,
    );
  });

  it('end after one attempt if no more are forecast', () => {
    expect(describeGains(reportOf([50, 55], { 1: 50 }))).toBe(`${SINGLE}.`);
  });
});

describe('the asked size', () => {
  it('is recorded where it can be, and otherwise forecast', () => {
    expect(describeAskedSize(pilot({ at: 2, cost: 1, checker }))).toBe(
      'With 2 attempts for $2.00, a vote solves 55.0%; a perfect checker solves 75.0%; your checker is forecast to solve 64.0% to 68.0%.',
    );
    expect(describeAskedSize(withoutVotes(pilot({ at: 8 })))).toBe(
      'With 8 attempts, a perfect checker is forecast to solve 88.0% to 92.0%.',
    );
  });

  it('is not described unasked', () => expect(describeAskedSize(pilot())).toBe(''));
});

it('describes a checker without a cost, since it stops early', () => {
  expect(describeChecker(pilot({ checker, cost: 1 }))).toMatch(
    /rejects 87\.5% of wrong attempts and 10% of correct ones.* a limit of 8 is forecast to solve 78\.0% to 82\.0%, against a forecast of 64\.0% to 68\.0% with 2\./,
  );
});

it('says nothing of a checker without one, without two sizes or with 29 tasks', () => {
  const reports = [pilot(), reportOf([50], { 1: 50 }, { checker }), pilot({ checker, tasks: 29 })];
  expect(reports.map(describeChecker)).toEqual(['', '', '']);
  expect(describeChecker(reportOf([50], { 1: 50, 2: 60 }, { checker }))).not.toBe('');
});

it('gives a range on new tasks only with a forecast from 30 tasks', () => {
  expect(describeNewTasks(pilot())).toContain('a vote of 8 may solve 60% to 80%');
  expect(describeNewTasks(withoutVotes(pilot()))).toContain('the best of 8 may solve 80% to 100%');
  expect([pilot({ tasks: 29 }), reportOf([50], {})].map(describeNewTasks)).toEqual(['', '']);
});

it('lists only the figures that are known', () => {
  const known = [
    ['Recorded', '60 attempts at 30 tasks'],
    ['Accuracy', '50.0%'],
  ];
  expect(listFigures(pilot())).toEqual(known);
  const parameters = { ...pilot().parameters, correlation: 0, sameError: 0.25, noAnswer: 0.1 };
  expect(listFigures(pilot({ parameters, tokens: 1200.4, cost: 0.5 }))).toEqual([
    ...known,
    ['Variation between tasks', '0.0% (0% if all are equally hard)'],
    ['Identical wrong answers', '25.0%'],
    ['Missing answers', '10.0% of the wrong attempts'],
    ['Tokens per attempt', '1,200'],
    ['Cost per attempt', '$0.50'],
  ]);
});

it('tabulates only the columns that have figures', () => {
  expect(tabulateGains(withoutVotes(pilot()))).toEqual([
    ['Attempts', 'Pass@n, recorded', 'Pass@n, forecast (90%)', 'Pass@n, new tasks'],
    ['1', '50.0%', '69.0% to 73.0%', '61.0% to 81.0%'],
    ['2', '75.0%', '74.0% to 78.0%', '66.0% to 86.0%'],
    ['8', '–', '88.0% to 92.0%', '80.0% to 100.0%'],
  ]);
  const [header, first] = tabulateGains(pilot({ checker, cost: 1 }));
  expect(Object.fromEntries(header.map((name, i) => [name, first[i]]))).toMatchObject({
    'Cost per task': '$1.00',
    'Vote, recorded': '50.0%',
    'Vote, forecast (90%)': '51.0% (49.0–53.0)',
    'Your checker, forecast (90%)': '59.0% to 63.0%',
  });
});

describe('models on the same budget', () => {
  const compare = (...models: ModelReport[]) =>
    describeEqualCost({ models, sharesTasks: true, columns: {}, warnings: [] });
  const big = (score: number, cost: number, margin = 3) =>
    reportOf([score], { 1: score, 2: 99 }, { model: 'big', cost }, margin);
  const small = (changes: Partial<ModelReport> = {}) =>
    reportOf([50, 55], { 1: 50, 2: 60, 8: 70 }, { cost: 1, ...changes }, 4);

  it('have a winner only beyond their combined margin', () => {
    expect(compare(small(), big(75.1, 8))).toBe(
      'On the same budget, "big" does best: "big" solves 75.1% with one attempt for $8.00, and "small" is forecast to solve 70.0% with a vote of 8 for $8.00.',
    );
    expect(compare(small(), big(75, 8))).toContain('"big" and "small" are too close to call');
  });

  it('have half the margin where four runs were recorded', () => {
    const repeated = reportOf(
      range(8).map(() => 55),
      { 1: 50, 2: 60 },
      { cost: 1 },
      8,
    );
    expect(compare(repeated, big(60.1, 2))).toContain('does best');
    expect(compare(repeated, big(59.9, 2))).toContain('too close');
  });

  it('have the binomial margin if each task has one attempt', () => {
    // 1.645 · √(50 · 50 / 100) = 8.225 points.
    const once = reportOf([50], {}, { cost: 1, tasks: 100 });
    expect(compare(once, big(58.3, 1, 0))).toMatch(/does best.*"small" solves 50\.0% with one attempt/);
    expect(compare(once, big(58.2, 1, 0))).toContain('too close');
  });

  it('may overspend by 5%, and are interpolated on a log scale', () => {
    expect(compare(small(), big(90, 3.85))).toContain('65.0% with a vote of 4');
    expect(compare(small(), big(90, 3.8))).toContain('a vote of 3');
  });

  it('use a perfect checker only if a model that repeats has no answers', () => {
    expect(compare(withoutVotes(small()), big(10, 2))).toMatch(
      /budget and with a perfect checker.* 75\.0% with the best of 2/,
    );
    expect(compare(small(), withoutVotes(big(10, 2)))).toMatch(/budget, .* 55\.0% with a vote of 2/);
  });

  it('are compared by the whole range of a forecast of pass@n', () => {
    const report = withoutVotes(small());
    Object.assign(report.forecast[2].pass, { value: 83, low: 74, high: 92 });
    expect(compare(report, big(76, 8))).toMatch(
      /too close to call: "small" is forecast to solve 74\.0% to 92\.0% with the best of 8/,
    );
  });

  it('are not compared beyond the forecast, unless a vote has levelled off', () => {
    const long = reportOf([50], { 1: 50, 64: 70 }, { cost: 1 });
    expect(compare(long, big(10, 100))).toContain('a vote of 64');
    expect([compare(withoutVotes(long), big(10, 100)), compare(small(), big(10, 9))]).toEqual(['', '']);
  });

  it('are not compared alone, or if one has few tasks or no cost', () => {
    const others = [small({ tasks: 29 }), small({ cost: null })];
    expect([compare(small()), ...others.map((other) => compare(small(), other, big(10, 2)))]).toEqual([
      '',
      '',
      '',
    ]);
  });
});
