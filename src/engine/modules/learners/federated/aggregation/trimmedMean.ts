import type { AggregationRule } from './rule.ts';

/** Averages each coordinate without its f lowest and f highest values. At least one value is always kept. */
export const trimmedMean: AggregationRule = {
  id: 'trimmed-mean',
  label: 'Trimmed mean',
  help: 'Drops the f lowest and f highest values of each coordinate, then averages.',
  source: 'Yin, Chen, Ramchandran & Bartlett, Byzantine-robust distributed learning, ICML 2018.',
  minModels: (attackers) => 2 * attackers + 1,
  aggregate(models, attackers, into) {
    const m = models.length;
    const trimmed = Math.min(attackers, Math.floor((m - 1) / 2));
    const column = new Float64Array(m);
    for (let d = 0; d < into.length; d++) {
      models.forEach((model, i) => {
        column[i] = model[d];
      });
      column.sort();
      let sum = 0;
      for (let i = trimmed; i < m - trimmed; i++) sum += column[i];
      into[d] = sum / (m - 2 * trimmed);
    }
  },
};
