/** What the rules for a reason share: the runs of the two designs, and the means to run both again. */
import { markBound } from '../../../analysis/statistics/leftOut.ts';
import { meanOf } from '../../../analysis/statistics/interval.ts';
import type { MeasuredSample } from '../../../analysis/studies/scaling/quantity.ts';
import { say, type Wording } from '../../../content/examples/finding.ts';
import { formatPlotted } from '../../../document/format.ts';
import { type Catalog, findParameter, withValue } from '../../../document/parameters.ts';
import type { Scenario } from '../../../engine/contract/scenario.ts';
import { checkValue } from '../../../engine/contract/values.ts';
import type { GraphShape } from '../../../engine/math/graphs/shape.ts';
import { outcomesAt } from '../../curves/reading.ts';
import { scoreDot } from '../../curves/scores.ts';
import { isBetter, type Result, type Rules } from '../../judge.ts';
import type { PlannedPoint } from '../../points/point.ts';
import type { ScalingSetup } from '../../points/setup.ts';
import type { TrialRunner } from '../../why/trials.ts';
import { planLine } from '../line.ts';
import type { Ranking } from '../ranking.ts';
import type { Pair, ReasonSetup } from './setup.ts';

/** The share of the gap that a reason must account for. */
export const MOST = 0.6;
/** A figure is quoted only if it is this many times as large for one design as for the other. */
export const CLEAR_RATIO = 1.5;

export const BUSIEST = 'world.busiest';
export const DROPPED = 'world.dropped';

export interface ReasonRunner extends TrialRunner {
  measureGraph(scenario: Scenario): GraphShape | Promise<GraphShape>;
  /** The list that ships for these settings, which saves measuring and tuning its rows. */
  shipped?: Ranking;
}

/** One design's runs at the present settings. */
export interface Runs extends Result {
  point: PlannedPoint;
  sample: MeasuredSample;
  mean: number;
}

export interface Gap extends ReasonSetup {
  runner: ReasonRunner;
  rules: Rules;
  runs: Pair<Runs>;
}

/** A setting to change in both designs, such as "faults.0.enabled". */
export interface Change {
  path: string;
  value: string | number | boolean;
}

/** Both designs, run again with some changes. */
export interface Rerun {
  /** Opens a sentence: "Without crashes". */
  words: string;
  changes: readonly Change[];
  runs: Pair<Runs>;
}

/** What follows "Star is behind because". Undefined passes the gap on to the next rule. */
export type Clause = Wording | undefined;

export interface Cause {
  /** What works against both designs, if the clause says how it hits the one behind: "the sending limit". */
  obstacle?: string;
  clause: Wording;
  /** The runs in which the gap closed, if the rule has made any. */
  test?: Rerun;
}

/** Ends the search. The rule has found or cannot exclude a cause, so a later rule would name a wrong one. */
export const SAY_NOTHING: Cause = { clause: [] };

/** Whether the scenario has such a parameter, which can take the value and has another. */
export function canChange(catalog: Catalog, scenario: Scenario, { path, value }: Change): boolean {
  const found = findParameter(catalog, scenario, path);
  return found !== undefined && found.value !== value && checkValue(found.param, value, path) === null;
}

/** Two designs have different parameters, so each takes only the changes that apply to it. */
export const withChanges = (catalog: Catalog, scenario: Scenario, changes: readonly Change[]): Scenario =>
  changes
    .filter((change) => canChange(catalog, scenario, change))
    .reduce((changed, { path, value }) => withValue(changed, path, value), scenario);

/** Undefined unless every seed has a result. */
async function runDesign(
  runner: TrialRunner,
  scaling: ScalingSetup,
  scenario: Scenario,
): Promise<Runs | undefined> {
  const line = await planLine(runner, scaling, scenario);
  if (!line) return undefined;
  const { point, at } = line;
  const activities = point.plan.breakdowns.flatMap(({ isCapacity, parts }) => (isCapacity ? parts : []));
  const metrics = [BUSIEST, DROPPED, ...activities.map(({ metric }) => metric)];
  const curve = await line.measure([at], { metrics });
  const sample = curve.samples.at(0);
  if (!sample || sample.outcomes.includes(null) || scoreDot(scaling, curve, at).mean === undefined)
    return undefined;
  const outcomes = outcomesAt(curve, at);
  return { point, sample, outcomes, leftOut: sample.leftOut, mean: meanOf(outcomes) };
}

/** Runs both designs, with the same changes to each. Undefined if either has no result. */
export async function runPair(
  { runner, list, contenders }: Pick<Gap, 'runner' | 'list' | 'contenders'>,
  changes: readonly Change[] = [],
): Promise<Pair<Runs> | undefined> {
  const { scaling } = list;
  const [behind, ahead] = await Promise.all(
    contenders.map(({ row }) =>
      runDesign(runner, scaling, withChanges(scaling.catalog, row.scenario, changes)),
    ),
  );
  return behind && ahead && [behind, ahead];
}

/** Positive while the first is behind. It is in points for a percentage, and otherwise the logarithm of a ratio. */
export function measureGap([behind, ahead]: Pair<Pick<Runs, 'mean'>>, { better, isPercent }: Rules): number {
  const gap = isPercent ? ahead.mean - behind.mean : Math.log(ahead.mean / behind.mean);
  return better === 'more' ? gap : -gap;
}

/** The design that is behind must catch up. A gap that closes because the other one falls back proves nothing. */
export function closesGap({ runs, rules }: Gap, without: Pair<Runs>, share: number): boolean {
  const gap = measureGap(runs, rules);
  const gain = measureGap([runs[0], without[0]], rules);
  const isRealGain = isBetter(without[0], runs[0], rules);
  return isRealGain && gain >= share * gap && measureGap(without, rules) <= (1 - share) * gap;
}

export function formatFigures([behind, ahead]: Pair<Runs>): Pair<string> {
  const { unit } = behind.point.measure;
  const means = [behind.mean, ahead.mean];
  return [markBound(formatPlotted(behind.mean, unit, means), behind), formatPlotted(ahead.mean, unit, means)];
}

/** "it has 97%, against 91% for Grid". */
export function wordResults({ contenders }: Gap, runs: Pair<Runs>, subject = say`it`): Wording {
  const isTime = runs[0].point.measure.kind === 'time';
  const [behind, ahead] = formatFigures(runs);
  if (behind === ahead) return say`both ${isTime ? 'take' : 'have'} ${behind}`;
  return say`${subject} ${isTime ? 'takes' : 'has'} ${behind}, against ${ahead} for ${contenders[1].name}`;
}
