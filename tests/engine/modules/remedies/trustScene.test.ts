import { expect, it } from 'vitest';
import { trustScene } from '../../../../src/engine/modules/remedies/trustScene.ts';

it.each([
  [[0, 2, 3], '3 in quarantine'],
  [[], '2 still at work'],
])('names the fence around %j, or else counts the dishonest agents 2 and 3', (held, note) => {
  const standings = [0, 1, 2, 3].map((agent) => ({
    agent,
    score: 0.5,
    right: 1,
    wrong: 1,
    isHonest: agent < 2,
    isQuarantined: held.includes(agent),
  }));
  expect(trustScene(standings).landmarks?.at(-1)?.text).toBe(note);
});
