/** Tunes the one setting that an option declares as its knob, so that a list ranks designs and not their defaults. */
import { meanOf } from '../../analysis/statistics/interval.ts';
import { compareMeans } from '../../analysis/statistics/outcomes.ts';
import { findKnob, withKnob } from '../../document/options.ts';
import type { Scenario } from '../../engine/contract/scenario.ts';
import { resultAt, rulesOf } from '../curves/reading.ts';
import { isBetter, type Result } from '../judge.ts';
import type { ScalingSetup } from '../points/setup.ts';
import type { TrialRunner } from '../why/trials.ts';
import { planLine, type Sampling } from './line.ts';

/** A value is chosen on seeds that the list does not use, so that a lucky one cannot flatter its row. */
const SEED_OFFSET = 1000;
/** It is chosen on this share of the list's number of seeds, but on at least `MIN_SEEDS`. */
const SEED_SHARE = 1 / 4;
const MIN_SEEDS = 2;

/**
 * The best value of the knob of the option that `scenario` has. Null unless that value also clearly beats the present
 * one on the list's seeds, since the few seeds of the search alone can choose a worse one.
 */
export async function tuneOption(
  runner: TrialRunner,
  scaling: ScalingSetup,
  path: string,
  scenario: Scenario,
): Promise<number | null> {
  const knob = findKnob(scaling.catalog, scenario, path);
  if (!knob) return null;
  const rules = rulesOf(scaling);
  if (rules.isNeutral) return null;
  /** It has no outcomes if some run has no result. */
  async function run(value?: number, sampling?: Sampling): Promise<Result> {
    const line = await planLine(runner, scaling, withKnob(scaling.catalog, scenario, path, value));
    return line ? resultAt(await line.measure([line.at], sampling), line.at) : { outcomes: [] };
  }
  const search = {
    seeds: Math.max(MIN_SEEDS, Math.ceil(SEED_SHARE * scaling.sampling.seeds)),
    seedOffset: SEED_OFFSET,
  };
  const gainOver = (result: Result, other?: Result): number =>
    other ? compareMeans(result, other, meanOf(result.outcomes) - meanOf(other.outcomes), rules.better) : 1;
  let best: (Result & { value: number }) | undefined;
  for (const value of knob.values) {
    const result = await run(value, search);
    const gain = result.outcomes.length > 0 ? gainOver(result, best) : -1;
    // Bad values take the longest to simulate, so the search ends at the first that is worse than an earlier one.
    if (best && gain < 0) break;
    if (gain > 0) best = { ...result, value };
  }
  if (!best || best.value === knob.value) return null;
  const [tuned, present] = await Promise.all([run(best.value), run()]);
  const helps =
    tuned.outcomes.length > 0 && (present.outcomes.length === 0 || isBetter(tuned, present, rules));
  return helps ? best.value : null;
}
