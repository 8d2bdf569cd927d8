import { mean, range, rollup } from 'd3';
import { expect, it } from 'vitest';
import { chancesOfPicking } from '../../../src/analysis/attempts/checker.ts';
import {
  describeAskedSize,
  describeChecker,
  describeGains,
  describeNewTasks,
  tabulateGains,
} from '../../../src/analysis/attempts/describe.ts';
import { describeEqualCost } from '../../../src/analysis/attempts/equalCost.ts';
import { type AnalysisOptions, analyzeAttempts } from '../../../src/analysis/attempts/report.ts';
import type { Attempt } from '../../../src/input/attempts/read.ts';
import { sampleAttempts } from '../../helpers/attempts.ts';

const analyze = (attempts: Attempt[], options?: AnalysisOptions) =>
  analyzeAttempts({ attempts, columns: {}, warnings: [] }, options).models[0];

/** One letter per attempt: "R" is correct, "-" has no answer, and any other is a wrong answer. */
const spell = (...tasks: string[]): Attempt[] =>
  tasks.flatMap((letters, task) =>
    letters
      .split('')
      .map((letter) => ({ task: `t${task}`, correct: letter === 'R', answer: letter.replace('-', '') })),
  );

it.each(['RRRaabbc--', 'Rabcdef', 'RRaabbccdd', 'RRRRRaaaa-'])(
  'the curves of %s equal an enumeration of all draws',
  (task) => {
    const letters = task.split('');
    const draws = range(1, 2 ** letters.length).map((bits) => letters.filter((_, i) => (bits >> i) & 1));
    const winShare = (draw: string[]): number => {
      const votes = rollup(
        draw.filter((letter) => letter !== '-'),
        (same) => same.length,
        (letter) => letter,
      );
      const leaders = [...votes].filter(([, count]) => count === Math.max(...votes.values()));
      return leaders.some(([letter]) => letter === 'R') ? 100 / leaders.length : 0;
    };
    const { curve } = analyze(spell(task));
    expect(curve).toHaveLength(letters.length);
    for (const { n, vote, pass } of curve) {
      const sized = draws.filter((draw) => draw.length === n);
      expect(vote).toBeCloseTo(mean(sized, winShare) ?? Number.NaN, 9);
      expect(pass).toBeCloseTo(mean(sized, (draw) => (draw.includes('R') ? 100 : 0)) ?? Number.NaN, 9);
    }
  },
);

it('recovers the three numbers, and forecasts 32 attempts from 4', () => {
  const attempts = sampleAttempts({ tasks: 2000, attempts: 36 });
  const { parameters, forecast } = analyze(attempts, { first: 4, forecast: 32 });
  // Within three standard errors for 2,000 tasks.
  expect(Math.abs(parameters.accuracy - 0.6)).toBeLessThan(0.03);
  expect(Math.abs((parameters.correlation ?? 0) - 0.5)).toBeLessThan(0.04);
  expect(Math.abs((parameters.sameError ?? 0) - 0.5)).toBeLessThan(0.04);
  const fresh = analyze(
    attempts.filter((_, i) => i % 36 >= 4),
    { forecast: 1 },
  ).curve[31];
  const { n, vote, pass } = forecast[forecast.length - 1];
  expect(n).toBe(32);
  expect(Math.abs((vote?.value ?? 0) - (fresh.vote ?? 0))).toBeLessThan(2.5);
  expect(Math.abs(pass.value - fresh.pass)).toBeLessThan(2.5);
  expect(pass.newTasks.low).toBeLessThanOrEqual(pass.low);
  expect(pass.low).toBeLessThan(pass.value);
});

it('covers the tasks that have n attempts, and shows only values that cover most', () => {
  const report = analyze(spell('RRa', 'aa', 'Ra'));
  expect(report.curve.map(({ tasks }) => tasks)).toEqual([3, 3, 1]);
  expect(report.parameters.accuracy).toBeCloseTo((2 / 3 + 0 + 1 / 2) / 3);
  expect(report.notes[0]).toContain('2 to 3 attempts');
  expect(tabulateGains(report)[3].slice(0, 2)).toEqual(['3', '–']);
});

it('says what more is needed with one attempt per task', () => {
  const report = analyze(spell('R', 'a'));
  expect(report).toMatchObject({
    forecast: [],
    suspectKeys: [],
    parameters: { accuracy: 0.5, correlation: null },
  });
  expect(report.notes[0]).toContain('run each task 5 times');
  expect(describeGains(report)).toBe('One attempt solves 50.0% of tasks.');
});

it('states the cost of each result, and the range on new tasks', () => {
  const report = analyze(sampleAttempts({}).map((attempt) => ({ ...attempt, cost: 0.005 })));
  expect(describeGains(report)).toMatch(
    /for \$0\.005 a task\. A vote of 5 solves .*% for \$0\.025\. .* a vote of 64 .*% for \$0\.32/,
  );
  expect(
    tabulateGains(report)
      .map((row) => row[1])
      .slice(0, 4),
  ).toEqual(['Cost per task', '$0.005', '$0.01', '$0.015']);
  const { low = 0, high = 0 } = report.forecast.at(-1)?.vote?.newTasks ?? {};
  expect(describeNewTasks(report)).toContain(`${Math.round(low)}% to ${Math.round(high)}%`);
});

it.each([
  [{ value: 62, low: 58 }, 'Going beyond 1 gains little'],
  [{ value: 62, low: 61.5 }, 'More keep helping'],
  [{ value: 70, low: 50 }, 'More keep helping'],
])('compares a forecast of %o with the forecast of 60%%, not the recorded 50%%: "%s"', (figures, advice) => {
  const report = analyze(spell(...range(30).map((task) => (task % 2 ? 'RRR' : 'aaa'))), { forecast: 5 });
  for (const { n, vote } of report.forecast) Object.assign(vote ?? {}, n < 5 ? { value: 60 } : figures);
  expect(describeGains(report)).toContain(`A vote of 3 solves 50.0%. ${advice}: a vote of 5 is forecast`);
  expect(describeGains(report)).toContain('against a forecast of 60.0%');
});

it('gives no advice on few tasks', () => {
  const report = analyze(spell('RRa'), { catches: 0.9 });
  expect(describeGains(report)).toContain('needs at least 30 tasks');
  expect(describeGains(report) + describeChecker(report) + describeNewTasks(report)).not.toMatch(
    /gains little|keep helping|new ones/,
  );
});

it('reports any size, and leaves the others as they were', () => {
  const [usual, asked] = [{}, { at: 15 }].map((options) => analyze(sampleAttempts({}), options));
  expect(asked.forecast.filter(({ n }) => n !== 15)).toEqual(usual.forecast);
  expect(describeAskedSize(asked)).toMatch(/^With 15 attempts, a vote is forecast to solve/);
});

it('forecasts a checker between a single attempt and pass@n', () => {
  const forecastWith = (options: AnalysisOptions) =>
    analyze(sampleAttempts({}), { forecast: 8, ...options }).forecast;
  for (const { checked, pass } of forecastWith({ catches: 1 }))
    expect(checked?.value).toBeCloseTo(pass.value, 6);
  const blind = forecastWith({ catches: 0.3, alarms: 0.3 });
  for (const { checked } of blind) expect(checked?.value).toBeCloseTo(blind[0].pass.value, 6);
  // Right first: accepted, 0.9. Wrong first: rejected with 0.8, and then the last is handed in.
  expect(chancesOfPicking({ catches: 0.8, alarms: 0.1 }, 2)[1]).toBeCloseTo((0.9 + 0.8) / 2);
  expect(describeChecker(analyze(sampleAttempts({}), { catches: 0.5 }))).toMatch(
    /rejects 50% .* Going beyond \d gains little/,
  );
});

it('divides missing answers by the failed attempts', () => {
  expect(analyze(spell('RRRRa-', 'RRRRaa')).parameters.noAnswer).toBe(1 / 4);
});

it('compares models on the same budget, if they have costs and the same tasks', () => {
  const cheap = sampleAttempts({}).map((attempt) => ({ ...attempt, model: 'small', cost: 0.01 }));
  const verdictWith = (change: (attempt: Attempt) => Partial<Attempt>): string => {
    const strong = cheap.map((attempt) => ({ ...attempt, model: 'big', cost: 0.05, ...change(attempt) }));
    return describeEqualCost(analyzeAttempts({ attempts: [...cheap, ...strong], columns: {}, warnings: [] }));
  };
  expect(verdictWith(() => ({ correct: true }))).toMatch(
    /"big" does best: .* one attempt for \$0\.05, .* a vote of 5 for \$0\.05/,
  );
  expect(verdictWith(() => ({ correct: false, cost: 0.2 }))).toMatch(
    /"small" does best: "small" is forecast to solve/,
  );
  expect(verdictWith(() => ({ cost: 0.01 }))).toContain('too close to call');
  // A lead of one task in 40 is inside the margins.
  expect(
    verdictWith(({ task, correct }) => ({ cost: 0.01, correct: correct !== (task === 'q0') })),
  ).toContain('too close to call');
  expect(verdictWith(() => ({ cost: undefined }))).toBe('');
  expect(verdictWith(({ task }) => ({ task: `other ${task}` }))).toBe('');
});

it('allows near 100% that the tasks which the pilot never solved stay unsolved', () => {
  const solved = range(28).map((task) => ['RRRRR', 'RRRRa', 'RRRab', 'RRRRR'][task % 4]);
  const pass = analyze(spell(...solved, 'abcde', 'aabbc')).forecast.at(-1)?.pass;
  expect(pass?.high).toBeGreaterThan(98);
  expect(pass?.low).toBeLessThan((100 * 28) / 30);
});

it('expects a high score on new tasks if a vote solves all of many', () => {
  const { vote, pass } = analyze(spell(...range(150).map(() => 'RRRRRRab'))).forecast.at(-1) ?? {};
  expect(vote?.newTasks.low).toBeGreaterThan(90);
  expect(pass?.low).toBeGreaterThan(95);
});

it('lists tasks on which all attempts agree on a wrong answer', () => {
  expect(analyze(spell('aaa', 'aab', 'aa-', 'RRR')).suspectKeys).toEqual([
    { task: 't0', answer: 'a', attempts: 3 },
  ]);
});

it.each<[string, (attempt: Attempt, index: number) => string]>([
  ['were not recorded', ({ correct }) => (correct ? 'right' : '')],
  ['seems to hold the key', ({ task }) => `key of ${task}`],
  ['hardly ever repeat', (_, index) => `essay ${index}`],
])('counts no vote where answers %s', (reason, answerOf) => {
  const report = analyze(sampleAttempts({}).map((one, i) => ({ ...one, answer: answerOf(one, i) })));
  expect([report.curve[4].vote, report.forecast[0].vote, report.suspectKeys]).toEqual([null, null, []]);
  expect(report.notes.join()).toContain(reason);
});

it.each(['RRRRR', 'aaaaa', '-----'])('gives finite figures if every task is %s', (task) => {
  const report = analyze(spell(task, task));
  expect(`${describeGains(report)} ${tabulateGains(report).join()}`).not.toMatch(/NaN|Infinity/);
});

it.each([
  [{ first: 0 }, 'first: 0; expected'],
  [{ forecast: 5000 }, 'forecast: 5000; expected a whole number from 1 to 1024'],
  [{ model: 'large' }, 'model: "large"; expected one of "unnamed"'],
])('refuses %o', (options, message) => {
  expect(() => analyze(spell('Ra'), options)).toThrow(message);
});
