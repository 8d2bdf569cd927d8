/**
 * Explains the difference between two designs by ablation. `partsStudy` builds designs with every subset of
 * the mechanisms switched off, and `partsOf` turns their results into each mechanism's contribution. A subset
 * is a bit mask, in which bit k says that mechanism k is on.
 */
import type { Value } from '../../../engine/contract/params.ts';
import { completeScenario } from '../../../engine/scenario/parse.ts';
import { shapleyValues } from '../../../engine/math/shapley.ts';
import { bootstrap, type Interval } from '../../statistics/bootstrap.ts';
import { patched, valueAt } from '../patched.ts';
import type { ByPath, Row } from '../study.ts';
import { type Mechanism, mechanisms as known } from './mechanisms.ts';

/** Each additional mechanism doubles the number of runs. */
const MAX_MECHANISMS = 6;

/** An ablation of two designs, with every subset of the mechanisms switched off in both. */
export interface Parts {
  mechanisms: readonly Mechanism[];
  /** The study's designs, named as `partsOf` expects. */
  designs: Record<string, ByPath>;
  /** By name, which of the two compared designs each of those is a variation of. */
  origins: Record<string, 0 | 1>;
}

/** One mechanism's contribution to the difference between two designs. */
export interface Part extends Interval {
  /** Id of the mechanism, or "rest": what is left of the difference with all of them off. */
  mechanism: string;
  label: string;
}

const designName = (side: 'first' | 'second', subset: number): string => `${side} ${subset}`;

/** The settings that switch a mechanism off, except those that the scenario lacks or already has. */
function switchesFor(scenario: unknown, { off }: Mechanism): [path: string, value: Value][] {
  return Object.entries(off).filter(([path, value]) => {
    const current = valueAt(scenario, path);
    return current !== undefined && current !== value;
  });
}

/** Builds the ablation for the first six mechanisms that are active in either design. */
export function partsStudy(
  scenario: unknown,
  [first, second]: readonly [ByPath, ByPath],
  mechanisms: readonly Mechanism[] = known,
): Parts {
  const sides = [
    { side: 'first', origin: 0, patch: first, complete: completeScenario(patched(scenario, first)) },
    { side: 'second', origin: 1, patch: second, complete: completeScenario(patched(scenario, second)) },
  ] as const;
  const isActive = (mechanism: Mechanism): boolean =>
    sides.some(({ complete }) => switchesFor(complete, mechanism).length > 0);
  const used = mechanisms.filter(isActive).slice(0, MAX_MECHANISMS);
  const designs: Parts['designs'] = {};
  const origins: Parts['origins'] = {};
  for (let subset = 0; subset < 2 ** used.length; subset++) {
    const switchedOff = used.filter((_, k) => (subset & (1 << k)) === 0);
    for (const { side, origin, patch, complete } of sides) {
      const switches = switchedOff.flatMap((mechanism) => switchesFor(complete, mechanism));
      const name = designName(side, subset);
      designs[name] = { ...patch, ...Object.fromEntries(switches) };
      origins[name] = origin;
    }
  }
  return { mechanisms: used, designs, origins };
}

/** One seed's value of the measure, by the name of the design. */
type SeedResults = Map<string, number>;

function groupBySeed(rows: readonly Row[], measure: string): SeedResults[] {
  const bySeed = new Map<number, SeedResults>();
  for (const { seed, design, measures } of rows) {
    if (!bySeed.has(seed)) bySeed.set(seed, new Map());
    bySeed.get(seed)?.set(design, measures[measure]);
  }
  return [...bySeed.values()];
}

/** The second design's result less the first's, with only the mechanisms of `subset` on. */
const gapWith = (results: SeedResults, subset: number): number =>
  Number(results.get(designName('second', subset))) - Number(results.get(designName('first', subset)));

/**
 * Attributes second minus first to the mechanisms by Shapley values per seed, with bootstrap intervals. The
 * contributions sum to the difference and are sorted by size.
 */
export function partsOf({ mechanisms }: Parts, rows: readonly Row[], measure: string): Part[] {
  const designCount = 2 * 2 ** mechanisms.length;
  const completeSeeds = groupBySeed(rows, measure).filter((results) => results.size === designCount);
  const sharesBySeed = completeSeeds.map((results) =>
    shapleyValues(mechanisms.length, (subset) => gapWith(results, subset)),
  );
  const parts = mechanisms.map(({ id, label }, i) => ({
    mechanism: id,
    label,
    ...bootstrap(sharesBySeed.map((shares) => shares[i])),
  }));
  const rest = {
    mechanism: 'rest',
    label: 'the rest of the design',
    ...bootstrap(completeSeeds.map((results) => gapWith(results, 0))),
  };
  return [...parts, rest].sort((a, b) => Math.abs(b.mean) - Math.abs(a.mean));
}
