import { describe, expect, it } from 'vitest';
import { chooseEquilibrium, equilibria } from '../../../../../src/engine/modules/learners/games/bimatrix.ts';
import type { FictitiousPlayMemory } from '../../../../../src/engine/modules/learners/games/fictitiousPlay.ts';
import type { WolfPhcMemory } from '../../../../../src/engine/modules/learners/games/wolfPhc.ts';
import { learnerMemory } from '../../../../../src/extras/evidence/experiments/learning/runs.ts';
import { policyView, train } from '../helpers.ts';

describe('equilibria of 2 × 2 games', () => {
  const findEquilibria = (row: number[], column: number[]) =>
    equilibria(Float64Array.from(row), Float64Array.from(column), 2, 2);

  it('the prisoner’s dilemma has one, the stag hunt three, matching pennies a mixed one', () => {
    expect(findEquilibria([3, 0, 5, 1], [3, 5, 0, 1]).map(({ row, column }) => [row[0], column[0]])).toEqual([
      [0, 0],
    ]);
    expect(findEquilibria([4, 0, 3, 3], [4, 3, 0, 3]).map(({ row, column }) => [row[0], column[0]])).toEqual([
      [1, 1],
      [0, 0],
      [0.75, 0.75],
    ]);
    expect(
      findEquilibria([1, -1, -1, 1], [-1, 1, 1, -1]).map(({ row, column }) => [row[0], column[0]]),
    ).toEqual([[0.5, 0.5]]);
  });

  it('applies each selection rule to the battle of the sexes', () => {
    const row = Float64Array.of(2, 0, 0, 1);
    const column = Float64Array.of(1, 0, 0, 3);
    const selectedPayoffs = (rule: 'first' | 'second' | 'best') => {
      const { rowPayoff, columnPayoff } = chooseEquilibrium(row, column, 2, 2, rule);
      return [rowPayoff, columnPayoff];
    };
    expect(selectedPayoffs('first')).toEqual([2, 1]);
    expect(selectedPayoffs('second')).toEqual([1, 3]);
    expect(selectedPayoffs('best')).toEqual([1, 3]);
  });
});

describe('Nash-Q', () => {
  it.each([
    ['prisoners-dilemma', 'first', [1, 1]],
    ['stag-hunt', 'first', [4, 4]],
    ['stag-hunt', 'second', [3, 3]],
    ['matching-pennies', 'first', [0, 0]],
  ])('%s, %s equilibrium: both players learn its payoff', (game, selection, payoffs) => {
    const world = train(
      { id: 'matrix-game', game },
      { id: 'nash-q', alpha: 0.2, epsilon: 0.5, selection },
      2,
      2000,
    );
    const learnedValues = [0, 1].map((agent) => policyView(world, agent)?.worth?.[0] ?? Number.NaN);
    learnedValues.forEach((value, i) => {
      expect(Math.abs(value - payoffs[i])).toBeLessThan(0.01);
    });
  });
});

it('WoLF-PHC converges to the uniform strategy in matching pennies', () => {
  const learner = { id: 'wolf-phc', winning: 0.0005, losing: 0.002, alpha: 0.05 };
  const world = train({ id: 'matrix-game', game: 'matching-pennies' }, learner, 2, 60_000);
  const { policy } = learnerMemory<WolfPhcMemory>(world);
  for (const probability of policy) expect(Math.abs(probability - 0.5)).toBeLessThan(0.15);
});

it('WoLF-PHC learns to defect in the prisoner’s dilemma', () => {
  const world = train({ id: 'matrix-game', game: 'prisoners-dilemma' }, { id: 'wolf-phc' }, 2, 5000);
  const { policy } = learnerMemory<WolfPhcMemory>(world);
  expect(Math.min(policy[1], policy[3])).toBeGreaterThan(0.9);
});

it('fictitious play approaches uniform frequencies in rock-paper-scissors', () => {
  const world = train(
    { id: 'matrix-game', game: 'rock-paper-scissors' },
    { id: 'fictitious-play' },
    2,
    20_000,
  );
  const { counts } = learnerMemory<FictitiousPlayMemory>(world);
  for (const count of counts) expect(Math.abs(count / 20_000 - 1 / 3)).toBeLessThan(0.05);
});
