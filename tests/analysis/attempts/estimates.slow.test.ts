import { range, sum } from 'd3';
import { describe, expect, it } from 'vitest';
import { chancesOfPicking, expectPicked } from '../../../src/analysis/attempts/checker.ts';
import { recordedCurve } from '../../../src/analysis/attempts/curve.ts';
import { forecastAttempts, listSizes } from '../../../src/analysis/attempts/forecast.ts';
import { type BetaNode, fitBeta } from '../../../src/analysis/attempts/posterior.ts';
import { type AnalysisOptions, analyzeAttempts } from '../../../src/analysis/attempts/report.ts';
import { estimateParameters, type TaskTally, tallyTask } from '../../../src/analysis/attempts/tally.ts';
import type { Attempt } from '../../../src/input/attempts/read.ts';

/** One letter per attempt: a capital is correct, and "-" has no answer. */
const spell = (tasks: string[], model?: string): Attempt[] =>
  tasks.flatMap((letters, task) =>
    letters.split('').map((letter) => ({
      task: `t${task}`,
      correct: /[A-Z]/.test(letter),
      answer: letter.replace('-', ''),
      model,
    })),
  );
const tally = (...tasks: string[]) => tasks.map((letters) => tallyTask(spell([letters])));
const repeat = (count: number, ...tasks: string[]): string[] => range(count).flatMap(() => tasks);
const analyze = (attempts: Attempt[], options?: AnalysisOptions) =>
  analyzeAttempts({ attempts, columns: {}, warnings: [] }, { forecast: 1, ...options });

it.each([
  [['RR', 'aa'], { accuracy: 0.5, correlation: 1, sameError: 1, noAnswer: 0 }],
  [['Ra', 'R-'], { accuracy: 0.5, correlation: 0, sameError: null, noAnswer: 0.5 }],
  [['RRRR', 'Raab'], { accuracy: 5 / 8, correlation: 7 / 15, sameError: 1 / 3, noAnswer: 0 }],
  [['RR', 'RR'], { accuracy: 1, correlation: null, sameError: null, noAnswer: null }],
  [['ab', 'R'], { accuracy: 0.5, correlation: null, sameError: 0, noAnswer: 0 }],
])('estimates from %j only what they can show', (tasks, parameters) => {
  expect(estimateParameters(tally(...tasks), true)).toEqual(parameters);
  expect(estimateParameters(tally(...tasks), false)).toEqual({
    ...parameters,
    sameError: null,
    noAnswer: null,
  });
});

it('records a curve up to 64 attempts, and keeps apart tasks that differ only in their wrong answers', () => {
  expect(recordedCurve(tally('R'.repeat(70)), true)).toHaveLength(64);
  expect(recordedCurve(tally('RRaaa', 'RRabc'), true)[4]).toEqual({ n: 5, vote: 50, pass: 100, tasks: 2 });
});

describe('the posterior', () => {
  const meanOf = (nodes: BetaNode[], read: (node: BetaNode) => number) =>
    sum(nodes, (node) => node.weight * read(node));

  it('follows Laplace’s rule of succession for single attempts', () => {
    const nodes = fitBeta([
      [1, 0],
      [1, 0],
      [1, 0],
      [0, 1],
    ]);
    expect(meanOf(nodes, () => 1)).toBeCloseTo(1, 9);
    expect(meanOf(nodes, ({ a, b }) => a / (a + b))).toBeCloseTo(4 / 6, 3);
    // They say nothing about ln(a + b), which keeps its normal prior, cut at −3.5 and 4.5.
    expect(meanOf(nodes, ({ a, b }) => Math.log(a + b) ** 2)).toBeCloseTo(2.1, 1);
  });

  it('is as narrow as 5,000 uniform chances allow', () => {
    const nodes = fitBeta(range(5000).map((task) => [task % 5, 4 - (task % 5)]));
    expect(meanOf(nodes, ({ a }) => a)).toBeCloseTo(1, 1);
    // A share of four attempts then has a variance of 1/8.
    expect(Math.sqrt(5000 * meanOf(nodes, ({ a, b }) => (a / (a + b) - 0.5) ** 2))).toBeCloseTo(
      Math.sqrt(1 / 8),
      1,
    );
  });
});

it('gives a blind checker the chance of one attempt, also where the weights would overflow', () => {
  const chances = chancesOfPicking({ catches: 0.5, alarms: 0.5 }, 1024);
  expect(expectPicked(chances, { a: 900, b: 100 })).toBeCloseTo(0.9, 9);
});

it('lists the sizes once and in order', () => {
  expect(listSizes(10, [4, 8, 20])).toEqual([1, 2, 3, 4, 5, 8, 10, 20]);
});

describe('the forecast', () => {
  it('of a vote of two is one attempt’s, unless failed attempts abstain', () => {
    // The share of tasks that n attempts solve if all are possible, by Beta's moments. It is not the middle of the range.
    const passAt = (n: number, tasks: TaskTally[]) =>
      sum(fitBeta(tasks.map(({ attempts, correct }) => [correct, attempts - correct])), ({ a, b, weight }) =>
        sum(tasks, ({ attempts, correct }) => {
          const misses = range(n).map((i) => (b + attempts - correct + i) / (a + b + attempts + i));
          return (100 * weight * (1 - misses.reduce((all, one) => all * one))) / tasks.length;
        }),
      );
    const answering = tally(...repeat(10, 'RRab', 'Raaa'));
    const [one, two] = forecastAttempts(answering, true, [1, 2]);
    expect(one.pass.value).toBe((one.pass.low + one.pass.high) / 2);
    expect(one.vote?.value).toBeCloseTo(passAt(1, answering), 9);
    expect(two.vote?.value).toBeCloseTo(passAt(1, answering), 0);
    const abstaining = tally(...repeat(10, 'RR--', 'R---'), 'RRRR');
    const [silent] = forecastAttempts(abstaining, true, [2]);
    expect(passAt(2, abstaining) - (silent.vote?.value ?? 0)).toBeLessThan(1.5);
  });

  it('shares a tie among all different answers, and loses to a repeated one', () => {
    // With a chance of 1/3, 7/27 of the votes of three have a majority, and 12/27 one correct answer.
    // A point is four standard errors of the 40,000 simulated votes.
    const voteOf = (wrong: string) =>
      forecastAttempts(tally(...repeat(100, 'R'.repeat(10) + wrong)), true, [3])[0].vote?.value ?? 0;
    expect(Math.abs(voteOf('abcdefghijklmnopqrst') - (100 * 11) / 27)).toBeLessThan(1);
    expect(Math.abs(voteOf('a'.repeat(20)) - (100 * 7) / 27)).toBeLessThan(1);
  });

  it('has the binomial interval on these tasks, and that of two samples on others', () => {
    const [{ pass }] = forecastAttempts(tally(...repeat(100, 'Ra'.repeat(200))), false, [1]);
    const reach = 1.645 * 5;
    const { value, low, high, newTasks } = pass;
    expect([value, value - low, high - value, value - newTasks.low, newTasks.high - value]).toEqual(
      [50, reach, reach, Math.SQRT2 * reach, Math.SQRT2 * reach].map((one) => expect.closeTo(one, 1)),
    );
  });
});

describe('the notes', () => {
  const notesOf = (attempts: Attempt[]) => analyze(attempts).models[0].notes;

  it('are empty for a pilot of the tested size', () => {
    expect(notesOf(spell(repeat(30, 'RRRab')))).toEqual([]);
  });

  it.each([
    [repeat(29, 'RRRab'), 'This one is smaller'],
    [repeat(30, 'RRab'), 'This one is smaller'],
    [['RSRab', ...repeat(29, 'RRRab')], 'On 1 task, correct answers differ'],
    [repeat(30, 'RSTaa'), 'On 30 tasks, correct answers differ'],
    [repeat(30, 'RSTab'), 'hardly ever repeat'],
    [repeat(30, 'RRR--'), 'Wrong answers were not recorded'],
    [['RRRRR', ...repeat(29, 'RRR--')], 'Wrong answers were not recorded'],
  ])('name one limit: %#', (tasks, note) => {
    expect(notesOf(spell(tasks))).toEqual([expect.stringContaining(note)]);
  });

  it('take answers for the key only if every mixed task repeats it', () => {
    const attempts = spell(['Rr', 'Ra']).map((one) => ({ ...one, answer: one.answer?.toLowerCase() }));
    expect(notesOf(attempts).join()).not.toContain('the key');
    expect(notesOf(attempts.slice(0, 2)).join()).toContain('the key');
  });
});

describe('the report', () => {
  const models = [...spell(['R'], 'a, cold'), ...spell(['x'], 'a, hot'), ...spell(['R', 'x'], 'ab')];

  it('selects a model by its name, or else with all of its settings', () => {
    const select = (attempts: Attempt[]) =>
      analyze(attempts, { model: 'a' }).models.map(({ model }) => model);
    expect(select(models)).toEqual(['a, cold', 'a, hot']);
    expect(select([...models, ...spell(['R'], 'a')])).toEqual(['a']);
  });

  it('knows whether the models share their tasks', () => {
    expect([analyze(models).sharesTasks, analyze(models, { model: 'a' }).sharesTasks]).toEqual([false, true]);
  });

  it('warns only of models without a correct attempt', () => {
    expect(analyze(models).warnings).toEqual([expect.stringMatching(/^No attempt of "a, hot" is correct/)]);
    expect(analyze(models, { model: 'a, hot' }).warnings).toEqual([
      expect.stringMatching(/^No attempt is correct/),
    ]);
    expect(analyze(models, { model: 'ab' }).warnings).toEqual([]);
  });

  it('averages the amounts of the attempts that it uses, and invents none', () => {
    const attempts = spell(['Ra', 'aR']).map((one, i) => ({ ...one, tokens: 10 * i }));
    expect(analyze(attempts, { first: 1 }).models[0]).toMatchObject({
      attempts: 2,
      tokens: 10,
      cost: null,
      suspectKeys: [],
    });
  });

  it.each<[AnalysisOptions, object | undefined]>([
    [{ forecast: 1024, at: 1024 }, undefined],
    [{ alarms: 1 }, { catches: 1, alarms: 1 }],
    [{ catches: 0 }, { catches: 0, alarms: 0 }],
  ])('accepts %j', (options, checker) => {
    expect(analyze(spell(['R']), options).models[0].checker).toEqual(checker);
  });

  it.each<[AnalysisOptions, string]>([
    [{ first: 1.5 }, 'first: 1.5; expected a whole number of at least 1'],
    [{ at: 1025 }, 'at: 1025; expected a whole number from 1 to 1024'],
    [{ catches: 1.1 }, 'catches: 1.1; expected a share'],
    [{ alarms: -0.1 }, 'alarms: -0.1; expected a share'],
  ])('refuses %j', (options, message) => {
    expect(() => analyze(spell(['R']), options)).toThrow(message);
  });

  it('refuses no attempts with the reader’s reasons, and more than 100 models', () => {
    expect(() => analyzeAttempts({ attempts: [], columns: {}, warnings: ['Skipped all.'] })).toThrow(
      /^no attempts; .*\. Skipped all\.$/,
    );
    const many = range(101).flatMap((model) => spell(['R'], `m${model}`));
    expect(analyze(many.slice(1)).models).toHaveLength(100);
    expect(() => analyze(many)).toThrow('101 models; expected at most 100');
  });
});
