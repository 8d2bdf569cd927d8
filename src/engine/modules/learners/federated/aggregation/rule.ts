/** Combines several models into one. */
export interface AggregationRule {
  id: string;
  label: string;
  /** One sentence that includes how many attackers the rule tolerates. */
  help: string;
  source: string;
  /** The fewest models among which it tolerates this many attackers. Only for rules that are told their number. */
  minModels?(attackers: number): number;
  /**
   * Writes the aggregate of equally long `models` into `into`, without modifying them. `attackers` is the
   * number f of arbitrary models that the rule should tolerate.
   */
  aggregate(models: readonly Float64Array[], attackers: number, into: Float64Array): void;
}
