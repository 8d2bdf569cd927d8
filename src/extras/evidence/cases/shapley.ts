/**
 * Runs the cases of cases.json on Shapley values. A case is a reference figure, with its experiment described in
 * the source's own terms.
 */
import { shapleyValues } from '../../../engine/math/shapley.ts';
import { textOf } from '../summary.ts';
import type { Translator } from '../types.ts';

/**
 * Shapley values of the glove game, given as "agents 0,1 hold left gloves, 2 a right glove". A coalition is
 * worth the number of pairs that it can form.
 */
export const shapleyCases: Translator = ({ scenario: fields }) => {
  const description = textOf(fields.game);
  if (!description.startsWith('glove')) return null;
  const left = parseHolders(description, 'left');
  const right = parseHolders(description, 'right');
  // A coalition is a bit mask of agents.
  const count = (agents: readonly number[], coalition: number) =>
    agents.filter((agent) => coalition & (1 << agent)).length;
  const players = Math.max(...left, ...right) + 1;
  return {
    value: shapleyValues(players, (coalition) => Math.min(count(left, coalition), count(right, coalition))),
    reps: 1,
  };
};

/** The agents in the list before a phrase such as "hold left" or "a right". */
function parseHolders(description: string, hand: 'left' | 'right'): number[] {
  const list = new RegExp(`([\\d, ]+)(?:holds?|an?)[^,\\d]*${hand}`).exec(description)?.[1] ?? '';
  return (list.match(/\d+/g) ?? []).map(Number);
}
