import { formatNumber } from '../../../contract/format.ts';
import { degree } from '../../../contract/graph.ts';
import type { Host } from '../../../contract/host.ts';
import { number } from '../../../contract/params.ts';
import { defineProtocol } from '../../../contract/protocol.ts';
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
import { opinionDynamicsDemo } from './demos.ts';
import { opinionScaling } from './scaling.ts';

/** Agents agree if their opinions differ by at most this fraction of the initial range. */
const AGREEMENT_TOLERANCE = 1e-6;
/** Opinions have settled if none changed by more than this fraction of that range in the last round. */
const SETTLED_TOLERANCE = 1e-9;

const RULES = listRoundRules(
  'Average them with yours. The lower your susceptibility, the nearer you stay to your initial value.',
);

const params = {
  self: number({
    label: 'Self-weight',
    help: 'Weight an agent gives its own opinion; its neighbours share the rest evenly.',
    default: 0.3,
    min: 0,
    max: 1,
    step: 0.01,
    live: true,
  }),
  openness: number({
    label: 'Susceptibility',
    help: '1 gives the DeGroot model. Lower values pull an agent back to its initial opinion (Friedkin–Johnsen).',
    default: 1,
    min: 0,
    max: 1,
    step: 0.01,
    live: true,
  }),
  ...initialParams,
  ...roundParams,
};

interface OpinionDynamicsState extends RoundState {
  /** The DeGroot consensus value: the degree-weighted mean of the initial opinions. */
  predicted: number;
  /** The susceptibility with which the last round was computed. */
  openness: number;
}

/**
 * DeGroot and Friedkin–Johnsen opinion dynamics. In every round an agent takes a weighted mean of its own and
 * its neighbours' opinions. Its new opinion is initial + λ (mean − initial), where λ is the susceptibility
 * (`openness`). With λ = 1 this is DeGroot's model. The papers allow any influence matrix; here all of an
 * agent's neighbours have equal weight. `state.x` holds the opinions, and `values.stubborn` agents never change theirs.
 */
export const opinionDynamics = defineProtocol<typeof params, OpinionDynamicsState>({
  id: 'opinion-dynamics',
  label: 'Opinion dynamics',
  summary:
    'Each agent repeatedly averages its opinion with its neighbours’ opinions and may stay anchored to its initial one.',
  words: 'DeGroot, Friedkin-Johnsen, social influence, polarization, polarisation, politics',
  source:
    'DeGroot, J. Am. Statist. Assoc. 69 (1974) 118; Friedkin & Johnsen, J. Math. Sociology 15 (1990) 193.',
  profile: { purpose: 'opinions', hasTimers: false, isFalsifiable: true },
  demo: opinionDynamicsDemo,
  params,
  actions: byzantineActions,
  scaling: opinionScaling,
  messages: [{ id: 'opinion', label: 'Opinion sent', glyph: 'payload' }],
  channels: [
    { id: 'value', label: 'Opinion', read: ({ x }) => x },
    {
      id: 'shift',
      label: 'Shift from initial opinion',
      read: ({ x, initial }) => x.map((value, agent) => value - initial[agent]),
    },
  ],
  glyphs: [
    valueGlyph('Current opinion'),
    {
      kind: 'caption',
      label: 'Initial opinion',
      read: ({ initial }, _host, _values, agent) => `began at ${formatNumber(initial[agent])}`,
    },
  ],
  scenes: (state, _host, _values, agent) => updateScenes(state, agent, state.openness),
  rules: RULES,
  metrics: [
    {
      id: 'extent',
      label: 'Opinion range',
      unit: '',
      help: 'Difference between the highest and lowest opinion of running agents.',
      primary: true,
      intermittent: true,
      read: (state, host) => summarize(state, host).range,
    },
    {
      id: 'mean',
      label: 'Mean opinion',
      unit: '',
      help: 'Mean over running agents.',
      primary: true,
      intermittent: true,
      read: (state, host) => summarize(state, host).mean,
    },
    {
      id: 'variance',
      label: 'Variance',
      unit: '',
      help: 'Variance of the opinions of running agents, a measure of polarization.',
      intermittent: true,
      read: (state, host) => summarize(state, host).variance,
    },
    ...roundMetrics,
  ],

  warnings({ graph, n }, values) {
    if (values.stubborn <= n && values.stubborn > 1)
      return ['Several stubborn agents with different opinions keep the others from agreeing.'];
    if (values.self === 0 && graph.n === 2)
      return ['Two agents with a self-weight of 0 swap opinions forever.'];
    return [];
  },

  ...roundHooks,

  *init(host, values) {
    const x = yield* createInitialValues(host, values);
    return {
      ...createRoundState(host, x),
      predicted: degreeWeightedMean(host, x),
      openness: values.openness,
    };
  },

  receive(state, host, values, to, from, _kind, value, payload) {
    const neighbourWeight = (1 - values.self) / degree(host.graph, to);
    receiveValue(state, host, to, from, value, neighbourWeight, payload);
  },

  *round(state, host, values, round) {
    const { initial } = state;
    state.openness = values.openness;
    yield* advanceRound(state, host, round, {
      stubborn: values.stubborn,
      description: RULES.update,
      nextValue: (agent, mean) => initial[agent] + values.openness * (mean - initial[agent]),
    });
  },

  inspect: ({ initial }, _host, _values, agent) => [{ label: 'Initial opinion', value: initial[agent] }],
  describeMessage: (_kind, value) => [{ label: 'Opinion', value }],

  verdict(state, host, values) {
    const { range, mean } = summarize(state, host);
    if (Number.isNaN(range)) return null;
    // `high` and `low` are the extremes of the initial opinions.
    const scale = state.high - state.low || 1;
    if (range <= AGREEMENT_TOLERANCE * scale) {
      const isDeGroot = values.stubborn === 0 && values.openness === 1;
      const prediction = isDeGroot ? ` DeGroot’s theorem predicts ${formatNumber(state.predicted, 5)}.` : '';
      return { state: 'agreed', text: `All agents agree on ${formatNumber(mean, 5)}.${prediction}` };
    }
    if (state.maxChange > SETTLED_TOLERANCE * scale) return null;
    return {
      state: 'diverged',
      text: `Opinions settled ${formatNumber(range, 5)} apart: no consensus was reached.`,
    };
  },
});

function degreeWeightedMean({ graph }: Host, x: Float64Array): number {
  let sum = 0;
  let totalDegree = 0;
  for (let agent = 0; agent < x.length; agent++) {
    sum += degree(graph, agent) * x[agent];
    totalDegree += degree(graph, agent);
  }
  return totalDegree > 0 ? sum / totalDegree : x[0];
}

/** Statistics of the running agents' opinions. They are NaN if no agent is running. */
function summarize({ x }: RoundState, { alive }: Host): { range: number; mean: number; variance: number } {
  let lowest = Infinity;
  let highest = -Infinity;
  let sum = 0;
  let count = 0;
  for (let agent = 0; agent < x.length; agent++) {
    if (alive[agent] === 0) continue;
    lowest = Math.min(lowest, x[agent]);
    highest = Math.max(highest, x[agent]);
    sum += x[agent];
    count += 1;
  }
  if (count === 0) return { range: Number.NaN, mean: Number.NaN, variance: Number.NaN };
  const mean = sum / count;
  let squares = 0;
  for (let agent = 0; agent < x.length; agent++)
    if (alive[agent]) squares += (x[agent] - mean) * (x[agent] - mean);
  return { range: highest - lowest, mean, variance: squares / count };
}
