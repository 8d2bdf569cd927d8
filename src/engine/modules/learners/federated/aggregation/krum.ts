/** Krum and Multi-Krum trust the models that lie closest to others. There are m models, of which f may be malicious. */
import type { AggregationRule } from './rule.ts';

/** Krum's guarantee holds only if 2f + 2 < m. */
const minModels = (attackers: number): number => 2 * attackers + 3;

export const krumAdmits = (models: number, attackers: number): boolean => models >= minModels(attackers);

/** Sum of squared distances of each model to its m - f - 2 nearest others. */
export function krumScores(models: readonly Float64Array[], attackers: number): Float64Array {
  const m = models.length;
  const neighbourCount = Math.max(1, Math.min(m - 1, m - attackers - 2));
  return Float64Array.from(models, (model, i) => {
    const distances: number[] = [];
    models.forEach((other, j) => {
      if (i === j) return;
      let squares = 0;
      for (let d = 0; d < model.length; d++) squares += (model[d] - other[d]) * (model[d] - other[d]);
      distances.push(squares);
    });
    distances.sort((a, b) => a - b);
    return distances.slice(0, neighbourCount).reduce((sum, distance) => sum + distance, 0);
  });
}

/** Model indices by ascending score. Ties go to the lower index. */
export function krumOrder(models: readonly Float64Array[], attackers: number): number[] {
  const scores = krumScores(models, attackers);
  return models.map((_, i) => i).sort((a, b) => scores[a] - scores[b] || a - b);
}

/** Selects the model with the lowest score. */
export const krum: AggregationRule = {
  id: 'krum',
  label: 'Krum',
  help: 'Selects the model closest to its nearest neighbours. Tolerates f attackers if n > 2f + 2.',
  source: 'Blanchard, El Mhamdi, Guerraoui & Stainer, Machine learning with adversaries, NeurIPS 2017.',
  minModels,
  aggregate(models, attackers, into) {
    into.set(models[krumOrder(models, attackers)[0]]);
  },
};

/** Averages the m − f models with the lowest scores. */
export const multiKrum: AggregationRule = {
  id: 'multi-krum',
  label: 'Multi-Krum',
  help: 'Averages the n − f models with the best Krum scores.',
  source: 'Blanchard, El Mhamdi, Guerraoui & Stainer, Machine learning with adversaries, NeurIPS 2017.',
  minModels,
  aggregate(models, attackers, into) {
    const chosen = krumOrder(models, attackers).slice(0, Math.max(1, models.length - attackers));
    for (let d = 0; d < into.length; d++)
      into[d] = chosen.reduce((sum, i) => sum + models[i][d], 0) / chosen.length;
  },
};
