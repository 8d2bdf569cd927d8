import { geometricMedian } from './geometricMedian.ts';
import { krum, multiKrum } from './krum.ts';
import { mean } from './mean.ts';
import { median } from './median.ts';
import { normClipping } from './normClipping.ts';
import type { AggregationRule } from './rule.ts';
import { trimmedMean } from './trimmedMean.ts';

export const aggregationRules: readonly AggregationRule[] = [
  mean,
  median,
  trimmedMean,
  krum,
  multiKrum,
  geometricMedian,
  normClipping,
];

/** A warning if the rule gets too few models for the attackers that it assumes. `setting` names what would give it more. */
export function tooFewModelsWarnings(
  { merging, liars }: { merging?: string; liars?: number },
  models: number,
  setting: string,
): string[] {
  const rule = aggregationRules.find(({ id }) => id === merging);
  if (!liars || !rule?.minModels || models >= rule.minModels(liars)) return [];
  return [
    `learner.liars: ${rule.label} needs ${rule.minModels(liars)} models at a time to tolerate ${liars} ${liars === 1 ? 'attacker' : 'attackers'}, but gets at most ${models}. Raise ${setting}, or assume fewer attackers.`,
  ];
}
