import { integer, number } from '../../../contract/params.ts';
import { log } from '../../../math/index.ts';
import {
  argmaxRandomTies,
  epsilonGreedyProbabilities,
  maxValue,
  sampleIndex,
  softmax,
} from '../shared/actionSelection.ts';
import type { Context } from '../shared/algorithm.ts';
import { showMaze, STEP_COST_MAZE } from '../shared/demos.ts';
import { negate } from '../shared/lies.ts';
import { rlParams, shareEvery, sharingParam } from '../shared/params.ts';
import { createQTable, qRow, qTableHooks, qTableParams, updateQ } from '../shared/qTable.ts';
import { defineRlLearner } from '../shared/rlLearner.ts';
import { addSample, createMean, meanMetric, type RunningMean } from '../shared/runningMean.ts';
import { agentDiscount, agentLearningRate } from '../shared/traits.ts';
import { createDistillationPictures, type ObservedLessons, observeLesson } from './distillationScenes.ts';

/** A teacher sends its policy for at most this many recently visited states. */
const MAX_SHARED_STATES = 64;
/** One teacher and one student. */
const DEMO_AGENTS = 2;

const params = {
  ...qTableParams,
  students: integer({
    label: 'Students',
    help: 'Number of agents, counted from the last, that learn only from teachers. Agent 0 is always a teacher.',
    default: 1,
    min: 0,
    max: 10_000,
    countsAgents: 'allButOne',
  }),
  sharpness: number({
    label: 'Teacher temperature',
    help: 'Softmax temperature applied to a teacher’s Q-values. Low values emphasize the best action (Rusu et al. use 0.01).',
    default: 0.1,
    min: 0.001,
    max: 100,
    scale: 'log',
    live: true,
  }),
  studentStep: number({
    label: 'Student learning rate',
    help: 'Step size on the Kullback–Leibler loss.',
    default: 0.5,
    min: 0.001,
    max: 2,
    scale: 'log',
    live: true,
  }),
  ...rlParams,
  shares: { ...sharingParam('policy'), default: 'policy' },
  shareEvery,
};

/** The table holds Q-values for teachers and softmax preferences for students. */
export interface DistillationMemory extends ObservedLessons {
  /** Distinct states that each agent has visited since it last shared, most recent last. */
  visited: number[][];
  /** KL divergence at each agent’s latest update, in nats; NaN before the first. */
  loss: Float64Array;
  divergence: RunningMean;
}

const isStudent = ({ host, values }: Context<{ students: number }>, agent: number): boolean =>
  agent >= host.n - values.students && agent > 0;

/** Moves a state to the end of a list of recent states, and drops the oldest if the list is too long. */
function recordVisit(visited: number[], state: number): void {
  const position = visited.indexOf(state);
  if (position >= 0) visited.splice(position, 1);
  visited.push(state);
  if (visited.length > MAX_SHARED_STATES) visited.shift();
}

/** Σ p ln(p/q) in nats (Rusu et al. 2016, equation 3). */
function klDivergence(p: ArrayLike<number>, q: ArrayLike<number>): number {
  let sum = 0;
  for (let i = 0; i < p.length; i++) if (p[i] > 0) sum += p[i] * log(p[i] / q[i]);
  return sum;
}

/**
 * One gradient step on KL(target ‖ softmax θ), where θ is the state's `row` of `preference`. The gradient is
 * softmax θ − target. Returns the KL divergence before the step. `probabilities` is scratch space.
 */
export function distill(
  preference: Float64Array,
  row: number,
  target: ArrayLike<number>,
  learningRate: number,
  probabilities: Float64Array,
): number {
  softmax(preference, row, target.length, 1, probabilities);
  const loss = klDivergence(target, probabilities);
  for (let i = 0; i < target.length; i++)
    preference[row + i] += learningRate * (target[i] - probabilities[i]);
  return loss;
}

/**
 * Policy distillation. Teachers use Q-learning and periodically share a softmax of their Q-values for
 * recently visited states. Students never see rewards: they take gradient steps on the KL divergence from
 * that policy to their own.
 *
 * The paper distils deep networks. Here both sides are tables, and the teachers are still learning.
 */
export const policyDistillation = defineRlLearner<typeof params, DistillationMemory>({
  ...qTableHooks,
  id: 'policy-distillation',
  label: 'Policy distillation',
  summary:
    'Teachers learn from rewards and share their action probabilities. Students learn to imitate them.',
  words: 'knowledge distillation, teacher, student, imitation, transfer learning',
  source: 'Rusu et al., Policy distillation, ICLR 2016, equation 3, with tables; teachers are Q-learners.',
  demo: {
    topic: 'cooperation',
    tagline: 'Students copy the policies that teachers learn',
    values: { alpha: 0.5 },
    ...showMaze(
      STEP_COST_MAZE,
      {
        controls: ['learner.studentStep', 'learner.sharpness', 'learner.shareEvery'],
        scaling: {
          measure: 'steps-to-route',
          against: 'learner.shareEvery',
          from: 5,
          to: 320,
          steps: 4,
          spacing: 'log',
          seeds: 4,
        },
        charts: ['learner.divergence', 'environment.steps'],
        pace: 55,
        start: 1000,
        duration: 3100,
        window: 200,
      },
      DEMO_AGENTS,
    ),
    // With those of the protocol, the rules would crowd out a chart.
    opensRules: false,
  },
  quantityName: 'Q',
  params,
  rules: {
    select: {
      when: 'Choosing',
      action: 'A teacher acts on its Q-values, and a student on the policy that it has copied.',
    },
    update: { when: 'After a step', action: 'A teacher updates its Q-values. A student ignores the reward.' },
  },
  metrics: [
    meanMetric({
      id: 'divergence',
      label: 'KL divergence',
      unit: 'nats',
      help: 'Kullback–Leibler divergence Σ p ln(p/q) of a student’s probabilities q from a teacher’s p, averaged over all states taught.',
      better: 'less',
    }),
  ],
  *init(context) {
    const table = yield* createQTable(context);
    const { n } = context.host;
    return {
      ...table,
      visited: Array.from({ length: n }, () => []),
      loss: new Float64Array(n).fill(Number.NaN),
      divergence: createMean(),
      lesson: null,
    };
  },
  selectAction(memory, context, agent, state) {
    if (!isStudent(context, agent)) return qTableHooks.selectAction(memory, context, agent, state);
    const row = qRow(memory, agent, state);
    if (context.exploiting[agent])
      return argmaxRandomTies(memory.q, row, memory.actions, context.host.chance.at(agent));
    softmax(memory.q, row, memory.actions, 1, memory.probabilities);
    return sampleIndex(memory.probabilities, memory.actions, context.host.chance.at(agent));
  },
  update(memory, context, agent, { state, action, reward, next, terminal }) {
    if (isStudent(context, agent)) return 0;
    recordVisit(memory.visited[agent], state);
    const discount = agentDiscount(context, agent, context.values.gamma);
    const futureValue = terminal
      ? 0
      : discount * maxValue(memory.q, qRow(memory, agent, next), memory.actions);
    return updateQ(memory, context.values, qRow(memory, agent, state) + action, reward + futureValue, agent);
  },
  /** Sends each state followed by its action probabilities. A lying teacher negates its values. */
  encodePolicy(memory, context, agent, isLying) {
    if (isStudent(context, agent)) return [];
    const message: number[] = [];
    const { sharpness: temperature } = context.values;
    const reportedValues = new Float64Array(memory.actions);
    const probabilities = new Float64Array(memory.actions);
    for (const state of memory.visited[agent]) {
      const row = qRow(memory, agent, state);
      const actionValues = Array.from(memory.q.subarray(row, row + memory.actions));
      reportedValues.set(isLying ? actionValues.map(negate) : actionValues);
      softmax(reportedValues, 0, memory.actions, temperature, probabilities);
      message.push(state, ...probabilities);
    }
    memory.visited[agent] = [];
    return message;
  },
  applyPolicy(memory, context, agent, message) {
    if (!isStudent(context, agent)) return 0;
    const learningRate = agentLearningRate(context, agent, context.values.studentStep);
    // The caller checks that this has not grown without bound.
    let largestValue = 0;
    const observer = observeLesson(memory, context, agent);
    // The message repeats a state and its action probabilities, as `encodePolicy` wrote them.
    for (let index = 0; index < message.length; index += memory.actions + 1) {
      const state = message[index];
      const row = qRow(memory, agent, state);
      const target = message.slice(index + 1, index + 1 + memory.actions);
      const loss = distill(memory.q, row, target, learningRate, memory.probabilities);
      memory.loss[agent] = loss;
      addSample(memory.divergence, loss);
      observer?.taught(state, target, loss);
      largestValue = Math.max(largestValue, loss, ...memory.q.subarray(row, row + memory.actions));
    }
    return largestValue;
  },
  policy(memory, context, agent, state, into) {
    const row = qRow(memory, agent, state);
    if (isStudent(context, agent) && context.exploiting[agent])
      epsilonGreedyProbabilities(memory.q, row, memory.actions, 0, into);
    else if (isStudent(context, agent)) softmax(memory.q, row, memory.actions, 1, into);
    else qTableHooks.policy(memory, context, agent, state, into);
  },
  ...createDistillationPictures(isStudent),
  agentName: (context, agent) => `${isStudent(context, agent) ? 'Student' : 'Teacher'} ${agent}`,
  reset(memory, context, agent) {
    qTableHooks.reset(memory, context, agent);
    memory.visited[agent] = [];
    memory.loss[agent] = Number.NaN;
  },
});
