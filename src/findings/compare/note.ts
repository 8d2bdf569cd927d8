/** The sentences under a list: what to know about its order, and what was tuned. */
import { extent } from 'd3';
import { findImbalance } from '../../analysis/statistics/outcomes.ts';
import { inSentence } from '../../analysis/studies/sweep/format.ts';
import { listOf } from '../../content/examples/resultPhrases.ts';
import { withRowsOf } from '../../document/comparison.ts';
import { scenarioDifferences } from '../../document/differences.ts';
import { readOptionId } from '../../document/options.ts';
import { modulesOf, ownerOf, withLiveValues } from '../../document/parameters.ts';
import { nameSetting } from '../../document/shortNames.ts';
import { isSwitchedOn } from '../../document/switches.ts';
import { subjectOf } from '../curves/reading.ts';
import { marginOf } from '../judge.ts';
import { quote } from '../phrases.ts';
import { usualMeasureId } from '../points/setup.ts';
import type { Ranking, Row } from './ranking.ts';
import type { ListedOption, RankingSetup } from './setup.ts';

/** More tied leaders are counted instead of named. */
const MAX_NAMED = 3;
/** A tied leader is pointed out if it costs at most this share of the one with the best result. */
const MAX_PRICE_SHARE = 0.5;
/** More changed settings are not listed. */
const MAX_SETTINGS = 2;

/** What the notes read of a table's row. */
interface NotedRow extends Row {
  option: ListedOption;
  name: string;
  mean?: number;
  isTied?: boolean;
}

export function noteTie(rows: readonly NotedRow[]): string | undefined {
  const names = rows.flatMap(({ name, isTied }) => (isTied ? name : []));
  if (names.length === 0) return undefined;
  if (names.length > MAX_NAMED) return `No clear lead among ${names.length} of these.`;
  return `No clear lead ${names.length === 2 ? 'between' : 'among'} ${listOf(names)}.`;
}

/** For rows with equal results: the value of the axis, nearest to the present one, at which their curves are apart. */
function noteEquality(
  { scaling }: RankingSetup,
  { axis, rules }: Ranking,
  rows: readonly NotedRow[],
): string {
  const apart = axis.sizes.filter((_, i) => {
    const [min = 0, max = 0] = extent(rows, ({ curve }) => curve?.[i]);
    return max - min > marginOf(min, max, rules);
  });
  const distance = (at: number): number => Math.abs(at - Number(scaling.parameter.value));
  const nearest = apart.toSorted((a, b) => distance(a) - distance(b)).at(0);
  if (nearest === undefined) return 'This choice makes no difference here.';
  return `The results are equal here, but their curves part at ${subjectOf(scaling).formatSize(nearest)}.`;
}

/**
 * "Episodes ties with Transitions, but needs 1% of the messages." The cheapest of the tied leaders stands first in
 * `tied`.
 */
function noteBargain({ rules, price }: Ranking, tied: readonly NotedRow[]): string | undefined {
  const sign = rules.better === 'more' ? -1 : 1;
  const cheapest = tied.at(0);
  const best = tied.toSorted((a, b) => sign * ((a.mean ?? 0) - (b.mean ?? 0))).at(0);
  if (!price || !best?.price || !cheapest?.price || findImbalance(best, cheapest)) return undefined;
  const share = cheapest.price / best.price;
  if (share > MAX_PRICE_SHARE) return undefined;
  const percent = share < 0.005 ? 'under 1%' : `${Math.round(100 * share)}%`;
  return `${cheapest.name} ties with ${best.name}, but needs ${percent} of the ${inSentence(price.label)}.`;
}

/** `rows` are ranked. */
export function noteLeaders(
  setup: RankingSetup,
  ranking: Ranking,
  rows: readonly NotedRow[],
): string | undefined {
  const measured = rows.filter(({ outcomes }) => outcomes);
  if (measured.length < 2) return undefined;
  const [{ outcomes: first }] = measured;
  const areEqual = measured.every(({ outcomes }) =>
    outcomes?.every((value, seed) => value === first?.[seed]),
  );
  if (areEqual) return noteEquality(setup, ranking, measured);
  return noteBargain(
    ranking,
    rows.filter(({ isTied }) => isTied),
  );
}

/** "“Drop outliers” is switched on." An example's remedy acts in every row, and can hide a design's weakness. */
export function noteRemedies({ scaling: { catalog, document } }: RankingSetup): string | undefined {
  const present = withLiveValues(document.scenario, document.commands);
  const switches = (document.display?.obstacles ?? [])
    .flatMap(({ remedy }) => remedy ?? [])
    .filter((remedy) => isSwitchedOn(catalog, present, remedy));
  const modules = modulesOf(catalog, present)
    .filter(({ family, choice }) => family === 'remedies' && choice.enabled !== false)
    .filter((module) => !switches.some(({ path }) => ownerOf(path) === module.path))
    .map(({ description }) => description);
  const names = [...switches, ...modules].map(({ label }) => quote(label));
  if (names.length === 0) return undefined;
  return `${listOf(names)} ${names.length > 1 ? 'are' : 'is'} switched on.`;
}

export function noteTuning({ tuning }: Ranking, rows: readonly NotedRow[]): string {
  if (rows.some(({ option }) => readOptionId(option.id).value !== undefined))
    return 'Each design is tuned in the setting shown.';
  return Object.keys(tuning).length > 0 ? 'Tuning one setting did not clearly help.' : 'No design is tuned.';
}

/** "Tuned with 48 agents.", if the settings have changed since the list was tuned as `earlier`. */
export function noteEarlierTuning(
  earlier: RankingSetup,
  { scaling, choice }: RankingSetup,
): string | undefined {
  const { catalog, document } = scaling;
  const [then, now] = [earlier.scaling.document, document].map((shown) => {
    const { scenario, commands } = withRowsOf(catalog, shown, choice.path);
    return withLiveValues(scenario, commands);
  });
  const differences = scenarioDifferences(catalog, then, now).filter(({ path }) => path !== choice.path);
  if (usualMeasureId(earlier.scaling) !== usualMeasureId(scaling))
    return `Tuned for ${inSentence(earlier.scaling.measure.label)}.`;
  if (differences.length === 0) return undefined;
  if (differences.length > MAX_SETTINGS) return 'Tuned at earlier settings.';
  const names = differences.map((one) => inSentence(nameSetting(catalog, document.display, then, one)));
  return `Tuned with ${listOf(names)}.`;
}
