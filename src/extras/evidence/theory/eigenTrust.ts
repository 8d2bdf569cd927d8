/**
 * Global trust by the iteration t ← (1 − α) Cᵀ t + α p, starting from p. C is the row-normalized local trust
 * (a zero row becomes p), and p is uniform over the pre-trusted peers. Kamvar, Schlosser & Garcia-Molina, The
 * EigenTrust algorithm, WWW 2003, algorithm 2.
 */
export function eigenTrust(
  local: readonly (readonly number[])[],
  preTrusted: readonly number[],
  alpha: number,
): number[] {
  const n = local.length;
  const p = new Array<number>(n).fill(0);
  for (const peer of preTrusted) p[peer] = 1 / preTrusted.length;
  const normalized = local.map((row) => {
    const sum = row.reduce((total, value) => total + Math.max(0, value), 0);
    return sum > 0 ? row.map((value) => Math.max(0, value) / sum) : p;
  });
  let trust = p;
  for (let iteration = 0; iteration < 100_000; iteration++) {
    const next = p.map(
      (prior, j) =>
        alpha * prior + (1 - alpha) * normalized.reduce((total, row, i) => total + row[j] * trust[i], 0),
    );
    const change = next.reduce((total, value, j) => total + Math.abs(value - trust[j]), 0);
    trust = next;
    if (change < 1e-15) break;
  }
  return trust;
}

/** The posterior mean from a uniform prior. Jøsang & Ismail, The beta reputation system, 2002. */
export const betaReputation = (positive: number, negative: number): number =>
  (positive + 1) / (positive + negative + 2);
