/**
 * Pictures of a contextual bandit, as tables with a column per arm. A context is a number: either a row of
 * the table of arms, or a set of binary features with one bit each.
 */
import { formatRounded } from '../../../../contract/format.ts';
import type { Host } from '../../../../contract/host.ts';
import type { PolicyView } from '../../../../contract/play.ts';
import type { MatrixCell, MatrixRow, MatrixScene, SceneStyle } from '../../../../contract/scene.ts';
import { type Arms, countBinaryFeatures } from './arms.ts';
import type { Values } from './params.ts';

/** The names of a context's bits, lowest first. */
const FEATURE_NAMES = ['A', 'B', 'C', 'D'];
const MAX_CONTEXTS_SHOWN = 1 << FEATURE_NAMES.length;

const TERM: SceneStyle = { label: '', colour: 'purple', pale: true };
const ABSENT: SceneStyle = { label: 'Feature absent: not added', colour: 'grey', pale: true };
const TOTAL: SceneStyle = { label: '', colour: 'purple' };
const HIGHEST: SceneStyle = { label: '', colour: 'ochre' };

/** A value for each context and arm, with a row of `armCount` entries per context. */
interface ArmTable {
  label: string;
  valueLabel: string;
  entries: Float32Array | Float64Array;
}

/** The true means in every context, beside what the agent has learned. */
export function contextScenes(arms: Arms, host: Host, values: Values, agent: number): MatrixScene[] {
  const { contextCount, means, stride } = arms;
  const shownCount = Math.min(contextCount, MAX_CONTEXTS_SHOWN);
  const current = arms.context[agent];
  const draw = (table: ArmTable) => tableScene(table, arms, values, current);

  const truth = draw({
    label: 'True means',
    valueLabel: 'Mean reward',
    // `stride` is the size of one agent's table, or 0 if all agents share one.
    entries: means.subarray(agent * stride),
  });
  truth.caption =
    shownCount < contextCount
      ? `first ${shownCount} of ${contextCount} contexts`
      : '→ marks the present context';

  const shownContexts = Int32Array.from({ length: shownCount }, (_, context) => context);
  // A learner has estimates of the arms' rewards (`values`), probabilities of pulling them (`chances`), or neither.
  const view = host.policy(agent, shownContexts);
  if (view?.values) {
    const estimates = draw({
      label: `Agent ${agent}’s estimates`,
      valueLabel: 'Mean reward',
      entries: view.values,
    });
    const linear = linearScene(host.policy(agent, Int32Array.of(current)), values, current, agent);
    return linear ? [truth, { ...estimates, main: false }, linear] : [truth, estimates];
  }
  if (view?.chances)
    return [
      truth,
      draw({ label: `Agent ${agent}’s policy`, valueLabel: 'Probability', entries: view.chances }),
    ];
  return [truth];
}

const hasFeature = (context: number, bit: number): boolean => ((context >> bit) & 1) === 1;

/** "A+C" for the context whose first and third bits are set. */
function nameContext(context: number, { contexts }: Values): string {
  if (contexts === 'rows') return String(context + 1);
  const features = FEATURE_NAMES.filter((_, bit) => hasFeature(context, bit));
  return features.join('+') || 'None';
}

const numberArms = (count: number): string[] => Array.from({ length: count }, (_, arm) => String(arm + 1));

function tableScene(
  { label, valueLabel, entries }: ArmTable,
  { armCount, contextCount }: Arms,
  values: Values,
  currentContext: number,
): MatrixScene {
  const rows = Array.from({ length: Math.min(contextCount, MAX_CONTEXTS_SHOWN) }, (_, context) => ({
    label: `${context === currentContext ? '→ ' : ''}${nameContext(context, values)}`,
    cells: markHighest([...entries.subarray(context * armCount, (context + 1) * armCount)]),
  }));
  return {
    kind: 'matrix',
    label,
    main: true,
    valueLabel,
    ...(values.reward === 'bernoulli' && { valueRange: [0, 1] }),
    rowTitle: values.contexts === 'rows' ? 'Context' : 'Features',
    columnTitle: 'Arm',
    columns: numberArms(armCount),
    rows,
  };
}

/** The cells of one context. None is marked if all are equal. */
function markHighest(row: readonly number[]): MatrixCell[] {
  const highest = Math.max(...row);
  const hasLower = row.some((value) => value < highest);
  return row.map((value) => ({
    value,
    text: formatRounded(value),
    ...(hasLower && value === highest && { mark: 'Highest in its context' }),
  }));
}

/** How a linear model adds up its rating of each arm in the present context. Null for other learners. */
function linearScene(
  view: PolicyView | null,
  values: Values,
  context: number,
  agent: number,
): MatrixScene | null {
  if (!view?.weights || !view.values) return null;
  const featureCount = countBinaryFeatures(values);
  if (featureCount === 0 || featureCount > FEATURE_NAMES.length) return null;
  const estimates = [...view.values];
  const weightsByArm = estimates.map((_, arm) => view.weights?.(arm) ?? []);
  // A learner that explores by uncertainty pulls the arm whose estimate plus bonus is highest.
  const upperBounds = view.intervals?.high.every(Number.isFinite) ? [...view.intervals.high] : null;

  const rows = weightRows(weightsByArm, featureCount, context);
  if (upperBounds) {
    const bonuses = upperBounds.map((bound, arm) => styledCell(bound - estimates[arm], TERM));
    rows.push({ label: '+ Bonus', cells: bonuses }, totalRow('= Bound', upperBounds));
  } else rows.push(totalRow('= Estimate', estimates));
  return {
    kind: 'matrix',
    label: `Agent ${agent}’s linear model`,
    caption: `features now: ${nameContext(context, values)}${upperBounds ? '; the highest bound wins' : ''}`,
    main: true,
    columnTitle: 'Arm',
    columns: numberArms(estimates.length),
    rows,
  };
}

const styledCell = (value: number, style: SceneStyle): MatrixCell => ({
  value,
  text: formatRounded(value),
  style,
});

/** An arm's weights are its constant term, followed by one weight per feature. */
function weightRows(
  weightsByArm: readonly (readonly number[])[],
  featureCount: number,
  context: number,
): MatrixRow[] {
  const base = { label: 'Base', cells: weightsByArm.map((weights) => styledCell(weights[0], TERM)) };
  const features = FEATURE_NAMES.slice(0, featureCount).map((name, bit) => {
    const style = hasFeature(context, bit) ? TERM : ABSENT;
    return {
      label: `+ Weight ${name}`,
      cells: weightsByArm.map((weights) => styledCell(weights[bit + 1], style)),
    };
  });
  return [base, ...features];
}

function totalRow(label: string, totals: readonly number[]): MatrixRow {
  const highest = Math.max(...totals);
  return {
    label,
    isSummary: true,
    cells: totals.map((total) => styledCell(total, total === highest ? HIGHEST : TOTAL)),
  };
}
