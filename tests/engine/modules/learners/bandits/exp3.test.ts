import { expect, it } from 'vitest';
import { games } from '../../../../../src/engine/math/matrixGames.ts';
import { train } from '../helpers.ts';

it.each(Object.entries(games))('EXP3 warns in %s only if a payoff is outside 0 to 1', (game, { payoffs }) => {
  const { warnings } = train({ id: 'matrix-game', game }, { id: 'exp3' }, 2, 0);
  const rewards = [payoffs.row, payoffs.column].flat(2);
  const isOutside = Math.min(...rewards) < 0 || Math.max(...rewards) > 1;
  expect(warnings.some((text) => text.startsWith('EXP3 assumes'))).toBe(isOutside);
});
