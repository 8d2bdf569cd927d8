import { expect, it } from 'vitest';
import { parseGame } from '../../../src/extras/evidence/cases/gameSpecs.ts';

it.each(['matching pennies', 'rock-paper-scissors'])('the payoffs of %s add up to zero', (game) => {
  const { row = [], column = [] } = parseGame({ game }) ?? {};
  const totals = row.flatMap((cells, i) => cells.map((payoff, j) => payoff + column[i][j]));
  expect(new Set(totals)).toEqual(new Set([0]));
});
