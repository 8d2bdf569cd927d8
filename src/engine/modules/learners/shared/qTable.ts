/** The table of action values that tabular learners share: its parameters, its update and default hooks. */
import { choice, number, type ValuesOf } from '../../../contract/params.ts';
import { filled, type Resumable } from '../../../contract/resumable.ts';
import type { Context } from './algorithm.ts';
import {
  actionProbabilities,
  agentExploration,
  explorationParams,
  sampleAction,
  scheduledExploration,
} from './exploration.ts';
import {
  learningRateParams,
  updateLearningRates,
  usesVisitCounts,
  visitLearningRate,
} from './learningRate.ts';
import { discountParam } from './params.ts';
import { rowIndex } from './tableLayout.ts';

/** Parameters of every learner with a Q-table. */
export const qTableParams = {
  alpha: number({
    label: 'Learning rate α',
    help: 'Fraction of the TD error applied in each update.',
    words: 'alpha, step size',
    default: 0.1,
    min: 0.001,
    max: 1,
    scale: 'log',
    live: true,
  }),
  ...learningRateParams,
  gamma: discountParam,
  firstValue: number({
    label: 'Initial Q-value',
    help: 'Value of every action before it is tried. High values encourage exploration.',
    words: 'optimistic initialization',
    default: 0,
    min: -1000,
    max: 1000,
  }),
  ...explorationParams,
};

/** The parameter of learners whose agents can share one table. */
export const tables = choice({
  label: 'Q-table',
  help: 'Whether each agent has its own table or all use the same one.',
  words: 'parameter sharing',
  default: 'own',
  options: [
    { value: 'own', label: 'One per agent' },
    {
      value: 'common',
      label: 'Shared',
      help: 'Parameter sharing, as in centralized training. No messages are sent (Tan 1993).',
    },
  ],
});

export type QTableValues = ValuesOf<typeof qTableParams>;

/** The action values of all agents. `q` and `visits` are laid out as agents × states × actions. */
export interface QTable {
  states: number;
  actions: number;
  /** Parameter sharing: all agents use the table of agent 0. */
  isShared: boolean;
  q: Float64Array;
  /** Empty unless the learning rate depends on visit counts. */
  visits: Float64Array;
  /** ε or the temperature in this step. */
  explorationRate: number;
  /** Each agent's learning rate in this step, before any scaling by visit counts. */
  learningRates: Float64Array;
  /** Scratch space for action probabilities. */
  probabilities: Float64Array;
}

export function* createQTable(context: Context<QTableValues & { tables?: string }>): Resumable<QTable> {
  const { play, host, values, time } = context;
  const states = play.stateCount();
  const actions = play.actionCount();
  const isShared = values.tables === 'common';
  const q = yield* filled(new Float64Array((isShared ? 1 : host.n) * states * actions), values.firstValue);
  const visits = new Float64Array(usesVisitCounts(values) ? q.length : 0);
  const learningRates = new Float64Array(host.n);
  updateLearningRates(learningRates, context);
  return {
    states,
    actions,
    isShared,
    q,
    visits,
    learningRates,
    explorationRate: scheduledExploration(values, time),
    probabilities: new Float64Array(actions),
  };
}

/** The index in `q` of the agent's first action value in a state. */
export const qRow = (table: QTable, agent: number, state: number): number =>
  rowIndex(table, table.isShared ? 0 : agent, state);

/** Q ← Q + α (target − Q), with the agent's learning rate α. Returns the new value. */
export function updateQ(
  table: QTable,
  values: QTableValues,
  index: number,
  target: number,
  agent: number,
): number {
  table.q[index] += learningRateAt(table, values, index, agent) * (target - table.q[index]);
  return table.q[index];
}

/** The agent's learning rate for one entry. Counts the visit in `counter` if the rate depends on visit counts. */
export function learningRateAt(
  table: QTable,
  values: QTableValues,
  index: number,
  agent: number,
  counter: Pick<QTable, 'visits'> = table,
): number {
  const rate = table.learningRates[agent];
  if (!usesVisitCounts(values)) return rate;
  // The schedule was selected during the run, so counting starts now.
  if (counter.visits.length === 0) counter.visits = new Float64Array(table.q.length);
  counter.visits[index] += 1;
  return Math.min(1, rate * visitLearningRate(values, counter.visits[index]));
}

/** The same rate, without counting a visit. */
export function peekLearningRate(table: QTable, values: QTableValues, index: number, agent: number): number {
  const rate = table.learningRates[agent];
  if (!usesVisitCounts(values)) return rate;
  return Math.min(1, rate * visitLearningRate(values, Math.max(1, table.visits[index])));
}

/** Default hooks for algorithms with a Q-table, which then only need to add an update rule. */
export const qTableHooks = {
  quantityName: 'Q',
  beforeStep(table: QTable, context: Context<QTableValues>): void {
    table.explorationRate = scheduledExploration(context.values, context.time);
    updateLearningRates(table.learningRates, context);
  },
  selectAction(table: QTable, context: Context<QTableValues>, agent: number, state: number): number {
    const { host, values } = context;
    return sampleAction(
      values,
      agentExploration(table.explorationRate, context, agent),
      table.q,
      qRow(table, agent, state),
      table.actions,
      host.chance.at(agent),
      table.probabilities,
    );
  },
  /** True at ε = 1, when even the best action is taken by chance. Undefined leaves it to the action values. */
  hasExplored(table: QTable, context: Context<QTableValues>, agent: number): true | undefined {
    const rate = agentExploration(table.explorationRate, context, agent);
    return context.values.exploration === 'epsilon' && rate === 1 ? true : undefined;
  },
  policy(
    table: QTable,
    context: Context<QTableValues>,
    agent: number,
    state: number,
    into: Float64Array,
  ): void {
    const explorationRate = agentExploration(table.explorationRate, context, agent);
    actionProbabilities(
      context.values,
      explorationRate,
      table.q,
      qRow(table, agent, state),
      table.actions,
      into,
    );
  },
  actionValues(table: QTable, _context: unknown, agent: number, state: number, into: Float64Array): void {
    const row = qRow(table, agent, state);
    into.set(table.q.subarray(row, row + table.actions));
  },
  reset(table: QTable, { values }: Context<QTableValues>, agent: number): void {
    // One agent's restart must not erase a shared table.
    if (table.isShared) return;
    const width = table.states * table.actions;
    table.q.fill(values.firstValue, agent * width, (agent + 1) * width);
    if (table.visits.length > 0) table.visits.fill(0, agent * width, (agent + 1) * width);
  },
};
