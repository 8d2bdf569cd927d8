/** Runs one option of a list as a further line of the page's curve, so that a row and its dot agree. */
import { meanOf } from '../../analysis/statistics/interval.ts';
import { explainMissing } from '../../analysis/studies/scaling/shortfalls.ts';
import type { Study } from '../../analysis/studies/study.ts';
import { capitalize } from '../../document/format.ts';
import { worksAlone } from '../../document/options.ts';
import { findParameter, withValue } from '../../document/parameters.ts';
import type { Scenario } from '../../engine/contract/scenario.ts';
import {
  findQuotedSize,
  meanAt,
  outcomesAt,
  type SimulatedCurve,
  simulatedCurves,
} from '../curves/reading.ts';
import { scoreDot } from '../curves/scores.ts';
import { type PlannedPoint, planPoint } from '../points/point.ts';
import { type ScalingSetup, withSeeds } from '../points/setup.ts';
import { scalingStudies } from '../points/studies.ts';
import type { TrialRunner } from '../why/trials.ts';
import { LINK_CROSSINGS, listPrices, SENT } from './price.ts';
import { fallsShort, type Served } from '../../analysis/statistics/leftOut.ts';

const OUT_OF_TOKENS = 'architecture.endedByTokens';
const CURVE_DIGITS = 4;
/** The most messages behind a row's figure and its curve. A limit in seconds would make a list depend on the machine. */
const MAX_WORK = { figure: 30_000_000, curve: 1_000_000 };
/** A smaller group stays within that limit, so it needs no first run to tell. */
const LARGE_GROUP = 200;
const TOO_MUCH = 'Too much to simulate';

/** What is known of an option at the present settings. It has either `outcomes` or a `lack`. */
export interface Figure extends Served {
  /** By seed. */
  outcomes?: readonly number[];
  /** Why it has no result. */
  lack?: string;
  /** For a time whose runs met our limit on work: a time that their mean certainly exceeds. */
  atLeast?: number;
  /** The means of the further metrics, among which is its price. */
  means?: Readonly<Record<string, number>>;
  /** Its number of agents, if its topology or its team has changed that. */
  agents?: number;
  /** The percentage of its tasks that run out of tokens. */
  outOfTokens?: number;
}

/** Which runs to make. By default they are those of the page's curve. */
export interface Sampling {
  seeds?: number;
  /** It is added to the first seed. */
  seedOffset?: number;
  /** Metrics to record besides the measure and the prices. */
  metrics?: readonly string[];
}

/** An option as a line of the experiment. */
export interface Line {
  point: PlannedPoint;
  /** The value of the axis at which its figure is read. */
  at: number;
  measure(values: readonly number[], sampling?: Sampling): Promise<SimulatedCurve & { error?: string }>;
}

/** Undefined if the scenario lacks the experiment's measure. */
export async function planLine(
  runner: TrialRunner,
  scaling: ScalingSetup,
  scenario: Scenario,
): Promise<Line | undefined> {
  const { catalog, axis, parameter, variants } = scaling;
  const value = findParameter(catalog, scenario, axis.path)?.value;
  // The curve's dot may be a smaller group than the one on screen.
  const isAtDot = typeof value === 'number' && Math.min(value, parameter.param.max) === parameter.value;
  const placed = isAtDot ? withValue(scenario, axis.path, findQuotedSize(scaling)) : scenario;
  const point = await planPoint(runner.service, scaling, { scenario: placed, commands: [] }, 'option');
  if (!point) return undefined;
  const extras = [...listPrices(scaling).map(({ metric }) => metric), SENT, OUT_OF_TOKENS];
  const recorded = extras.filter((id) => point.plan.metrics.some((metric) => metric.id === id));
  return {
    point,
    at: point.at ?? findQuotedSize(scaling),
    async measure(values, { seeds = scaling.sampling.seeds, seedOffset = 0, metrics = [] } = {}) {
      // The first variant supplies the seed.
      const [first] = variants;
      const seeded = { ...first, scenario: { ...first.scenario, seed: first.scenario.seed + seedOffset } };
      const [, usual] = scalingStudies(withSeeds({ ...scaling, variants: [seeded, point] }, seeds), values);
      const study: Study = {
        ...usual,
        measure: [...new Set([...usual.measure, ...recorded, LINK_CROSSINGS, ...metrics])],
      };
      const result = await runner.measure(study);
      const alone = { ...scaling, variants: [point], axis: { ...axis, values } };
      return { ...simulatedCurves(alone, [result])[0], error: result.error };
    },
  };
}

const countMessages = ({ samples }: SimulatedCurve): number =>
  samples.reduce((sum, { means, outcomes }) => sum + (means[SENT] ?? 0) * outcomes.length, 0);

/** Why a line has no mean at its dot. Our limit on work is named as such, since it is no fault of the design. */
function explainLack(scaling: ScalingSetup, { point, at }: Line, curve: SimulatedCurve): Figure {
  const { cutShort, stoppedAt, outcomes = [] } = curve.samples.at(0) ?? {};
  if (cutShort) {
    const isTimeToEnd =
      stoppedAt !== undefined && point.measure.unit === 's' && point.measure.kind === 'time';
    return {
      lack: TOO_MUCH,
      ...(isTimeToEnd && { atLeast: meanOf(outcomes.map((one) => one ?? stoppedAt)) }),
    };
  }
  const { figure, lack } = scoreDot(scaling, curve, at);
  if (outcomes.some((outcome) => outcome !== null)) return { lack: `${figure} ${lack}` };
  const isLearner = point.scenario.learner !== undefined;
  return { lack: capitalize(explainMissing(point.measure, curve.samples, '', isLearner)) };
}

export async function measureFigure(scaling: ScalingSetup, line: Line): Promise<Figure> {
  const { point, at } = line;
  const isLarge = point.scenario.agents >= LARGE_GROUP;
  if (
    isLarge &&
    countMessages(await line.measure([at], { seeds: 1 })) * scaling.sampling.seeds > MAX_WORK.figure
  )
    return { lack: TOO_MUCH };
  const curve = await line.measure([at]);
  if (curve.error) return { lack: curve.error };
  if (scoreDot(scaling, curve, at).mean === undefined) return explainLack(scaling, line, curve);
  const [{ means, leftOut }] = curve.samples;
  const { agents } = point.plan;
  const isAlone = worksAlone(scaling.catalog, point.scenario);
  const usual = scaling.axis.path === 'agents' ? findQuotedSize(scaling) : scaling.variants[0].plan.agents;
  return {
    outcomes: outcomesAt(curve, at),
    means,
    ...(leftOut && { leftOut }),
    ...(agents !== usual && !isAlone && { agents }),
    ...(means[OUT_OF_TOKENS] > 0 && { outOfTokens: means[OUT_OF_TOKENS] }),
  };
}

/** A row's tiny curve. It has a third of the seeds, and ends at the size by which it has had its share of the work. */
export async function measureCurve(
  scaling: ScalingSetup,
  line: Line,
  sizes: readonly number[],
): Promise<(number | null)[]> {
  const { catalog, axis } = scaling;
  const { seeds } = scaling.sampling;
  const isAlone = axis.path === 'agents' && worksAlone(catalog, line.point.scenario);
  const points: (Served & { mean?: number })[] = [];
  let work = 0;
  for (const size of sizes) {
    const at = isAlone ? line.at : size;
    const curve = await line.measure([at], { seeds: Math.ceil(seeds / 3) });
    points.push({ mean: meanAt(curve, at), leftOut: curve.samples.at(0)?.leftOut });
    work += countMessages(curve);
    if (work > MAX_WORK.curve) break;
  }
  const measured = points.filter(({ mean }) => mean !== undefined);
  return points.map((point) =>
    point.mean === undefined || fallsShort(point, measured)
      ? null
      : Number(point.mean.toPrecision(CURVE_DIGITS)),
  );
}
