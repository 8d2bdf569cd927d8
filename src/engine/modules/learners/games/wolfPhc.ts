import { number, percentage } from '../../../contract/params.ts';
import { filled } from '../../../contract/resumable.ts';
import { maxValue, sampleIndex } from '../shared/actionSelection.ts';
import { discountParam, rlParams } from '../shared/params.ts';
import { defineRlLearner } from '../shared/rlLearner.ts';
import { rowIndex } from '../shared/tableLayout.ts';
import { agentDiscount, agentLearningRate } from '../shared/traits.ts';
import { BIASED_PENNIES, showStrategies } from './demos.ts';
import { addSample, createMean, meanMetric, type RunningMean } from '../shared/runningMean.ts';
import { createWolfPictures, type ObservedClimb, observeClimb } from './wolfClimb.ts';

const params = {
  alpha: number({
    label: 'Learning rate',
    help: 'Step size α of the Q-value update.',
    default: 0.1,
    min: 0.001,
    max: 1,
    scale: 'log',
    live: true,
  }),
  gamma: discountParam,
  winning: number({
    label: 'Step when winning',
    help: 'Step size while the policy outperforms the agent’s average policy.',
    default: 0.0025,
    min: 0,
    max: 1,
    step: 0.0001,
    scale: 'log',
    live: true,
  }),
  losing: number({
    label: 'Step when losing',
    help: 'Step size while the policy does no better than the average policy. It should exceed the winning step.',
    default: 0.01,
    min: 0,
    max: 1,
    step: 0.0001,
    scale: 'log',
    live: true,
  }),
  epsilon: percentage({
    label: 'Exploration rate',
    help: 'Probability ε of a random action.',
    default: 0.05,
    live: true,
  }),
  ...rlParams,
};

export interface WolfPhcMemory extends ObservedClimb {
  states: number;
  actions: number;
  /** Q, the policy π and the mean of all policies so far, by agent, state and action. */
  q: Float64Array;
  policy: Float64Array;
  average: Float64Array;
  /** Visit counts by agent and state. */
  visits: Float64Array;
  /** Scratch space for one agent's policy. */
  probabilities: Float64Array;
  losingSteps: RunningMean;
}

/**
 * WoLF-PHC (Win or Learn Fast policy hill-climbing). An agent learns Q-values as in Q-learning, and after
 * each step shifts its mixed policy towards the greedy action. It is winning if its policy has a higher
 * expected Q-value than its average policy so far. The shift is small while it wins and large while it loses.
 *
 * All step sizes are constant here, whereas the paper’s experiments decay them.
 */
export const wolfPhc = defineRlLearner<typeof params, WolfPhcMemory>({
  id: 'wolf-phc',
  label: 'WoLF-PHC',
  summary:
    'Win or Learn Fast: policy hill-climbing that adapts slowly when winning and quickly when losing, which damps cycles around an equilibrium.',
  words: 'win or learn fast, policy hill-climbing, mixed strategy, game theory, MARL',
  source: 'Bowling & Veloso, Artificial Intelligence 136, 2002, table 4 (WoLF-PHC).',
  demo: {
    topic: 'games',
    tagline: 'Change strategy slowly when winning, fast when losing',
    values: { alpha: 0.05, winning: 0.0002, losing: 0.0008 },
    ...showStrategies(BIASED_PENNIES, {
      charts: ['environment.exploitability', 'learner.losingSteps'],
      controls: ['learner.winning', 'learner.losing', 'learner.alpha'],
      pace: 1500,
      window: 600,
    }),
  },
  strategy: 'policy',
  quantityName: 'Q',
  params,
  rules: {
    select: { when: 'Choosing', action: 'Draw an action from the policy’s probabilities.' },
    update: {
      when: 'After a step',
      action:
        'Update the Q-value. Move the policy towards the best action: slowly if winning, quickly if losing.',
    },
  },
  metrics: [
    meanMetric({
      id: 'losingSteps',
      label: 'Losing, so learning fast',
      short: 'Learning fast',
      unit: '%',
      help: 'Share of the updates in which an agent did no better than its average policy, and took the larger step.',
    }),
  ],
  *init({ play, host }) {
    const states = play.stateCount();
    const actions = play.actionCount();
    const size = host.n * states * actions;
    return {
      states,
      actions,
      q: new Float64Array(size),
      policy: yield* filled(new Float64Array(size), 1 / actions),
      average: yield* filled(new Float64Array(size), 1 / actions),
      visits: new Float64Array(host.n * states),
      probabilities: new Float64Array(actions),
      losingSteps: createMean(),
      climb: [],
    };
  },
  selectAction(memory, { host, values, exploiting }, agent, state) {
    const chance = host.chance.at(agent);
    // Exploiting turns off ε-exploration only, because the optimal policy may be mixed.
    if (!exploiting[agent] && chance.flip(values.epsilon)) return chance.below(memory.actions);
    const row = rowIndex(memory, agent, state);
    memory.probabilities.set(memory.policy.subarray(row, row + memory.actions));
    return sampleIndex(memory.probabilities, memory.actions, chance);
  },
  update(memory, context, agent, { state, action, reward, next, terminal }) {
    const { values } = context;
    const { q, policy, average, actions } = memory;
    const row = rowIndex(memory, agent, state);
    const futureValue = terminal
      ? 0
      : agentDiscount(context, agent, values.gamma) * maxValue(q, rowIndex(memory, agent, next), actions);
    q[row + action] +=
      agentLearningRate(context, agent, values.alpha) * (reward + futureValue - q[row + action]);
    updateAveragePolicy(memory, agent, state);
    const isWinning = expectedValue(memory, policy, row) > expectedValue(memory, average, row);
    addSample(memory.losingSteps, isWinning ? 0 : 100);
    updatePolicy(memory, row, agentLearningRate(context, agent, isWinning ? values.winning : values.losing));
    observeClimb(memory, context, agent)?.climbed(state, isWinning);
    return q[row + action];
  },
  actionValues(memory, _context, agent, state, into) {
    const row = rowIndex(memory, agent, state);
    into.set(memory.q.subarray(row, row + memory.actions));
  },
  policy(memory, { values, exploiting }, agent, state, into) {
    const row = rowIndex(memory, agent, state);
    const epsilon = exploiting[agent] ? 0 : values.epsilon;
    for (let i = 0; i < memory.actions; i++)
      into[i] = (1 - epsilon) * memory.policy[row + i] + epsilon / memory.actions;
  },
  ...createWolfPictures(expectedValue),
  reset(memory, _context, agent) {
    const width = memory.states * memory.actions;
    memory.q.fill(0, agent * width, (agent + 1) * width);
    for (const table of [memory.policy, memory.average])
      table.fill(1 / memory.actions, agent * width, (agent + 1) * width);
    memory.visits.fill(0, agent * memory.states, (agent + 1) * memory.states);
  },
});

function updateAveragePolicy(memory: WolfPhcMemory, agent: number, state: number): void {
  const { policy, average, visits, actions, states } = memory;
  const row = rowIndex(memory, agent, state);
  const stateIndex = agent * states + state;
  visits[stateIndex] += 1;
  for (let i = 0; i < actions; i++)
    average[row + i] += (policy[row + i] - average[row + i]) / visits[stateIndex];
}

/** Σ π(a) Q(a), in the state whose entries start at `row`. */
function expectedValue({ q, actions }: WolfPhcMemory, policy: Float64Array, row: number): number {
  let sum = 0;
  for (let i = 0; i < actions; i++) sum += policy[row + i] * q[row + i];
  return sum;
}

/** Moves up to delta/(|A| − 1) of probability from every other action to the greedy ones, which share it equally. */
function updatePolicy({ policy, q, actions }: WolfPhcMemory, row: number, delta: number): void {
  if (actions < 2) return;
  const best = maxValue(q, row, actions);
  let ties = 0;
  let moved = 0;
  for (let i = 0; i < actions; i++) {
    if (q[row + i] === best) {
      ties += 1;
      continue;
    }
    const step = Math.min(policy[row + i], delta / (actions - 1));
    policy[row + i] -= step;
    moved += step;
  }
  for (let i = 0; i < actions; i++) if (q[row + i] === best) policy[row + i] += moved / ties;
}
