/** What the rules for a reason share: the runs of the two designs, and the means to run both again. */
import { meanOf } from '../../../analysis/statistics/interval.ts';
import type { MeasuredSample } from '../../../analysis/studies/scaling/quantity.ts';
import type { Wording } from '../../../content/examples/finding.ts';
import type { Scenario } from '../../../engine/contract/scenario.ts';
import type { GraphShape } from '../../../engine/math/graphs/shape.ts';
import { outcomesAt } from '../../curves/reading.ts';
import { scoreDot } from '../../curves/scores.ts';
import type { Rules } from '../../judge.ts';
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
export interface Runs {
  point: PlannedPoint;
  sample: MeasuredSample;
  outcomes: readonly number[];
  mean: number;
}

export interface Gap extends ReasonSetup {
  runner: ReasonRunner;
  rules: Rules;
  runs: Pair<Runs>;
}

/** What follows "Star is behind because". Undefined passes the gap on to the next rule. */
export type Clause = Wording | undefined;

/** Ends the search. The rule has found or cannot exclude a cause, so a later rule would name a wrong one. */
export const SAY_NOTHING: Wording = [];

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
  return { point, sample, outcomes, mean: meanOf(outcomes) };
}

/** Runs both designs, with the same change to each. Undefined if either has no result. */
export async function runPair(
  { runner, list, contenders }: Pick<Gap, 'runner' | 'list' | 'contenders'>,
  change = (scenario: Scenario): Scenario => scenario,
): Promise<Pair<Runs> | undefined> {
  const [behind, ahead] = await Promise.all(
    contenders.map(({ row }) => runDesign(runner, list.scaling, change(row.scenario))),
  );
  return behind && ahead && [behind, ahead];
}

/** Positive while the first is behind. It is in points for a percentage, and otherwise the logarithm of a ratio. */
export function measureGap([behind, ahead]: Pair<Runs>, { better, isPercent }: Rules): number {
  const gap = isPercent ? ahead.mean - behind.mean : Math.log(ahead.mean / behind.mean);
  return better === 'more' ? gap : -gap;
}
