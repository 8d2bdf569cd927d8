/**
 * The least-squares additive fit Q₁(i) + Q₂(j) to a payoff table: row mean + column mean − overall mean.
 * Value decomposition (VDN; Sunehag et al., AAMAS 2018) converges to it when joint actions are uniform.
 */
export function additiveProjection(table: readonly (readonly number[])[]): number[][] {
  const columns = table[0].length;
  const rowMeans = table.map((payoffs) => payoffs.reduce((sum, x) => sum + x, 0) / columns);
  const columnMeans = table[0].map(
    (_, j) => table.reduce((sum, payoffs) => sum + payoffs[j], 0) / table.length,
  );
  const mean = rowMeans.reduce((sum, x) => sum + x, 0) / table.length;
  return rowMeans.map((row) => columnMeans.map((column) => row + column - mean));
}

/** The row and column that two independently greedy agents choose from an additive table. */
export function greedyJointAction(table: readonly (readonly number[])[]): [number, number] {
  const argmax = (values: readonly number[]): number => values.indexOf(Math.max(...values));
  return [argmax(table.map((payoffs) => payoffs[0])), argmax(table[0])];
}

/** Games A and B of the two-step game (Rashid et al., QMIX, ICML 2018, section 5 and table 1). */
const TWO_STEP_PAYOFFS = [
  [
    [7, 7],
    [7, 7],
  ],
  [
    [0, 1],
    [1, 8],
  ],
] as const;

/**
 * The return of VDN in the two-step game. It enters the game whose additive fit has the higher maximum, and
 * acts greedily on that fit.
 */
export function twoStepAdditiveChoice(): number {
  const outcomes = TWO_STEP_PAYOFFS.map((game) => {
    const fitted = additiveProjection(game);
    const [i, j] = greedyJointAction(fitted);
    return { estimate: fitted[i][j], payoff: game[i][j] };
  });
  return outcomes[0].estimate >= outcomes[1].estimate ? outcomes[0].payoff : outcomes[1].payoff;
}
