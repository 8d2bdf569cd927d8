/** Reads what an algorithm has learned into the tables that the views show. Used by `defineRlLearner`. */
import type { PolicyView } from '../../../contract/learner.ts';
import type { Params, ValuesOf } from '../../../contract/params.ts';
import type { JointValues } from '../../../contract/play.ts';
import type { Context, RlAlgorithm } from './algorithm.ts';
import { commonValues, type RlParams } from './params.ts';
import type { RlState } from './state.ts';

/**
 * An agent's policy and values in the given states, for display. Invalid states give NaN. Action counts are
 * not kept per state, so they are included only if the environment has a single state. Intervals, posteriors
 * and weights are included only if a single state is asked for. In the view, `chances` are the action probabilities,
 * `values` the action values and `worth` the state values.
 */
export function createPolicyView<P extends RlParams & Params, M>(
  algorithm: RlAlgorithm<P, M>,
  memory: M,
  context: Context<ValuesOf<P>>,
  { actionCounts, peerUpdates }: RlState<M>,
  agent: number,
  states: Int32Array,
): PolicyView {
  const actions = context.play.actionCount();
  const stateCount = context.play.stateCount();
  const isValid = (state: number): boolean => state >= 0 && state < stateCount;
  // Builds a table with a row per state, whose numbers `readRow` writes into `row`. Metrics read these tables at
  // every sample, and plain loops are much faster here than `set` or `from`.
  const tabulate = (readRow: (state: number, row: Float64Array) => void, width = actions): Float32Array => {
    const table = new Float32Array(states.length * width);
    const row = new Float64Array(width);
    for (let i = 0; i < states.length; i++) {
      const hasRow = isValid(states[i]);
      if (hasRow) readRow(states[i], row);
      for (let column = 0; column < width; column++)
        table[i * width + column] = hasRow ? row[column] : Number.NaN;
    }
    return table;
  };

  const view: PolicyView = { actions, chances: null, values: null };
  if (algorithm.policy)
    view.chances = tabulate((state, row) => algorithm.policy?.(memory, context, agent, state, row));
  if (algorithm.actionValues)
    view.values = tabulate((state, row) => algorithm.actionValues?.(memory, context, agent, state, row));
  if (algorithm.stateValue)
    view.worth = tabulate((state, row) => {
      row[0] = algorithm.stateValue?.(memory, context, agent, state) ?? Number.NaN;
    }, 1);
  if (stateCount === 1) {
    const ownCounts = actionCounts.subarray(agent * actions, (agent + 1) * actions);
    view.counts = tabulate((_state, row) => row.set(ownCounts));
    const { shares, tables } = commonValues(context.values);
    const sharesOtherwise = tables === 'common' || algorithm.messages !== undefined;
    if (!sharesOtherwise && (shares === 'nothing' || shares === 'experience'))
      view.peerSteps = peerUpdates[agent];
  }
  const strategy = readStrategy(algorithm.strategy, view);
  if (strategy) view.strategy = strategy;

  if (states.length !== 1 || !isValid(states[0])) return view;
  return Object.assign(view, describeUncertainty(algorithm, memory, context, agent, states[0]));
}

/** The intervals, posteriors and weights behind the action values of one state, if the algorithm has any. */
function describeUncertainty<P extends RlParams & Params, M>(
  algorithm: RlAlgorithm<P, M>,
  memory: M,
  context: Context<ValuesOf<P>>,
  agent: number,
  state: number,
): Pick<PolicyView, 'intervals' | 'posterior' | 'weights'> {
  const { interval } = algorithm;
  const estimates = algorithm.describeEstimates?.(memory, context, agent, state) ?? {};
  if (!interval) return estimates;
  const low = new Float32Array(context.play.actionCount());
  const high = new Float32Array(low.length);
  for (let action = 0; action < low.length; action++)
    [low[action], high[action]] = interval.read(memory, context, agent, state, action);
  return { intervals: { label: interval.label, low, high }, ...estimates };
}

/**
 * The mixed strategy to draw, if any: the policy's probabilities or, for 'frequencies', the shares of the actions taken
 * so far. An algorithm that declares no kind shows its policy, unless it has action values to show.
 */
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
    form: 'separate',
    values: tabulateJointActions(own.length, (action) => own[action]),
  };
}

/** One value for each pair of actions, in the order of `JointValues`. */
export function tabulateJointActions(
  actions: number,
  value: (first: number, second: number) => number,
): Float64Array {
  const table = new Float64Array(actions * actions);
  for (let i = 0; i < table.length; i++) table[i] = value(Math.floor(i / actions), i % actions);
  return table;
}
