import type { PolicyView } from '../../../contract/learner.ts';
import type { Params, ValuesOf } from '../../../contract/params.ts';
import type { JointValues } from '../../../contract/play.ts';
import type { Context, RlAlgorithm } from './algorithm.ts';
import type { RlParams } from './params.ts';

/**
 * An agent's policy and values in the given states, for display. Invalid states give NaN. Action counts are
 * not kept per state, so they are included only if the environment has a single state. Intervals, posteriors
 * and weights are included only if a single state is asked for.
 */
export function createPolicyView<P extends RlParams & Params, M>(
  algorithm: RlAlgorithm<P, M>,
  memory: M,
  context: Context<ValuesOf<P>>,
  actionCounts: Float64Array,
  agent: number,
  states: Int32Array,
): PolicyView {
  const actions = context.play.actionCount();
  const stateCount = context.play.stateCount();
  const row = new Float64Array(actions);
  // Builds a states × actions table. `readRow` must write the numbers of one state into `row`.
  const tabulate = (readRow: (state: number) => void): Float32Array => {
    const into = new Float32Array(states.length * actions).fill(Number.NaN);
    states.forEach((state, i) => {
      if (state < 0 || state >= stateCount) return;
      readRow(state);
      into.set(row, i * actions);
    });
    return into;
  };
  const view: PolicyView = {
    actions,
    chances: algorithm.policy
      ? tabulate((state) => algorithm.policy?.(memory, context, agent, state, row))
      : null,
    values: algorithm.actionValues
      ? tabulate((state) => algorithm.actionValues?.(memory, context, agent, state, row))
      : null,
  };
  if (algorithm.stateValue)
    view.worth = Float32Array.from(states, (state) =>
      state < 0 || state >= stateCount
        ? Number.NaN
        : (algorithm.stateValue?.(memory, context, agent, state) ?? Number.NaN),
    );
  if (stateCount === 1)
    view.counts = tabulate(() => row.set(actionCounts.subarray(agent * actions, (agent + 1) * actions)));
  const strategy = readStrategy(algorithm.strategy, view);
  if (strategy) view.strategy = strategy;
  const { interval } = algorithm;
  const [onlyState] = states;
  if (states.length !== 1 || onlyState < 0 || onlyState >= stateCount) return view;
  if (interval) {
    const ends = Array.from(row, (_, action) => interval.read(memory, context, agent, onlyState, action));
    const [low, high] = [0, 1].map((end) => tabulate(() => row.set(ends.map((pair) => pair[end]))));
    view.intervals = { label: interval.label, low, high };
  }
  return { ...view, ...algorithm.describeEstimates?.(memory, context, agent, onlyState) };
}

/** The mixed strategy to draw, if any. `RlAlgorithm.strategy` describes the kinds and the default. */
function readStrategy(
  declared: RlAlgorithm<RlParams, unknown>['strategy'],
  { actions, chances, values, counts }: PolicyView,
): PolicyView['strategy'] {
  const kind = declared ?? (values ? undefined : 'policy');
  if ((kind === 'policy' || kind === 'gradient') && chances)
    return { label: 'Probability', shares: chances, followsGradient: kind === 'gradient' };
  if (kind !== 'frequencies' || !counts) return undefined;
  const total = counts.subarray(0, actions).reduce((sum, count) => sum + count, 0);
  return { label: 'Frequency', shares: counts.map((count) => (total > 0 ? count / total : 1 / actions)) };
}

/**
 * The values of two partners' joint actions, for display. An independent learner gives an action one value,
 * whatever its partner does. Null if the algorithm has no action values.
 */
export function readJointValues<P extends RlParams & Params, M>(
  algorithm: RlAlgorithm<P, M>,
  memory: M,
  context: Context<ValuesOf<P>>,
  first: number,
  second: number,
  state: number,
): JointValues | null {
  if (algorithm.jointValues) return algorithm.jointValues(memory, context, first, second, state);
  if (!algorithm.actionValues) return null;
  const own = new Float64Array(context.play.actionCount());
  algorithm.actionValues(memory, context, first, state, own);
  return {
    method: 'per agent, ignoring the partner’s action',
    values: tabulateJointActions(own.length, (action) => own[action]),
  };
}

/** One value for each pair of actions, in the order of `JointValues`. */
export const tabulateJointActions = (
  actions: number,
  value: (first: number, second: number) => number,
): Float64Array =>
  Float64Array.from({ length: actions * actions }, (_, i) => value(Math.floor(i / actions), i % actions));
