import { expect, it } from 'vitest';
import { trustScene } from '../../../../src/engine/modules/remedies/trustScene.ts';

it.each([
  [[0, 2, 3], true, '2 in quarantine'],
  [[0, 2], false, '1 held, 1 still at work'],
  [[0, 2], true, '1 held, no room for 1'],
  [[], true, '2 still at work'],
])('counts only the dishonest agents 2 and 3 if %j are in quarantine', (held, isFull, note) => {
  const standings = [0, 1, 2, 3].map((agent) => ({
    agent,
    score: 0.5,
    right: 1,
    wrong: 1,
    isHonest: agent < 2,
    isQuarantined: held.includes(agent),
  }));
  expect(trustScene(standings, [], isFull).landmarks?.at(-1)?.text).toBe(note);
});
