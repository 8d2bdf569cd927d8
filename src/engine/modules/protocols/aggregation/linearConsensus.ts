import { formatNumber } from '../../../contract/format.ts';
import { degree } from '../../../contract/graph.ts';
import type { Host } from '../../../contract/host.ts';
import { choice, number, type ValuesOf } from '../../../contract/params.ts';
import { defineProtocol } from '../../../contract/protocol.ts';
import { maximumDegree } from '../../../math/graphs/operator.ts';
import {
  averagingVerdict,
  computeGroundTruth,
  errorMetrics,
  type GroundTruth,
} from '../shared/averaging/convergence.ts';
import { createInitialValues, initialParams } from '../shared/averaging/initial.ts';
import {
  createRoundState,
  roundMetrics,
  type RoundState,
  valueGlyph,
} from '../shared/averaging/roundState.ts';
import {
  advanceRound,
  listRoundRules,
  receiveValue,
  roundHooks,
  roundParams,
} from '../shared/averaging/rounds.ts';
import { updateScenes } from '../shared/averaging/scene.ts';
import { byzantineActions } from '../shared/byzantineActions.ts';
import { fields } from '../shared/details.ts';
import { linearConsensusDemo } from './demos.ts';
import { averagingScaling } from './scaling.ts';

/** The relative rounding error allowed in the checks. */
const SUM_TOLERANCE = 1e-9;

const RULES = listRoundRules('Take the weighted mean of your value and those that you have kept.');

const params = {
  weights: choice({
    label: 'Mixing weights',
    isDesign: true,
    help: 'How neighbours’ values are weighted. Every option preserves the sum.',
    default: 'metropolis',
    options: [
      {
        value: 'metropolis',
        label: 'Metropolis',
        help: '1 / (1 + the larger of the two degrees). Needs only local information.',
      },
      {
        value: 'maximum-degree',
        label: 'Maximum degree',
        help: '1 / (1 + the graph’s maximum degree). Needs global information.',
      },
      { value: 'fixed', label: 'Constant' },
    ],
    live: true,
  }),
  weight: number({
    label: 'Edge weight',
    help: 'Weight of every edge. Above 1 / (maximum degree), values can oscillate or diverge.',
    default: 1 / 3,
    min: 0,
    max: 1,
    step: 0.01,
    when: { key: 'weights', is: ['fixed'] },
    live: true,
  }),
  ...initialParams,
  ...roundParams,
};
type Values = ValuesOf<typeof params>;

export interface LinearConsensusState extends RoundState {
  truth: GroundTruth;
  maxDegree: number;
  /**
   * The sum that the check expects. It is recomputed after any round that need not conserve it, and is NaN from
   * a change of parameters until then.
   */
  expectedSum: number;
  /** Set once a constant weight or a duplicate has made a self-weight negative. Values can then grow without bound. */
  hasOvershot: boolean;
}

/**
 * Average consensus by the linear iteration x ← W x. In every round, each agent replaces its value with a
 * weighted mean of its own and its neighbours' values. W is symmetric and its rows sum to 1, so the sum is
 * conserved. The error shrinks by the second-largest eigenvalue modulus of W per round.
 *
 * The paper assumes reliable links. Here the weight of a lost or late message goes to the receiver's own
 * value, which changes the sum unless the opposite message is lost too.
 */
export const linearConsensus = defineProtocol<typeof params, LinearConsensusState>({
  id: 'linear-consensus',
  label: 'Average consensus',
  summary:
    'Each round, every agent takes a weighted average of its own and its neighbours’ values, converging to the global mean.',
  words: 'linear consensus, distributed averaging, DeGroot, Laplacian, spectral gap',
  source:
    'Xiao & Boyd, Fast linear iterations for distributed averaging, Systems & Control Letters 53 (2004) 65.',
  profile: { purpose: 'aggregation', hasTimers: false, isFalsifiable: true, maxAgentsIfComplete: 1000 },
  demo: linearConsensusDemo,
  params,
  actions: byzantineActions,
  messages: [{ id: 'value', label: 'Value sent', glyph: 'payload' }],
  inspect: ({ initial }, _host, { stubborn }, agent) =>
    fields({ 'Initial value': initial[agent], Stubborn: agent < stubborn }),
  describeMessage: (_kind, value) => fields({ Value: value }),
  channels: [{ id: 'value', label: 'Value', read: ({ x }) => x }],
  glyphs: [valueGlyph('Current value')],
  scenes: (state, _host, _values, agent) => updateScenes(state, agent),
  rules: RULES,
  metrics: [...errorMetrics, ...roundMetrics],

  warnings({ graph }, values) {
    const maxDegree = maximumDegree(graph);
    if (values.weights !== 'fixed' || values.weight * maxDegree <= 1) return [];
    return [
      `With an edge weight of ${formatNumber(values.weight, 5)}, an agent of degree ${maxDegree} has a negative self-weight: values oscillate and may diverge.`,
    ];
  },

  ...roundHooks,

  scaling: averagingScaling,

  *init(host, values) {
    const x = yield* createInitialValues(host, values);
    const truth = computeGroundTruth(x);
    return {
      ...createRoundState(host, x),
      truth,
      maxDegree: maximumDegree(host.graph),
      expectedSum: truth.sum,
      hasOvershot: false,
    };
  },

  receive(state, host, values, to, from, _kind, value, payload) {
    receiveValue(state, host, to, from, value, linkWeight(state, host, values, to, from), payload);
  },

  *round(state, host, values, round) {
    for (const weight of state.totalWeight) if (weight > 1) state.hasOvershot = true;
    yield* advanceRound(state, host, round, {
      stubborn: values.stubborn,
      description: RULES.update,
      nextValue: (_agent, mean) => mean,
    });
    // Missing messages, and stubborn agents that never change their values, do not conserve the sum.
    const conservesSum = state.wasComplete && values.stubborn === 0;
    if (!conservesSum || Number.isNaN(state.expectedSum)) state.expectedSum = sumValues(state.x);
  },

  restart(state, host, values, agent, wiped) {
    roundHooks.restart(state, host, values, agent, wiped);
    state.expectedSum = sumValues(state.x);
  },

  changed(state) {
    // After a change in mid-round, the two ends of a link may have used different weights.
    state.expectedSum = Number.NaN;
  },

  check(state, host) {
    // Values change only at the start of a round, so check once, before its first message arrives.
    if (state.received > 0 || host.now !== state.roundStartedAt) return;
    // The rounding errors of diverging values swamp their sum.
    if (Number.isNaN(state.expectedSum) || state.hasOvershot) return;
    checkSum(state, host);
    checkRange(state, host);
  },

  verdict: (state, host) => averagingVerdict(state.x, state.truth, host),
});

function linkWeight(
  { maxDegree }: LinearConsensusState,
  { graph }: Host,
  values: Values,
  i: number,
  j: number,
): number {
  if (values.weights === 'fixed') return values.weight;
  if (values.weights === 'maximum-degree') return 1 / (1 + maxDegree);
  return 1 / (1 + Math.max(degree(graph, i), degree(graph, j)));
}

function checkSum({ x, truth, expectedSum }: LinearConsensusState, host: Host): void {
  const error = sumValues(x) - expectedSum;
  if (Math.abs(error) > SUM_TOLERANCE * Math.max(truth.magnitude, Math.abs(expectedSum)))
    host.violate(
      'Sum conservation',
      `the sum changed by ${formatNumber(error, 5)} in a round without message loss`,
    );
}

function checkRange({ x, low, high }: LinearConsensusState, host: Host): void {
  const slack = SUM_TOLERANCE * Math.max(high - low, Math.abs(high));
  for (let agent = 0; agent < host.n; agent++)
    if (x[agent] < low - slack || x[agent] > high + slack)
      host.violate(
        'Range',
        `agent ${agent} holds ${formatNumber(x[agent], 5)}, outside the range of the initial values`,
      );
}

function sumValues(x: Float64Array): number {
  let sum = 0;
  for (const value of x) sum += value;
  return sum;
}
