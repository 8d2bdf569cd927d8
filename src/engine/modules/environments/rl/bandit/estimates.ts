/** Pictures of what one agent has learned about the arms. */
import type { Host } from '../../../../contract/host.ts';
import type { PolicyView } from '../../../../contract/play.ts';
import type {
  MatrixScene,
  PlotLine,
  PlotPoint,
  PlotScene,
  Scene,
  SceneStyle,
} from '../../../../contract/scene.ts';
import { type Arms, formatMean, readMeans } from './arms.ts';
import type { Values } from './params.ts';

/** The contexts shown are the combinations of these. */
const FEATURE_NAMES = ['A', 'B', 'C', 'D'];
const MAX_CONTEXTS_SHOWN = 1 << FEATURE_NAMES.length;

const TRUE_MEAN: SceneStyle = { label: 'True mean', colour: 'ink' };
const ESTIMATE: SceneStyle = { label: 'Estimate', colour: 'purple' };
const PULLED: SceneStyle = { label: 'Just pulled', colour: 'ochre' };

/** Leaves room above the means for the bonus of an uncertain arm. */
function chooseRange(
  means: readonly number[],
  { reward, deviation }: Values,
  hasBonus: boolean,
): [number, number] {
  if (reward === 'bernoulli') return [0, hasBonus ? 1.6 : 1];
  const margin = Math.max(1, deviation);
  return [Math.floor(Math.min(...means) - margin), Math.ceil(Math.max(...means) + margin)];
}

function estimatesScene(
  arms: Arms,
  values: Values,
  agent: number,
  view: PolicyView,
  pulled: number,
): PlotScene {
  const means = readMeans(arms, agent);
  const { intervals } = view;
  const points = Array.from(view.values ?? [], (estimate, arm): PlotPoint => {
    const interval = intervals && ([intervals.low[arm], intervals.high[arm]] as const);
    return {
      name: `Arm ${arm + 1}`,
      at: [arm, estimate],
      style: arm === pulled ? PULLED : ESTIMATE,
      ...(interval?.every(Number.isFinite) && { interval }),
    };
  });
  const hasBonus = intervals?.low.every((low, arm) => Number.isNaN(low) || low === view.values?.[arm]);
  return {
    kind: 'plot',
    label: `Agent ${agent}’s estimates`,
    main: true,
    x: {
      label: 'Arm',
      range: [-0.5, means.length - 0.5],
      categories: means.map((_, arm) => String(arm + 1)),
    },
    y: { label: 'Mean reward', range: chooseRange(means, values, hasBonus === true) },
    lines: means.map(
      (mean, arm): PlotLine => ({
        positions: [
          [arm - 0.35, mean],
          [arm + 0.35, mean],
        ],
        style: TRUE_MEAN,
      }),
    ),
    points,
    intervalLabel: intervals?.label,
  };
}

function chancesScene(arms: Arms, agent: number, chances: Float32Array): Scene {
  const means = readMeans(arms, agent);
  return {
    kind: 'bars',
    label: `Agent ${agent}’s chance of each arm`,
    main: true,
    bars: means.map((mean, arm) => ({
      label: `Arm ${arm + 1} pays ${formatMean(mean)}`,
      value: Math.round(100 * chances[arm]),
      unit: '%',
      colour: 'purple',
    })),
  };
}

/** "A+C" for the context whose first and third bits are set. */
function nameContext(context: number, { contexts }: Values): string {
  if (contexts === 'rows') return String(context + 1);
  const features = FEATURE_NAMES.filter((_, bit) => (context >> bit) & 1);
  return features.join('+') || 'None';
}

function contextScene(
  label: string,
  rows: readonly number[][],
  values: Values,
  valueLabel: string,
): MatrixScene {
  return {
    kind: 'matrix',
    label,
    main: true,
    valueLabel,
    ...(values.reward === 'bernoulli' && { valueRange: [0, 1] }),
    rowTitle: values.contexts === 'rows' ? 'Context' : 'Features',
    columnTitle: 'Arm',
    columns: rows[0].map((_, arm) => String(arm + 1)),
    rows: rows.map((row, context) => {
      const best = Math.max(...row);
      const hasBest = row.some((value) => value < best);
      return {
        label: nameContext(context, values),
        cells: row.map((value) => ({
          value,
          text: formatMean(value),
          ...(hasBest && value === best && { mark: 'Highest in its context' }),
        })),
      };
    }),
  };
}

/** The true means in every context, beside what the agent has learned. */
function contextScenes(arms: Arms, host: Host, values: Values, agent: number): MatrixScene[] {
  const { armCount, contextCount, means, stride } = arms;
  const contexts = Int32Array.from(
    { length: Math.min(contextCount, MAX_CONTEXTS_SHOWN) },
    (_, context) => context,
  );
  const toRows = (table: Float32Array | Float64Array): number[][] =>
    Array.from(contexts, (context) => [...table.subarray(context * armCount, (context + 1) * armCount)]);
  const truth = contextScene('True means', toRows(means.subarray(agent * stride)), values, 'Mean reward');
  if (contexts.length < contextCount) truth.caption = `first ${contexts.length} of ${contextCount} contexts`;
  const view = host.policy(agent, contexts);
  if (view?.values)
    return [truth, contextScene(`Agent ${agent}’s estimates`, toRows(view.values), values, 'Mean reward')];
  if (!view?.chances) return [truth];
  return [truth, contextScene(`Agent ${agent}’s policy`, toRows(view.chances), values, 'Probability')];
}

/** `pulled` is the agent's latest arm, or -1. */
export function learnedScenes(
  arms: Arms,
  host: Host,
  values: Values,
  agent: number,
  pulled: number,
): Scene[] {
  if (arms.contextCount > 1) return contextScenes(arms, host, values, agent);
  const view = host.policy(agent, Int32Array.of(0));
  if (view?.values) return [estimatesScene(arms, values, agent, view, pulled)];
  return view?.chances ? [chancesScene(arms, agent, view.chances)] : [];
}
