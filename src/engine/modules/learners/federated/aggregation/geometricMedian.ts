import type { AggregationRule } from './rule.ts';

const MAX_ITERATIONS = 200;
const TOLERANCE = 1e-10;

/** The point that minimizes the sum of distances, found by Weiszfeld's iteration starting from the mean. */
export const geometricMedian: AggregationRule = {
  id: 'geometric-median',
  label: 'Geometric median',
  help: 'Minimizes the total distance to all models. Robust while fewer than half are malicious.',
  source:
    'Pillutla, Kakade & Harchaoui, Robust aggregation for federated learning, IEEE TSP 70, 2022; Weiszfeld 1937.',
  aggregate(models, _attackers, into) {
    into.fill(0);
    for (const model of models) for (let d = 0; d < into.length; d++) into[d] += model[d] / models.length;
    const next = new Float64Array(into.length);
    for (let step = 0; step < MAX_ITERATIONS; step++) {
      weiszfeldStep(models, into, next);
      let largestChange = 0;
      for (let d = 0; d < into.length; d++) {
        largestChange = Math.max(largestChange, Math.abs(next[d] - into[d]));
        into[d] = next[d];
      }
      if (largestChange < TOLERANCE) return;
    }
  },
};

/** Writes the mean of the models into `next`, each weighted by the inverse of its distance from `estimate`. */
function weiszfeldStep(models: readonly Float64Array[], estimate: Float64Array, next: Float64Array): void {
  let totalWeight = 0;
  next.fill(0);
  for (const model of models) {
    let squares = 0;
    for (let d = 0; d < next.length; d++) squares += (model[d] - estimate[d]) * (model[d] - estimate[d]);
    // The floor avoids dividing by 0 when the estimate coincides with a model.
    const weight = 1 / Math.max(TOLERANCE, Math.sqrt(squares));
    totalWeight += weight;
    for (let d = 0; d < next.length; d++) next[d] += weight * model[d];
  }
  for (let d = 0; d < next.length; d++) next[d] /= totalWeight;
}
