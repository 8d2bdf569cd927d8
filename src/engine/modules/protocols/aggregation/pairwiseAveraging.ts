import { defineProtocol } from '../../../contract/protocol.ts';
import {
  averagingVerdict,
  computeGroundTruth,
  errorMetrics,
  type GroundTruth,
} from '../shared/averaging/convergence.ts';
import { createInitialValues, initialParams } from '../shared/averaging/initial.ts';
import { byzantineActions } from '../shared/byzantineActions.ts';
import { fields, formatAgent } from '../shared/details.ts';
import { exchangeGlyph, listExchangeRules } from '../shared/pairwise/explanation.ts';
import { createPairwiseHooks, pairwiseTimers } from '../shared/pairwise/hooks.ts';
import { describeExchange, pairwiseMessages } from '../shared/pairwise/messages.ts';
import { pairwiseParams } from '../shared/pairwise/params.ts';
import { exchangesScene } from '../shared/pairwise/scene.ts';
import {
  createPairwiseMetrics,
  createPairwiseState,
  type ExchangeRule,
  type PairwiseState,
} from '../shared/pairwise/state.ts';
import { pairwiseAveragingDemo } from './demos.ts';
import { averagingScaling } from './scaling.ts';

/** The text that the rules panel highlights at each exchange. */
const AVERAGING_STEP = {
  when: 'A request arrives',
  action: 'Take the mean of both values, and reply with it.',
};

/** Gives both agents their mean. The values themselves are the mass, whose sum the shared hooks check. */
const averaging: ExchangeRule = {
  invariant: 'Mass conservation',
  exchange(responder, initiator) {
    const mean = responder + (initiator - responder) / 2;
    return [mean, mean];
  },
  explain: () => AVERAGING_STEP,
  mass: (value) => value,
};

const params = { ...initialParams, ...pairwiseParams };

export interface PairwiseAveragingState extends PairwiseState {
  truth: GroundTruth;
}

/**
 * Randomized gossip averaging. When an agent's clock ticks, it picks a random neighbour, and both replace
 * their values with the mean of the two. The sum is conserved, so all values converge to the global mean.
 * shared/pairwise/hooks.ts carries out the exchange with messages.
 */
export const pairwiseAveraging = defineProtocol<typeof params, PairwiseAveragingState>({
  id: 'pairwise-averaging',
  label: 'Pairwise averaging',
  summary:
    'Random pairs of neighbours replace their values with their average, converging to the global mean.',
  words: 'randomized gossip, gossip averaging, aggregation, sensors',
  source:
    'Boyd, Ghosh, Prabhakar & Shah, Randomized gossip algorithms, IEEE Trans. Information Theory 52 (2006) 2508.',
  profile: { purpose: 'aggregation', isFalsifiable: true },
  demo: pairwiseAveragingDemo,
  params,
  actions: byzantineActions,
  messages: pairwiseMessages,
  inspect: ({ initial, waitingFor }, _host, _values, agent) =>
    fields({ 'Initial value': initial[agent], 'Waiting for': formatAgent(waitingFor[agent]) }),
  describeMessage: describeExchange,
  timers: pairwiseTimers,
  channels: [{ id: 'value', label: 'Value', read: ({ x }) => x }],
  glyphs: [
    { kind: 'number', label: 'Current value', read: ({ x }, _host, _values, agent) => x[agent] },
    exchangeGlyph,
  ],
  scenes: (state) => [
    { ...exchangesScene(state, (value) => ({ value })), valueRange: [state.low, state.high] },
  ],
  rules: listExchangeRules({ average: AVERAGING_STEP }),
  metrics: [...errorMetrics, ...createPairwiseMetrics(averaging)],
  paceSeconds: (values) => values.periodSeconds,

  ...createPairwiseHooks(averaging),

  scaling: averagingScaling,

  *init(host, values) {
    const x = yield* createInitialValues(host, values);
    return { ...createPairwiseState(host, x, averaging), truth: computeGroundTruth(x) };
  },

  verdict: (state, host) => averagingVerdict(state.x, state.truth, host),
});
