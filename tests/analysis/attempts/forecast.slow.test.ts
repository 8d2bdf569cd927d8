import { expect, it } from 'vitest';
import { forecastAttempts, Z_90 } from '../../../src/analysis/attempts/forecast.ts';

// Of three attempts that are each right 40% of the time, two or more are right in 35.2% of cases and one in 43.2%.
it.each([
  { unanswered: 0, wrong: [600], vote: 35.2 },
  { unanswered: 0, wrong: [300, 300], vote: 35.2 + 43.2 / 2 / 3 },
  { unanswered: 300, wrong: [300], vote: 35.2 + 43.2 / 4 + 43.2 / 2 / 2 },
  { unanswered: 600, wrong: [], vote: 35.2 + 43.2 },
])('a long pilot forecasts the multinomial vote: %j', ({ unanswered, wrong, vote }) => {
  const wrongAnswers = new Map(wrong.map((count, answer) => [String(answer), count]));
  const tasks = Array.from({ length: 50 }, () => ({
    attempts: 1000,
    correct: 400,
    unanswered,
    wrongAnswers,
    task: '',
    correctAnswers: new Map([['right', 400]]),
  }));
  const [one, three] = forecastAttempts(tasks, true, [1, 3]);
  expect(three.pass.high).toBeCloseTo(78.4 + Z_90 * Math.sqrt((78.4 * 21.6) / 50), 0);
  // The vote is simulated on 20,000 tasks, with a standard error below 0.35 points.
  expect(Math.abs(Number(three.vote?.value) - vote)).toBeLessThan(4 * 0.35);
  expect(one.pass.low).toBeCloseTo(40 - Z_90 * Math.sqrt((40 * 60) / 50), 0);
  expect(one.pass.newTasks.low).toBeCloseTo(40 - Z_90 * Math.sqrt((2 * 40 * 60) / 50), 0);
});
