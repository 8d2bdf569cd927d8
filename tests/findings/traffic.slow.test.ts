/** A total of messages wins only among designs with equal results. */
import { expect, it } from 'vitest';
import { holdAgainst, readLeftOut } from '../../src/analysis/statistics/leftOut.ts';
import type { PlaygroundDocument } from '../../src/content/schema/document.ts';
import { stateResults } from '../../src/findings/headline.ts';
import { judgePoint } from '../../src/findings/judge.ts';
import { scalingStudies } from '../../src/findings/points/studies.ts';
import { runnerFor } from '../../src/node/generate/headlines.ts';
import { findExample } from '../app/playground/tweaks.ts';

it.each([
  ['an equal result', 90, { kind: 'winner', line: 0 }],
  ['a better result', 99, { kind: 'winner', line: 0 }],
  ['a worse result', 60, { kind: 'unequal' }],
])('judges the quieter design with %s', (_name, match, verdict) => {
  const designOf = (messages: number, result: number) => ({
    outcomes: [messages, messages + 1, messages + 2],
    leftOut: readLeftOut(holdAgainst('environment.match', 'Match', '%'), () => result),
  });
  expect(judgePoint([designOf(10, match), designOf(500, 91)], { better: 'less' })).toMatchObject(verdict);
});

it('gives the results in place of a winner where silence costs them', async () => {
  const opened = findExample('recommenders').document;
  const scaling = { measure: 'world.sent', seeds: 6, better: 'less' } as const;
  const document: PlaygroundDocument = { ...opened, view: { ...opened.view, scaling } };
  const runner = runnerFor(document);
  const whole = await runner.setUp(document);
  const setup = { ...whole, axis: { ...whole.axis, values: [16] } };
  const { text } = stateResults(setup, await runner.measure(scalingStudies(setup), 'curve'));
  expect(text).toMatch(/“Optimal action rate” is \d+% for Alone and \d+% for /);
  expect(text).not.toMatch(/beats|lower/);
});
