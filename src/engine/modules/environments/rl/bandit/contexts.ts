/** Pictures of a contextual bandit. */
import type { Host } from '../../../../contract/host.ts';
import type { PolicyView } from '../../../../contract/play.ts';
import type { MatrixCell, MatrixRow, MatrixScene, SceneStyle } from '../../../../contract/scene.ts';
import { type Arms, countBinaryFeatures, formatMean } from './arms.ts';
import type { Values } from './params.ts';

/** The contexts shown are the combinations of these. */
const FEATURE_NAMES = ['A', 'B', 'C', 'D'];
const MAX_CONTEXTS_SHOWN = 1 << FEATURE_NAMES.length;

const TERM: SceneStyle = { label: '', colour: 'purple', pale: true };
const ABSENT: SceneStyle = { label: 'Feature absent: not added', colour: 'grey', pale: true };
const TOTAL: SceneStyle = { label: '', colour: 'purple' };
const HIGHEST: SceneStyle = { label: '', colour: 'ochre' };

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
  current: number,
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
        label: `${context === current ? '→ ' : ''}${nameContext(context, values)}`,
        cells: row.map((value) => ({
          value,
          text: formatMean(value),
          ...(hasBest && value === best && { mark: 'Highest in its context' }),
        })),
      };
    }),
  };
}

/** How a linear model adds up its rating of each arm in the present context. Null for other learners. */
function linearScene(
  view: PolicyView | null,
  values: Values,
  context: number,
  agent: number,
): MatrixScene | null {
  const features = countBinaryFeatures(values);
  if (!view?.weights || !view.values || features === 0 || features > FEATURE_NAMES.length) return null;
  const estimates = [...view.values];
  const weights = estimates.map((_, arm) => view.weights?.(arm) ?? []);
  const bounds = view.intervals?.high.every(Number.isFinite) ? [...view.intervals.high] : null;
  const totals = bounds ?? estimates;
  const cell = (value: number, style: SceneStyle): MatrixCell => ({ value, text: formatMean(value), style });
  const terms = ['Base', ...FEATURE_NAMES.slice(0, features).map((name) => `+ Weight ${name}`)];
  const rows = terms.map((label, feature): MatrixRow => {
    const isPresent = feature === 0 || ((context >> (feature - 1)) & 1) === 1;
    return { label, cells: weights.map((arm) => cell(arm[feature], isPresent ? TERM : ABSENT)) };
  });
  if (bounds)
    rows.push({ label: '+ Bonus', cells: bounds.map((bound, arm) => cell(bound - estimates[arm], TERM)) });
  rows.push({
    label: bounds ? '= Bound' : '= Estimate',
    isSummary: true,
    cells: totals.map((total) => cell(total, total === Math.max(...totals) ? HIGHEST : TOTAL)),
  });
  const next = bounds ? '; the highest bound wins' : '';
  return {
    kind: 'matrix',
    label: `Agent ${agent}’s linear model`,
    caption: `features now: ${nameContext(context, values)}${next}`,
    main: true,
    columnTitle: 'Arm',
    columns: estimates.map((_, arm) => String(arm + 1)),
    rows,
  };
}

/** The true means in every context, beside what the agent has learned. */
export function contextScenes(arms: Arms, host: Host, values: Values, agent: number): MatrixScene[] {
  const { armCount, contextCount, means, stride } = arms;
  const contexts = Int32Array.from(
    { length: Math.min(contextCount, MAX_CONTEXTS_SHOWN) },
    (_, context) => context,
  );
  const toRows = (table: Float32Array | Float64Array): number[][] =>
    Array.from(contexts, (context) => [...table.subarray(context * armCount, (context + 1) * armCount)]);
  const current = arms.context[agent];
  const tabulate = (label: string, table: Float32Array | Float64Array, valueLabel = 'Mean reward') =>
    contextScene(label, toRows(table), values, valueLabel, current);
  const truth = tabulate('True means', means.subarray(agent * stride));
  truth.caption =
    contexts.length < contextCount
      ? `first ${contexts.length} of ${contextCount} contexts`
      : '→ marks the present context';
  const view = host.policy(agent, contexts);
  if (!view?.values)
    return view?.chances
      ? [truth, tabulate(`Agent ${agent}’s policy`, view.chances, 'Probability')]
      : [truth];
  const estimates = tabulate(`Agent ${agent}’s estimates`, view.values);
  const linear = linearScene(host.policy(agent, Int32Array.of(current)), values, current, agent);
  return linear ? [truth, { ...estimates, main: false }, linear] : [truth, estimates];
}
