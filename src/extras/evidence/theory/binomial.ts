/** The binomial coefficient, exact below 2^53. It is 0 unless 0 ≤ k ≤ n. */
export function choose(n: number, k: number): number {
  if (k < 0 || k > n) return 0;
  let ways = 1;
  const factors = Math.min(k, n - k);
  for (let i = 1; i <= factors; i++) ways = (ways * (n - factors + i)) / i;
  return ways;
}

/** The Poisson binomial distribution: entry k is P(k successes) for trials with probabilities p[i]. O(n²). */
export function successes(p: readonly number[]): Float64Array {
  const pmf = new Float64Array(p.length + 1);
  pmf[0] = 1;
  p.forEach((success, trial) => {
    for (let k = trial + 1; k >= 0; k--) pmf[k] = pmf[k] * (1 - success) + (k > 0 ? pmf[k - 1] * success : 0);
  });
  return pmf;
}

/** P(X ≥ k) for X ~ Binomial(n, p). */
export function binomialTail(n: number, p: number, k: number): number {
  const pmf = successes(new Array<number>(n).fill(p));
  let tail = 0;
  for (let i = Math.max(0, k); i <= n; i++) tail += pmf[i];
  return tail;
}
