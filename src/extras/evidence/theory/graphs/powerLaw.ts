import { log } from '../../../../engine/math/index.ts';
import { degree, type Graph } from '../../../../engine/contract/graph.ts';

/**
 * Fits a power law to the degrees k ≥ kMin: α = 1 + N / Σ ln(k / (kMin - ½)), the discrete approximation to
 * the maximum-likelihood estimate (Clauset, Shalizi & Newman, SIAM Review 51 (2009) 661, eq. 3.7; Hill 1975).
 * It is NaN if no degree reaches kMin, or if kMin < 1.
 */
export function powerLawExponent(graph: Graph, kMin: number): number {
  let count = 0;
  let sum = 0;
  if (graph.complete) {
    count = kMin >= 1 && graph.n - 1 >= kMin ? graph.n : 0;
    sum = count > 0 ? count * log((graph.n - 1) / (kMin - 0.5)) : 0;
  } else if (kMin >= 1) {
    for (let i = 0; i < graph.n; i++) {
      const k = degree(graph, i);
      if (k < kMin) continue;
      count++;
      sum += log(k / (kMin - 0.5));
    }
  }
  return 1 + count / sum;
}
