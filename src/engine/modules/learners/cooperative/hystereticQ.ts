import { number, type ValuesOf } from '../../../contract/params.ts';
import { showCoordination } from '../games/demos.ts';
import type { Context } from '../shared/algorithm.ts';
import { addSample, createMean, meanMetric, type RunningMean } from '../shared/runningMean.ts';
import { maxValue } from '../shared/actionSelection.ts';
import { rlParams, sharingParam } from '../shared/params.ts';
import { createQTable, learningRateAt, qRow, qTableHooks, qTableParams, tables } from '../shared/qTable.ts';
import { defineRlLearner } from '../shared/rlLearner.ts';
import { GREEDY_RULES } from '../shared/rules.ts';
import { agentDiscount, agentLearningRate } from '../shared/traits.ts';
import { hystereticPictures, observeValues } from './hystereticQScenes.ts';
import type { TracedTable } from './valueTrace.ts';

const params = {
  ...qTableParams,
  beta: number({
    label: 'Downward learning rate β',
    help: 'Learning rate for negative TD errors. Setting it below α tolerates teammates’ exploration. It decays in proportion to α.',
    default: 0.01,
    min: 0,
    max: 1,
    step: 0.001,
    live: true,
  }),
  tables,
  ...rlParams,
  shares: sharingParam('experience'),
};

interface Memory extends TracedTable {
  optimism: RunningMean;
}

/**
 * Hysteretic Q-learning. Positive TD errors use the learning rate α and negative ones a smaller rate β,
 * because a low reward may only mean that a teammate was exploring.
 */
export const hystereticQ = defineRlLearner<typeof params, Memory>({
  ...qTableHooks,
  id: 'hysteretic-q',
  label: 'Hysteretic Q-learning',
  summary:
    'Q-learning that raises values faster than it lowers them, so teammates’ exploration does not hide the best joint action.',
  words: 'optimistic learner, cooperative MARL, coordination',
  source: 'Matignon, Laurent & Le Fort-Piat, IROS 2007, equation 6.',
  demo: {
    topic: 'cooperation',
    tagline: 'Learn fast from good outcomes and slowly from bad ones',
    values: { alpha: 0.4, epsilon: 1, decay: 0.99, least: 0.1, beta: 0.01 },
    ...showCoordination('climbing', {
      charts: ['environment.optimal', 'learner.optimism'],
      controls: ['learner.beta', 'learner.alpha', 'learner.decay'],
      pace: 30,
    }),
  },
  params,
  rules: {
    ...GREEDY_RULES,
    update: {
      when: 'After a step',
      action: 'Raise the value quickly after a good outcome, and lower it slowly after a bad one.',
    },
  },
  metrics: [
    meanMetric({
      id: 'optimism',
      label: 'Optimism',
      unit: '',
      help: 'How far a value lay above the outcome that followed, on average. Plain Q-learning brings this to 0.',
    }),
  ],
  *init(context) {
    return { ...(yield* createQTable(context)), trace: [], optimism: createMean() };
  },
  update(table, context, agent, { state, action, reward, next, terminal }) {
    const { values } = context;
    const index = qRow(table, agent, state) + action;
    const nextValue = terminal ? 0 : maxValue(table.q, qRow(table, agent, next), table.actions);
    const target = reward + agentDiscount(context, agent, values.gamma) * nextValue;
    const before = table.q[index];
    const tdError = target - before;
    const learningRate =
      tdError >= 0 ? learningRateAt(table, values, index, agent) : downwardRate(table, context, index, agent);
    table.q[index] += learningRate * tdError;
    addSample(table.optimism, -tdError);
    observeValues(table, context, agent)?.updated(index, target, before);
    return table.q[index];
  },
  ...hystereticPictures,
});

/** β follows the schedule of α. Otherwise α would fall below it, and the optimist would turn into a pessimist. */
function downwardRate(
  table: Memory,
  context: Context<ValuesOf<typeof params>>,
  index: number,
  agent: number,
): number {
  const { values } = context;
  if (values.stepSize === 'constant') return agentLearningRate(context, agent, values.beta);
  return Math.min(1, (learningRateAt(table, values, index, agent) * values.beta) / values.alpha);
}
