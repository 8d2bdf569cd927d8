import { integer } from '../../../contract/params.ts';
import type { Context, Transition } from '../shared/algorithm.ts';
import { MAZE, showMaze } from '../shared/demos.ts';
import { rlParams } from '../shared/params.ts';
import {
  createQTable,
  qRow,
  qTableHooks,
  qTableParams,
  type QTableValues,
  tables,
  updateQ,
} from '../shared/qTable.ts';
import { defineRlLearner } from '../shared/rlLearner.ts';
import { GREEDY_RULES } from '../shared/rules.ts';
import { addSample, createMean, meanMetric, type RunningMean } from '../shared/runningMean.ts';
import { agentDiscount } from '../shared/traits.ts';
import { nStepPictures, type ObservedBuffer, observeWindow } from './nStepWindow.ts';
import { createSelections, NO_ACTION, type OnPolicyTable, selectOnPolicy } from './onPolicy.ts';
import { hasExplored } from './selectionLog.ts';

const params = {
  ...qTableParams,
  stepsBack: integer({
    label: 'Return length n',
    help: 'Number of rewards summed before bootstrapping. 1 gives SARSA.',
    unit: 'steps',
    default: 4,
    min: 1,
    max: 100,
    scale: 'log',
  }),
  tables,
  ...rlParams,
};

interface Memory extends OnPolicyTable, ObservedBuffer {
  /** A ring buffer of each agent's last n steps: their indices in `q` and their rewards. */
  qIndices: Int32Array;
  rewards: Float64Array;
  /** The number of steps in each buffer, and the position of the oldest. */
  buffered: Int32Array;
  oldest: Int32Array;
  nStepReturn: RunningMean;
}

/**
 * n-step SARSA. The target of a step is the discounted sum of the next n rewards plus the value of the action
 * taken n steps later, so its update is delayed by n steps or until the episode ends.
 */
export const nStepSarsa = defineRlLearner<typeof params, Memory>({
  id: 'n-step-sarsa',
  label: 'N-step SARSA',
  summary: 'Updates Q-values from n-step returns, so a reward propagates n steps back at once.',
  words: 'multi-step TD, n-step return, bootstrapping',
  source: 'Sutton & Barto 2018, section 7.2.',
  demo: {
    topic: 'values',
    tagline: 'Credit a reward to the last n steps',
    values: { alpha: 0.5 },
    ...showMaze(MAZE, {
      controls: ['learner.stepsBack', 'learner.alpha', 'learner.epsilon'],
      charts: ['environment.steps', 'learner.nStepReturn'],
      pace: 45,
      start: 850,
      duration: 2200,
      window: 100,
      scaling: {
        measure: 'steps-to-route',
        against: 'learner.stepsBack',
        from: 1,
        to: 16,
        steps: 5,
        spacing: 'log',
      },
    }),
  },
  quantityName: 'Q',
  params,
  rules: {
    ...GREEDY_RULES,
    update: {
      when: 'After a step',
      action: 'Update the action taken n steps ago from the rewards since then and the next value.',
    },
    finalUpdate: {
      when: 'The episode ends',
      action: 'Update the remaining actions from the rewards that followed them.',
    },
  },
  metrics: [
    meanMetric({
      id: 'nStepReturn',
      label: 'Mean n-step return',
      unit: '',
      help: 'The target of an update: n discounted rewards plus the value that follows them, averaged over all updates.',
    }),
  ],
  *init(context) {
    const { host, values } = context;
    const bufferSize = host.n * values.stepsBack;
    return {
      ...(yield* createQTable(context)),
      ...createSelections(host.n),
      qIndices: new Int32Array(bufferSize),
      rewards: new Float64Array(bufferSize),
      buffered: new Int32Array(host.n),
      oldest: new Int32Array(host.n),
      nStepReturn: createMean(),
      windows: [],
    };
  },
  beforeStep: qTableHooks.beforeStep,
  selectAction(memory, context, agent, state) {
    // The last update had to choose this action for its target.
    const nextAction = memory.nextAction[agent];
    memory.nextAction[agent] = NO_ACTION;
    if (nextAction !== NO_ACTION) return nextAction;
    // No action is pending, so a new trajectory starts here.
    memory.buffered[agent] = 0;
    return selectOnPolicy(memory, context, agent, state);
  },
  update(memory, context, agent, step) {
    bufferStep(memory, context.values.stepsBack, agent, step);
    const observer = observeWindow(memory, context, agent);
    observer?.buffered();
    if (step.terminal) return flushBuffer(memory, context, agent, 0);
    const nextAction = selectOnPolicy(memory, context, agent, step.next);
    const futureValue = memory.q[qRow(memory, agent, step.next) + nextAction];
    observer?.bootstrapped(step.next, nextAction, futureValue);
    // After a truncation, the shorter returns all bootstrap from the last state.
    if (step.done) return flushBuffer(memory, context, agent, futureValue);
    memory.nextAction[agent] = nextAction;
    if (memory.buffered[agent] < context.values.stepsBack) return 0;
    return updateOldest(memory, context, agent, futureValue);
  },
  policy: qTableHooks.policy,
  actionValues: qTableHooks.actionValues,
  ...nStepPictures,
  hasExplored,
  reset(memory, context, agent) {
    qTableHooks.reset(memory, context, agent);
    memory.nextAction[agent] = NO_ACTION;
    memory.buffered[agent] = 0;
  },
  interrupt(memory, agent) {
    memory.nextAction[agent] = NO_ACTION;
    memory.buffered[agent] = 0;
  },
});

/** Where a step is stored in the agent's ring buffer of `n` entries. Position 0 is the oldest step. */
const bufferIndex = ({ oldest }: Memory, n: number, agent: number, position: number): number =>
  agent * n + ((oldest[agent] + position) % n);

function bufferStep(memory: Memory, n: number, agent: number, { state, action, reward }: Transition): void {
  const index = bufferIndex(memory, n, agent, memory.buffered[agent]);
  memory.qIndices[index] = qRow(memory, agent, state) + action;
  memory.rewards[index] = reward;
  memory.buffered[agent] += 1;
}

/** Updates the oldest buffered step from the buffered rewards and `futureValue`, and removes it. */
function updateOldest(
  memory: Memory,
  context: Context<QTableValues & { stepsBack: number }>,
  agent: number,
  futureValue: number,
): number {
  const { values } = context;
  const discount = agentDiscount(context, agent, values.gamma);
  const n = values.stepsBack;
  const { buffered, oldest, rewards, qIndices } = memory;
  // The return is built from the newest reward backwards: G ← r + γ G.
  let target = futureValue;
  for (let position = buffered[agent] - 1; position >= 0; position--)
    target = rewards[bufferIndex(memory, n, agent, position)] + discount * target;
  const qIndex = qIndices[bufferIndex(memory, n, agent, 0)];
  oldest[agent] = (oldest[agent] + 1) % n;
  buffered[agent] -= 1;
  addSample(memory.nStepReturn, target);
  const before = memory.q[qIndex];
  const after = updateQ(memory, values, qIndex, target, agent);
  observeWindow(memory, context, agent)?.updated(target, before, after);
  return after;
}

/** At the end of an episode, updates all buffered steps. Returns the last updated value. */
function flushBuffer(
  memory: Memory,
  context: Context<QTableValues & { stepsBack: number }>,
  agent: number,
  futureValue: number,
): number {
  let newValue = 0;
  while (memory.buffered[agent] > 0) newValue = updateOldest(memory, context, agent, futureValue);
  return newValue;
}
