/** A picture of what one agent has learned about the arms, beside their true means. */
import { formatRounded } from '../../../../contract/format.ts';
import type { PolicyView } from '../../../../contract/play.ts';
import type { PlotLine, PlotPoint, PlotPosition, PlotScene, SceneStyle } from '../../../../contract/scene.ts';
import { exp } from '../../../../math/index.ts';
import { nameArm } from './arms.ts';
import type { Values } from './params.ts';

/** With more arms, the values of their bounds do not fit. */
const MAX_ARMS_LABELLED = 6;
/** Half the width of an arm's marks. Arms are 1 apart. */
const HALF_WIDTH = 0.35;
const VIOLIN_HALF_WIDTH = 0.8 * HALF_WIDTH;
const POSTERIOR_SEGMENTS = 100;
/** A posterior is drawn where its density is at least this share of the peak. */
const MIN_DENSITY = 0.005;

const TRUE_MEAN: SceneStyle = { label: 'True mean', colour: 'ink' };
const BELIEF: SceneStyle = { label: 'Belief', colour: 'purple' };

type Range = readonly [bottom: number, top: number];
/** The part of the plot that depends on the kind of learner. */
type Marks = Pick<PlotScene, 'caption' | 'lines' | 'points' | 'intervalLabel' | 'landmarks'>;

/** Leaves room above the means for the bonus of an uncertain arm. */
function chooseRange(means: readonly number[], { reward, deviation }: Values, hasBonus: boolean): Range {
  if (reward === 'bernoulli') return [-0.05, hasBonus ? 1.8 : 1.05];
  const margin = Math.max(1, deviation);
  return [Math.floor(Math.min(...means) - margin), Math.ceil(Math.max(...means) + margin)];
}

/** A point for each arm. The one with the highest score stands out, unless there is a tie. */
function placePoints(
  heights: Float32Array,
  label: string,
  scores: Float32Array,
  highestLabel: string,
): PlotPoint[] {
  const highest = Math.max(...scores);
  const isUnique = scores.indexOf(highest) === scores.lastIndexOf(highest);
  return Array.from(heights, (height, arm) => ({
    name: nameArm(arm),
    at: [arm, height],
    style:
      isUnique && scores[arm] === highest
        ? { label: highestLabel, colour: 'ochre' }
        : { label, colour: 'purple' },
  }));
}

/** Each arm's estimate with its confidence interval, and the upper bound as a label above it. */
function markBounds(
  estimates: Float32Array,
  { label, low, high }: NonNullable<PolicyView['intervals']>,
  [bottom, top]: Range,
): Marks {
  const points = placePoints(estimates, 'Estimate', high, 'Has highest bound').map(
    (point, arm): PlotPoint =>
      Number.isFinite(high[arm]) ? { ...point, interval: [low[arm], high[arm]] } : point,
  );
  const labelGap = 0.07 * (top - bottom);
  const landmarks = points.flatMap(({ interval }, arm) => {
    if (!interval || points.length > MAX_ARMS_LABELLED) return [];
    const [, upperBound] = interval;
    return [{ at: [arm, Math.min(top, upperBound + labelGap)] as const, text: formatRounded(upperBound) }];
  });
  return {
    caption: 'estimate + bonus for uncertainty = upper bound',
    lines: [],
    points,
    intervalLabel: label,
    landmarks,
  };
}

/** A closed outline around x = `centre`, whose width at each height is proportional to the density there. */
function outlineViolin(
  centre: number,
  heights: readonly number[],
  logDensities: readonly number[],
): PlotPosition[] {
  const peak = Math.max(...logDensities);
  const right: PlotPosition[] = [];
  const left: PlotPosition[] = [];
  for (const [i, height] of heights.entries()) {
    const density = exp(logDensities[i] - peak);
    if (density >= MIN_DENSITY) {
      right.push([centre + VIOLIN_HALF_WIDTH * density, height]);
      left.push([centre - VIOLIN_HALF_WIDTH * density, height]);
    }
  }
  return [...right, ...left.reverse(), ...right.slice(0, 1)];
}

/** A violin plot of each arm's posterior, all scaled to the same width, with the latest samples as points. */
function markPosteriors(posterior: NonNullable<PolicyView['posterior']>, [bottom, top]: Range): Marks {
  const { samples } = posterior;
  const heights = Array.from(
    { length: POSTERIOR_SEGMENTS },
    (_, i) => bottom + ((top - bottom) * (i + 0.5)) / POSTERIOR_SEGMENTS,
  );
  const lines = Array.from(samples, (_, arm): PlotLine => {
    const logDensities = heights.map((height) => posterior.logDensity(arm, height));
    return { positions: outlineViolin(arm, heights, logDensities), style: BELIEF, look: 'thin' };
  });
  const points = samples.every(Number.isFinite)
    ? placePoints(samples, 'Sample', samples, 'Highest sample')
    : [];
  return { caption: 'one sample from each belief; the highest wins', lines, points };
}

function markLearned({ posterior, intervals }: PolicyView, estimates: Float32Array, range: Range): Marks {
  if (posterior) return markPosteriors(posterior, range);
  if (intervals) return markBounds(estimates, intervals, range);
  return { lines: [], points: placePoints(estimates, 'Estimate', estimates, 'Highest estimate') };
}

/** `means` are the arms' true means, and `estimates` the action values in the agent's policy `view`. */
export function estimatesScene(
  means: readonly number[],
  values: Values,
  agent: number,
  view: PolicyView,
  estimates: Float32Array,
): PlotScene {
  const { intervals, posterior } = view;
  const hasBonus = !posterior && intervals !== undefined;
  const range = chooseRange(means, values, hasBonus);
  const marks = markLearned(view, estimates, range);
  const truth = means.map(
    (mean, arm): PlotLine => ({
      positions: [
        [arm - HALF_WIDTH, mean],
        [arm + HALF_WIDTH, mean],
      ],
      style: TRUE_MEAN,
    }),
  );
  return {
    kind: 'plot',
    label: `Agent ${agent}’s estimates`,
    main: true,
    x: {
      label: 'Arm',
      range: [-0.5, means.length - 0.5],
      categories: means.map((_, arm) => String(arm + 1)),
    },
    y: { label: hasBonus ? 'Mean reward and its bound' : 'Mean reward', range },
    ...marks,
    lines: [...marks.lines, ...truth],
  };
}
