/**
 * Derives the game's payoff matrices and action names from the parameters, and maps edits of the payoff table
 * back to parameters.
 */
import type { Value } from '../../../../contract/params.ts';
import type { CellField } from '../../../../contract/scene.ts';
import { completions, games, type Payoffs } from '../../../../math/matrixGames.ts';
import type { Values } from './params.ts';
import { lookUpPayoff, type MatrixGameState } from './state.ts';

/** The value of `game` for payoffs that the user enters. Any other names a preset. */
const CUSTOM = 'own';

/** How the column player's payoffs follow from the row player's: transposed, equal, negated or given separately. */
type Symmetry = Values['column'];

/** The paths of the two tables among the scenario's parameters. They apply to a custom game. */
const PAYOFFS = 'environment.payoffs';
const COLUMN_PAYOFFS = 'environment.columnPayoffs';

/** A symmetric game that is not square gets common payoffs. */
export function findSymmetry(values: Values): Symmetry {
  if (values.game !== CUSTOM) return games[values.game].payoffs.symmetry;
  const isSquare = values.payoffs.length === values.payoffs[0].length;
  return values.column === 'symmetric' && !isSquare ? 'common' : values.column;
}

/** The payoffs of the preset or custom game. */
export function resolvePayoffs(values: Values): Payoffs {
  if (values.game !== CUSTOM) return games[values.game].payoffs;
  const symmetry = findSymmetry(values);
  if (symmetry !== 'separate') return completions[symmetry](values.payoffs);
  const column = values.payoffs.map((row, i) => row.map((_, j) => lookUpPayoff(values.columnPayoffs, i, j)));
  return { row: values.payoffs, column };
}

const readNames = (values: Values): string =>
  values.game === CUSTOM ? values.actions : games[values.game].actions;

export function nameActions(values: Values, count: number): string[] {
  const names = readNames(values).split(',');
  return Array.from({ length: count }, (_, action) => names[action]?.trim() || `Action ${action + 1}`);
}

/**
 * The parameter values that turn the current game into an equal custom game, so that a preset can be edited.
 * `game` is last, so that it switches only after the others have been set.
 */
export function describeAsCustom({ row, column }: MatrixGameState, values: Values): Record<string, Value> {
  const symmetry = findSymmetry(values);
  return {
    [PAYOFFS]: row,
    ...(symmetry === 'separate' && { [COLUMN_PAYOFFS]: column }),
    'environment.column': symmetry,
    'environment.actions': readNames(values),
    'environment.game': CUSTOM,
  };
}

/** The payoffs that can be edited for a joint action. An edit keeps the game's symmetry. */
export function listFields(values: Values, row: number, column: number): CellField[] {
  const symmetry = findSymmetry(values);
  const rowField = { label: 'Row player', path: PAYOFFS, row, column };
  if (symmetry === 'common') return [{ ...rowField, label: 'Both players' }];
  if (symmetry === 'opposite') return [rowField];
  const label = 'Column player';
  if (symmetry === 'separate') return [rowField, { label, path: COLUMN_PAYOFFS, row, column }];
  // In a symmetric game, the column player's payoff is the row player's for the swapped actions.
  return [rowField, { label, path: PAYOFFS, row: column, column: row }];
}
