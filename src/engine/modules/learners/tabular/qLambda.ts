import { number } from '../../../contract/params.ts';
import { meanOverSurvivors } from '../../../contract/survivors.ts';
import { maxValue } from '../shared/actionSelection.ts';
import { showMaze, STEP_COST_MAZE } from '../shared/demos.ts';
import { usesVisitCounts } from '../shared/learningRate.ts';
import { rlParams } from '../shared/params.ts';
import {
  createQTable,
  learningRateAt,
  qTableHooks,
  qTableParams,
  peekLearningRate,
  type QTableValues,
} from '../shared/qTable.ts';
import { defineRlLearner } from '../shared/rlLearner.ts';
import { GREEDY_RULES } from '../shared/rules.ts';
import { clearAgentRows, rowIndex } from '../shared/tableLayout.ts';
import { agentDiscount } from '../shared/traits.ts';
import { type ObservedTraces, observeTrace, qLambdaPictures } from './traceUpdate.ts';

const params = {
  ...qTableParams,
  lambda: number({
    label: 'Trace decay λ',
    help: 'Eligibility traces decay by γλ per step.',
    words: 'lambda',
    default: 0.9,
    min: 0,
    max: 1,
    step: 0.01,
    live: true,
  }),
  ...rlParams,
};

/** Smaller traces are set to 0, which keeps the list of active traces short. */
const MIN_TRACE = 1e-4;

interface Memory extends ObservedTraces {
  /** Eligibility traces, laid out like `q`. */
  traces: Float64Array;
  /** The indices of each agent's non-zero traces. */
  activeTraces: number[][];
}

/**
 * Watkins's Q(λ) with replacing traces. Each TD error updates all recently visited state–action pairs in
 * proportion to their eligibility, which decays by γλ per step.
 */
export const qLambda = defineRlLearner<typeof params, Memory>({
  id: 'q-lambda',
  label: 'Watkins’s Q(λ)',
  summary:
    'Q-learning with eligibility traces, which pass updates back along the trajectory and are cut by exploratory actions.',
  words: 'Q-lambda, TD(λ), TD lambda, eligibility traces',
  source: 'Watkins 1989; Sutton & Barto 2018, section 12.10 (replacing traces).',
  demo: {
    topic: 'values',
    tagline: 'Credit a reward to a fading trace of earlier steps',
    values: { alpha: 0.5 },
    ...showMaze(STEP_COST_MAZE, {
      controls: ['learner.lambda', 'learner.alpha', 'learner.epsilon'],
      charts: ['environment.steps', 'learner.traceLength'],
      pace: 20,
      start: 350,
      duration: 1000,
      scaling: {
        measure: 'steps-to-route',
        against: 'learner.lambda',
        from: 0,
        to: 0.9,
        steps: 4,
        spacing: 'linear',
      },
    }),
  },
  quantityName: 'Q',
  params,
  rules: {
    ...GREEDY_RULES,
    explore: { when: 'Exploring', action: 'Try an action that looks worse, and cut the trace.' },
    update: {
      when: 'After a step',
      action: 'Apply the TD error to all recent actions, most strongly to the latest.',
    },
  },
  metrics: [
    {
      id: 'traceLength',
      label: 'Actions in the trace',
      unit: '',
      help: 'State–action pairs with an eligibility trace, averaged over agents. Exploring or ending an episode clears them.',
      intermittent: true,
      read: ({ activeTraces }, { host }) => meanOverSurvivors(host, (agent) => activeTraces[agent].length),
    },
  ],
  *init(context) {
    const table = yield* createQTable(context);
    return {
      ...table,
      traces: new Float64Array(table.q.length),
      activeTraces: Array.from({ length: context.host.n }, () => []),
      latest: [],
    };
  },
  beforeStep: qTableHooks.beforeStep,
  selectAction: qTableHooks.selectAction,
  update(memory, context, agent, { state, action, reward, next, terminal, done }) {
    const { values } = context;
    const discount = agentDiscount(context, agent, values.gamma);
    const row = rowIndex(memory, agent, state);
    const index = row + action;
    // A non-greedy action cuts the traces, because what follows it is not a return of the greedy policy.
    const isCut = memory.q[index] < maxValue(memory.q, row, memory.actions);
    if (isCut) clearTraces(memory, agent);
    const futureValue = terminal
      ? 0
      : discount * maxValue(memory.q, rowIndex(memory, agent, next), memory.actions);
    const tdError = reward + futureValue - memory.q[index];
    if (memory.traces[index] === 0) memory.activeTraces[agent].push(index);
    memory.traces[index] = 1;
    const learningRate = learningRateAt(memory, values, index, agent);
    observeTrace(memory, context, agent)?.applying(tdError, learningRate, isCut ? state : -1, done);
    updateAlongTraces(memory, values, agent, tdError, discount * values.lambda);
    if (done) clearTraces(memory, agent);
    return memory.q[index];
  },
  policy: qTableHooks.policy,
  actionValues: qTableHooks.actionValues,
  ...qLambdaPictures,
  reset(memory, context, agent) {
    qTableHooks.reset(memory, context, agent);
    clearAgentRows(agent, memory.states * memory.actions, memory.traces);
    memory.activeTraces[agent] = [];
  },
  interrupt: clearTraces,
});

/** Adds α × TD error × trace to every value, each with its own α, and then multiplies the traces by `decay`. */
function updateAlongTraces(
  memory: Memory,
  values: QTableValues,
  agent: number,
  tdError: number,
  decay: number,
): void {
  const { q, traces, activeTraces, learningRates } = memory;
  const hasOwnRates = usesVisitCounts(values);
  const kept: number[] = [];
  for (const entry of activeTraces[agent]) {
    const rate = hasOwnRates ? peekLearningRate(memory, values, entry, agent) : learningRates[agent];
    q[entry] += rate * tdError * traces[entry];
    traces[entry] *= decay;
    if (traces[entry] >= MIN_TRACE) kept.push(entry);
    else traces[entry] = 0;
  }
  activeTraces[agent] = kept;
}

function clearTraces({ traces, activeTraces }: Memory, agent: number): void {
  for (const entry of activeTraces[agent]) traces[entry] = 0;
  activeTraces[agent] = [];
}
