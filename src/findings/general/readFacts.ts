/** Reads the facts of a general headline from a scenario's final curves. */
import { least, sort, sum } from 'd3';
import { withCosts } from '../../analysis/studies/scaling/costCurves.ts';
import { explainMissing, findShortfalls } from '../../analysis/studies/scaling/shortfalls.ts';
import type { Finding } from '../../content/examples/finding.ts';
import { finderOf } from '../../engine/contract/description.ts';
import { ignoresLies } from '../../engine/contract/prerequisites.ts';
import { profileOf } from '../../engine/contract/profile.ts';
import { agentsIn } from '../../engine/contract/share.ts';
import { locateLastTicked, runsOf } from '../../document/designs.ts';
import { findWorkload } from '../../document/fit.ts';
import { isShare, ownerOf, withLiveValues } from '../../document/parameters.ts';
import { hasStage } from '../../document/presentation.ts';
import { locateSelected } from '../../document/selectedRun.ts';
import { settingsOf } from '../../document/givenLabels.ts';
import { type Line, readFinding } from '../finding.ts';
import { formatPlotted } from '../../document/format.ts';
import type { Design, Facts, Lack, Topic } from './facts.ts';
import { wordPlace } from './names.ts';
import { isRunLength } from '../moment.ts';
import { dropGlosses, wordMeasure } from '../phrases.ts';
import { type PlannedVariant, type ScalingSetup, usualMeasureId } from '../points/setup.ts';
import { costAxisOf } from '../points/studies.ts';
import {
  findQuotedSize,
  findRoundedSize,
  haveUnequalSizes,
  meanAt,
  onlyAt,
  rulesOf,
  type SimulatedCurve,
  subjectOf,
} from '../curves/reading.ts';
import { explainUnrankedRun } from '../curves/unranked.ts';
import { wordLeftOut } from '../../analysis/statistics/leftOut.ts';

const TRAFFIC = ['world.sent', 'world.bytes'];

const lineOf = ({ catalog }: ScalingSetup, curve: SimulatedCurve): Line => ({
  ...curve,
  colourIndex: curve.variant.colourIndex,
  setting: settingsOf(catalog, curve.variant),
});

export function findingOf(setup: ScalingSetup, curves: readonly SimulatedCurve[]): Finding {
  const lines = curves.map((curve) => lineOf(setup, curve));
  const finding = readFinding(lines, rulesOf(setup), Number(setup.parameter.value));
  const current = curves.findIndex(({ variant }) => variant.index === 0);
  return {
    ...finding,
    current: finding.designs[Math.max(0, current)],
  };
}

/** Whether the visitor has chosen another measure than the example's. A substitute that Compare brings is no choice. */
function hasChosenMeasure(setup: ScalingSetup): boolean {
  const { original, settings, variants } = setup;
  if (!original || settings.measure !== usualMeasureId(setup)) return false;
  return settings.measure !== (original.view.scaling?.measure ?? variants[0].plan.measures[0].id);
}

function topicOf(setup: ScalingSetup): Topic {
  const { kind, metric, unit } = setup.measure;
  const subject = subjectOf(setup);
  const isBurden = subject.better === 'less' && !subject.isNeutral;
  return {
    ...subject,
    // As the chart labels its dots.
    formatRoughly: (value, among) =>
      isRunLength(setup, value)
        ? 'the whole run'
        : formatPlotted(
            value,
            unit,
            among?.filter((one) => !isRunLength(setup, one)),
          ),
    kind: isBurden && (kind === 'time' || kind === 'cost') ? kind : undefined,
    isTraffic: isBurden && TRAFFIC.includes(metric),
    isChosen: hasChosenMeasure(setup),
  };
}

/** Why a curve has no point at some of the sizes that were run. */
function readLacks({ axis }: ScalingSetup, { variant, samples }: SimulatedCurve): Lack[] {
  const { measure, scenario } = variant;
  const { failing } = findShortfalls(samples);
  return sort(samples, ({ at }) => at).flatMap((sample): Lack[] => {
    const { missing } = findShortfalls([sample]);
    return [
      ...failing
        .filter(({ n }) => n === sample.at)
        .map((point) => ({ at: point.n, reason: wordLeftOut(point) ?? '', isFailing: true })),
      ...missing.map(({ n, count, seeds }) => ({
        at: n,
        reason: explainMissing(measure, [sample], axis.path, Boolean(scenario.learner)),
        isPartial: count < seeds,
      })),
    ];
  });
}

/** The percentage of a team's tasks that no cause has made fail. */
function readSolved({ variant, samples }: SimulatedCurve, at: number): number | undefined {
  const causes = variant.plan.breakdowns.find(({ id }) => id === 'failures')?.parts;
  if (!causes || variant.measure.unit === '%') return undefined;
  const means = samples.find((sample) => sample.at === at)?.means;
  return Math.max(0, Number((100 - sum(causes, ({ metric }) => means?.[metric])).toFixed(1)));
}

/** What a sentence calls a design. A label that states settings becomes "the setup with…". */
const readName = ({
  label,
  variant: { setup, standIn },
}: SimulatedCurve): Pick<Design, 'label' | 'standIn' | 'isNamedBySetting'> =>
  setup === undefined ? { label, standIn } : { label: setup, isNamedBySetting: true };

/** Whether lies are modelled for another design, but not for this one. */
function escapesLies({ catalog, variants }: ScalingSetup, variant: PlannedVariant): boolean {
  const ignores = ({ scenario, commands }: PlannedVariant): boolean =>
    ignoresLies(finderOf(catalog), withLiveValues(scenario, commands));
  return ignores(variant) && !variants.every(ignores);
}

function readSizeLimit({ axis }: ScalingSetup, { plan, scenario }: PlannedVariant): Design['sizeLimit'] {
  if (!plan.sizeLimit) return undefined;
  const { text, works } = plan.sizeLimit;
  function isExceededAt(at: number): boolean {
    const agents = axis.path === 'agents' ? at : scenario.agents;
    return works.length === 0 || agents < works[0] || agents > works[1];
  }
  return { text, isExceededAt };
}

function readDesign(setup: ScalingSetup, curve: SimulatedCurve, at: number): Design {
  const { variant, samples } = curve;
  const { choice } = variant;
  const sample = samples.find((one) => one.at === at);
  const cost = costAxisOf(variant);
  const priced = cost && withCosts(curve, cost).find(({ n }) => n === at);
  // An alternative that is not running has no picture in which a violation could be seen.
  const violated = choice ? [] : samples.filter((one) => one.violated).map((one) => Number(one.at));
  return {
    ...lineOf(setup, curve),
    ...readName(curve),
    lacks: readLacks(setup, curve),
    sizeLimit: readSizeLimit(setup, variant),
    violations: { sizes: violated, isPartial: sample?.violated !== sample?.outcomes.length },
    cost: priced?.cost,
    leftOutOfCost: priced?.leftOut,
    ignoresLies: escapesLies(setup, variant),
    unranked: explainUnrankedRun(setup, variant),
    solved: readSolved(curve, at),
  };
}

/** Why a lone line may be level. */
function findCaveat(setup: ScalingSetup, curve: SimulatedCurve, at: number): string | undefined {
  const topic = subjectOf(setup);
  if (isRunLength(setup, meanAt(curve, at) ?? NaN))
    return `${wordPlace(topic, at)}, ${wordMeasure(topic)} the whole run.`;
  const { scenario } = curve.variant;
  const { worksAlone, isDeployment } = profileOf(finderOf(setup.catalog), scenario, 'architecture');
  // One machine is enough for a monolith too, but it puts further ones to work.
  return worksAlone && !isDeployment && !topic.parameter ? 'This design uses only one agent.' : undefined;
}

/** A file may give an industry a team, whose curve would otherwise be read as advice on how much staff to have. */
function noteReplacedStaff({ catalog, variants }: ScalingSetup): string | undefined {
  const find = finderOf(catalog);
  const replacesStaff = ({ scenario }: PlannedVariant): boolean =>
    hasStage(catalog, scenario) &&
    findWorkload(find, scenario.environment.id) === 'tasks' &&
    !profileOf(find, scenario, 'environment').usualArchitecture;
  return variants.some(replacesStaff)
    ? 'Here a team replaces the usual staff, and most teams take only one case at a time.'
    : undefined;
}

/** The group sizes at which a fault that is given as a share of the agents hits nobody. */
function listSparedSizes({ catalog, document, axis, chart }: ScalingSetup, sizes: number[]): number[] {
  const setting = settingsOf(catalog, document);
  const shares = chart.parameters.filter(
    ({ path, param, value }) =>
      path.startsWith('faults.') &&
      isShare(param, value) &&
      Number(value) > 0 &&
      setting(`${ownerOf(path)}.enabled`) !== false,
  );
  const isSpared = (n: number): boolean => shares.some(({ value }) => agentsIn(n, Number(value)) === 0);
  return axis.path === 'agents' ? sizes.filter(isSpared) : [];
}

/** The two designs that the author asks about, until the visitor keeps or ticks a run of their own to compare. */
function findAsked(
  { document }: ScalingSetup,
  curves: readonly SimulatedCurve[],
  designs: readonly Design[],
): Design[] | undefined {
  const { display, pinned, comparison } = document;
  if (!display?.asked || comparison || pinned.some(({ linked }) => !linked)) return undefined;
  const ids = curves.map(({ variant }) => runsOf(document)[variant.index]?.design);
  const asked = designs.filter((_, i) => display.asked?.some((id) => id === ids[i]));
  return asked.length === 2 ? asked : undefined;
}

/**
 * Its designs are in the order of the runs. The visitor's size is the nearest that was run. Designs that ran unequal
 * sizes are compared only there, where a sentence can give each one's size.
 */
export function readFacts(setup: ScalingSetup, curves: readonly SimulatedCurve[]): Facts {
  const { variants } = setup;
  const tested = curves.flatMap(({ samples }) => samples.map((sample) => Number(sample.at)));
  const all = [...new Set(tested)].sort((a, b) => a - b);
  const wanted = findQuotedSize(setup);
  const at = least(all, (size) => Math.abs(size - wanted)) ?? wanted;
  const isUnequal = haveUnequalSizes(setup, curves);
  const sizes = isUnequal ? [at] : all;
  const ordered = curves.toSorted((a, b) => a.variant.index - b.variant.index);
  const designs = dropGlosses(
    ordered.map((curve) =>
      isUnequal
        ? { ...readDesign(setup, onlyAt(curve, at), at), ranWith: findRoundedSize(setup, curve, at) }
        : readDesign(setup, curve, at),
    ),
  );
  const designAt = (run?: number): Design | undefined =>
    designs.find((_, i) => ordered[i].variant.index === run);
  const selected = designAt(locateSelected(setup.document));
  return {
    topic: topicOf(setup),
    rules: rulesOf(setup),
    sizes,
    at,
    designs,
    asked: selected ? undefined : findAsked(setup, ordered, designs),
    ticked: designAt(locateLastTicked(setup.document)),
    selected,
    sparedSizes: listSparedSizes(setup, sizes),
    cost: costAxisOf(variants[0]),
    hasOthersBeside: setup.measure.beside !== undefined,
    taskLimit: Number(setup.measure.set?.['environment.limit'] ?? 0),
    isLearning: Boolean(variants[0].scenario.learner),
    caveat: (curves.length === 1 ? findCaveat(setup, curves[0], at) : undefined) ?? noteReplacedStaff(setup),
  };
}
