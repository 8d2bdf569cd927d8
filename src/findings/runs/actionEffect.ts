/** The sentence on what the user's actions did: a run's main figure with and without them, on the same seed. */
import { greatest } from 'd3';
import {
  formatLeftOut,
  markBound,
  needsLeftOut,
  percentLeftOut,
  type Served,
} from '../../analysis/statistics/leftOut.ts';
import { named, say, type Wording } from '../../content/examples/finding.ts';
import type { PlaygroundDocument } from '../../content/schema/document.ts';
import { formatReading } from '../../document/format.ts';
import { lineupOf } from '../../document/lineup.ts';
import type { Catalog } from '../../document/parameters.ts';
import { chartOfRun } from '../../document/presentation.ts';
import { nameActions } from '../../document/settle.ts';
import { dropGlosses, isMeasurePlural, nameMeasure } from '../phrases.ts';
import { leftOutIn, type SeedResults } from './results.ts';

/** One run of the document, finished twice. */
export interface ActedRun {
  /** 0 is the current run. */
  run: number;
  acted: SeedResults;
  untouched: SeedResults;
}

interface Outcome extends Served {
  /** NaN if the run has none. */
  value: number;
  /** Half of its 95% interval, or NaN if that is unknown. */
  margin: number;
  text: string;
}

interface Effect {
  run: number;
  label: string;
  unit: string;
  acted: Outcome;
  untouched: Outcome;
}

/** The effect on each chart that has a value without the actions. */
function listEffects(document: PlaygroundDocument, pair: ActedRun, charts: readonly string[]): Effect[] {
  return charts.flatMap((chart): Effect[] => {
    const id = chartOfRun(document, pair.run, chart);
    const metric = pair.untouched.describe(id);
    if (!metric) return [];
    const [acted, untouched] = [pair.acted, pair.untouched].map((results): Outcome => {
      const { value, margin } = results.read(id);
      const leftOut = leftOutIn(results, id);
      return { value, margin, text: markBound(formatReading(value, metric.unit), { leftOut }), leftOut };
    });
    const label = document.display?.labels?.[chart] ?? metric.label;
    return Number.isFinite(untouched.value)
      ? [{ run: pair.run, label, unit: metric.unit, acted, untouched }]
      : [];
  });
}

/** A time to a goal has no value if the actions keep the run from it. Another chart may then show how far it got. */
function chooseEffect(effects: readonly Effect[]): Effect | undefined {
  const isTelling = ({ acted, untouched }: Effect, position: number): boolean =>
    Number.isFinite(acted.value) && (position === 0 || acted.text !== untouched.text);
  return effects.find(isTelling) ?? effects.at(0);
}

/** From 0 to 1: the larger of the move in the figure and the move in the work that it leaves out. */
function measureEffect({ unit, acted, untouched }: Effect): number {
  if (!Number.isFinite(acted.value)) return 1;
  const scale = unit === '%' ? 100 : Math.max(Math.abs(acted.value), Math.abs(untouched.value)) || 1;
  const lostWork = Math.abs(percentLeftOut(acted) - percentLeftOut(untouched)) / 100;
  return Math.max(Math.abs(acted.value - untouched.value) / scale, lostWork);
}

function wordFigures({ acted, untouched }: Effect, actions: string): Wording {
  if (!Number.isFinite(acted.value))
    return say`${untouched.text} without ${actions}. With ${actions}, there is no result`;
  if (acted.text === untouched.text) return say`${acted.text} with and without ${actions}`;
  const isNoise = Math.abs(acted.value - untouched.value) < Math.hypot(acted.margin, untouched.margin);
  return say`${acted.text} with ${actions}, and ${untouched.text} without${isNoise && ', which may be chance'}`;
}

/** A time or cost is over the work that was served, so it stands beside the share that was not. */
function wordLostWork({ acted, untouched }: Effect): string | undefined {
  const { clause } = acted.leftOut ?? untouched.leftOut ?? {};
  if (!needsLeftOut([acted, untouched])) return undefined;
  return ` But ${formatLeftOut(acted)} ${clause}, against ${formatLeftOut(untouched)}.`;
}

/** `charts` begin with the main figure. Of several runs, it states the one that moved most. Undefined if none has a figure. */
export function wordActions(
  catalog: Catalog,
  document: PlaygroundDocument,
  pairs: readonly ActedRun[],
  charts: readonly string[],
): Wording | undefined {
  const effects = pairs.flatMap((pair) => chooseEffect(listEffects(document, pair, charts)) ?? []);
  const effect = greatest(effects, measureEffect);
  if (!effect) return undefined;
  const { run, label, unit } = effect;
  const { labels, names: designs, roles } = lineupOf(catalog, document);
  // The sentence is also about the run without its actions, so its name has them only if nothing else names it.
  const names = designs.map((name, colourIndex) => ({
    label: name.standIn ? labels[colourIndex] : name.label,
    colourIndex,
  }));
  const isNamed = document.pinned.length > 0 && roles[run] !== 'present';
  const design = isNamed && say` for ${named(dropGlosses(names)[run])}`;
  const measure = { label, format: (value: number): string => formatReading(value, unit) };
  const verb = isMeasurePlural(measure) ? 'come to' : 'is';
  const figures = wordFigures(effect, nameActions(document));
  return say`By the end of this run, ${nameMeasure(measure)}${design} ${verb} ${figures}.${wordLostWork(effect)}`;
}
