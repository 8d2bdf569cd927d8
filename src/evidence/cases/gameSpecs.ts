// Reads the two-player matrix game that a case of cases.json names or lists. games.ts runs it.

import type { JsonObject } from '../../engine/contract/values.ts';
import { numberInOr, textOf } from '../summary.ts';

export type Matrix = number[][];

export const isMatrix = (value: unknown): value is Matrix => Array.isArray(value) && Array.isArray(value[0]);

export interface Game {
  /** The scenario's environment that plays this game. */
  environment: JsonObject;
  /** Each player's payoffs, by the row player's action and then the column player's. */
  row: Matrix;
  column: Matrix;
}

/** A game from the row player's payoffs. The column player's are the same, their transpose or their negation. */
function customGame(payoffs: Matrix, kind: 'common' | 'symmetric' | 'opposite'): Game {
  const environment = { id: 'matrix-game', game: 'own', payoffs, column: kind };
  if (kind === 'common') return { environment, row: payoffs, column: payoffs };
  const transposed = payoffs[0].map((_, j) => payoffs.map((cells) => cells[j]));
  const negated = payoffs.map((cells) => cells.map((payoff) => -payoff));
  return { environment, row: payoffs, column: kind === 'symmetric' ? transposed : negated };
}

/** The game that a case gives as a common-payoff matrix or by name. Null if the name is unknown. */
export function parseGame(fields: JsonObject): Game | null {
  if (isMatrix(fields.game)) return customGame(fields.game, 'common');
  if (isMatrix(fields.payoff)) return customGame(fields.payoff, 'common');
  const text = textOf(fields.game).toLowerCase();
  if (/prisoner|^pd\b/.test(text)) {
    // The payoffs are written as in "T=5,R=3,P=1,S=0". The first action is to cooperate.
    const temptation = numberInOr(text, '\\bt', 5);
    const reward = numberInOr(text, '\\br', 3);
    const punishment = numberInOr(text, '\\bp', 1);
    const sucker = numberInOr(text, '\\bs', 0);
    return customGame(
      [
        [reward, sucker],
        [temptation, punishment],
      ],
      'symmetric',
    );
  }
  if (text.includes('pennies'))
    return customGame(
      [
        [1, -1],
        [-1, 1],
      ],
      'opposite',
    );
  if (/rock|rps/.test(text))
    return customGame(
      [
        [0, -1, 1],
        [1, 0, -1],
        [-1, 1, 0],
      ],
      'opposite',
    );
  if (text.includes('hawk')) {
    const value = Number(fields.V ?? 2);
    const cost = Number(fields.C ?? 4);
    return customGame(
      [
        [(value - cost) / 2, value],
        [0, value / 2],
      ],
      'symmetric',
    );
  }
  if (text.includes('stag'))
    return customGame(
      [
        [4, 0],
        [3, 3],
      ],
      'symmetric',
    );
  if (text.includes('coordination'))
    return customGame(
      [
        [1, 0],
        [0, 1],
      ],
      'common',
    );
  if (text.includes('climbing'))
    return customGame(
      [
        [11, -30, 0],
        [-30, 7, 6],
        [0, 0, 5],
      ],
      'common',
    );
  if (text.includes('penalty')) {
    const k = Number(fields.k ?? numberInOr(text, 'k', -10));
    return customGame(
      [
        [10, 0, k],
        [0, 2, 0],
        [k, 0, 10],
      ],
      'common',
    );
  }
  return null;
}
