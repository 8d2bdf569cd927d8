/** What the faults that a visitor has added do to a curve, against the same seeds without them. */
import { meanOf } from '../../analysis/statistics/interval.ts';
import { conjugate } from '../../analysis/studies/scaling/findings.ts';
import { inSentence } from '../../analysis/studies/sweep/format.ts';
import { listOf } from '../../content/examples/resultPhrases.ts';
import type { Faults } from '../brief.ts';
import { findMainChange } from '../causes.ts';
import { type AddedFault, findSharedFaults, listAddedFaults, nameFaults } from '../document/addedFaults.ts';
import { ownerOf, withoutModule } from '../document/parameters.ts';
import { formatPlotted } from '../format.ts';
import { compareOutcomes } from '../judge.ts';
import { isNamedAfter, wordDoubt, wordWithout } from '../phrases.ts';
import type { PlannedVariant, ScalingSetup } from '../points/setup.ts';
import { isKept } from './quoted.ts';
import { findQuotedSize, meanAt, outcomesAt, rulesOf, type SimulatedCurve, subjectOf } from './reading.ts';

/** Leaves out a fault whose parameter is the axis, since the size then names it. */
const faultsOf = ({ catalog, document, axis }: ScalingSetup, variant: PlannedVariant): AddedFault[] =>
  listAddedFaults(catalog, document, variant).filter(({ path }) => path !== ownerOf(axis.path));

/** Whether the current run has a fault that its example has no words for. */
export const hasNewFault = (setup: ScalingSetup): boolean =>
  faultsOf(setup, setup.variants[0]).some(({ isObstacle }) => !isObstacle);

/** The name of the added faults that all of these curves have. */
export const nameSharedFaults = (
  setup: ScalingSetup,
  curves: readonly SimulatedCurve[],
): string | undefined => nameFaults(findSharedFaults(curves.map(({ variant }) => faultsOf(setup, variant))));

/** The experiment at the visitor's size alone, with the added faults turned off. Undefined if there are none. */
export function setUpWithoutFaults(setup: ScalingSetup): ScalingSetup | undefined {
  if (faultsOf(setup, setup.variants[0]).length === 0) return undefined;
  const variants = setup.variants
    .filter(({ choice }) => !choice)
    .map((variant) => {
      const scenario = faultsOf(setup, variant).reduceRight(
        (changed, { path }) => withoutModule(setup.catalog, changed, path),
        variant.along.scenario,
      );
      return { ...variant, along: { ...variant.along, scenario } };
    });
  return { ...setup, variants, axis: { ...setup.axis, values: [findQuotedSize(setup)] } };
}

/** The current run at the visitor's size, with each added fault turned off in turn. Undefined unless there are several. */
export function setUpWithoutEachFault(setup: ScalingSetup): ScalingSetup | undefined {
  const [current] = setup.variants;
  const variants = faultsOf(setup, current).map(({ name, path }) => ({
    ...current,
    label: name,
    along: { ...current.along, scenario: withoutModule(setup.catalog, current.along.scenario, path) },
  }));
  return variants.length > 1
    ? { ...setup, variants, axis: { ...setup.axis, values: [findQuotedSize(setup)] } }
    : undefined;
}

/** A curve's own design among the curves without added faults. */
export const findTwin = (
  curve: SimulatedCurve,
  faultless: readonly SimulatedCurve[],
): SimulatedCurve | undefined => faultless.find(({ variant }) => variant.design === curve.variant.design);

const listNames = (faults: readonly AddedFault[]): string =>
  listOf([...new Set(faults.map(({ name }) => name))]);

/**
 * The faults with which a sentence about one or two curves begins. `faultless` are those of `setUpWithoutFaults`,
 * and `undone` those of `setUpWithoutEachFault`.
 */
export function readFaults(
  setup: ScalingSetup,
  curves: readonly SimulatedCurve[],
  faultless: readonly SimulatedCurve[] = [],
  undone: readonly SimulatedCurve[] = [],
): Faults | undefined {
  const lists = curves.map(({ variant }) => faultsOf(setup, variant));
  const shared = findSharedFaults(lists);
  const unshared = lists[0].filter((fault) => !shared.includes(fault));
  const own = nameFaults(unshared);
  // A run that is named after its fault needs no second mention of it.
  if (own && isKept(setup, curves[1]) && !isNamedAfter(curves[0].label, own))
    return { name: own, areInFirstOnly: true };
  const name = nameFaults(shared);
  if (!name) return undefined;
  const at = findQuotedSize(setup);
  const without = curves.flatMap((curve) => {
    const twin = findTwin(curve, faultless);
    const outcomes = twin ? outcomesAt(twin, at) : [];
    if (outcomes.length === 0) return [];
    return {
      mean: meanOf(outcomes),
      relation: compareOutcomes(outcomesAt(curve, at), outcomes, rulesOf(setup)),
    };
  });
  const list = listNames(shared);
  if (without.length < curves.length) return { name, list };
  const trials = undone.map((curve) => ({ name: curve.label, mean: meanAt(curve, at) }));
  return {
    name,
    list,
    without,
    main: findMainChange(Number(meanAt(curves[0], at)), without[0].mean, trials),
  };
}

/** What the added faults do to a curve at the visitor's size, for “Why?”. Empty if the runs do not tell. */
export function explainFaults(
  setup: ScalingSetup,
  curve: SimulatedCurve,
  faultless: readonly SimulatedCurve[],
): string {
  const faults = readFaults(setup, [curve], faultless);
  const without = faults?.without?.at(0);
  if (!faults || !without) return '';
  const { label, unit, formatSize } = subjectOf(setup);
  const at = findQuotedSize(setup);
  const state = (verb: string, rest: string): string =>
    `At ${formatSize(at)}, ${faults.list} ${conjugate(faults.name, verb)} ${rest}.`;
  const mean = meanAt(curve, at);
  if (mean === undefined) return state('spoil', `runs that give a result ${wordWithout(faults.name)}`);
  const [from, to] = [without.mean, mean].map((value) => formatPlotted(value, unit));
  if (from === to || without.relation === 'tied') return state('make', 'little difference');
  const doubt = without.relation === 'unknown' ? wordDoubt(mean, without.mean) : '';
  return state(mean > without.mean ? 'raise' : 'lower', `${inSentence(label)} from ${from} to ${to}${doubt}`);
}
