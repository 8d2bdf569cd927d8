import type { Choice } from '../../../contract/scenario.ts';
import { type GameId, games } from '../../../math/matrixGames.ts';

/** False if the environment's reward range is unknown. */
export function hasRewardsOutsideUnitInterval(environment: Choice | undefined): boolean {
  if (environment?.id === 'bandit') return environment.reward !== 'bernoulli';
  if (environment?.id !== 'matrix-game') return false;
  const preset = environment.game === 'own' ? undefined : games[environment.game as GameId].payoffs;
  const rows = preset ? [...preset.row, ...preset.column] : (environment.payoffs as number[][]);
  const isOutside = rows.flat().some((payoff) => payoff < 0 || payoff > 1);
  // In a custom zero-sum game, the column player earns the negated payoffs.
  const isNegated = environment.game === 'own' && environment.column === 'opposite';
  return isOutside || isNegated;
}
