/**
 * Questions about agents that differ. In the scenarios, `budget` is in thousands of tokens, `notes` compacts the context,
 * `kinds` counts the skill types, and `giving` is how the orchestrator assigns steps.
 * ../question.ts documents a question's fields. Links hold the ids, so they stay when a label changes.
 */
import { plainScenario } from '../../../engine/contract/demo.ts';
import { MAJORITY_VOTE, REPUTATION_VOTE } from '../../examples/teamSettings.ts';
import { numberOptions, percentOptions, sizeAxis } from '../common.ts';
import {
  communicationTokens,
  correctSteps,
  howMany,
  outOfTokens,
  singleAgents,
  tokensPerTask,
} from '../howMany.ts';
import type { Question } from '../question.ts';

/** `limit` tasks, one after another, each of 12 parallel subtasks. */
const parallelTasks = (limit: number) => ({ id: 'tasks', arrivals: 'one', limit, shape: 'apart', steps: 12 });

const colleagues: Question = {
  id: 'colleagues',
  title: 'Copies of one model, or different models?',
  subtitle: 'Majority vs. reputation-weighted voting in homogeneous and heterogeneous LLM ensembles',
  keywords: 'diversity, heterogeneity, mixture of agents, trust, reputation',
  description: 'The agents model LLMs. All do the same 12 steps without tests and vote on each result.',
  notes:
    'Different models differ in skill by subject, and their errors coincide less often: 72% against 79% for copies (arXiv:2506.07962). Weighted voting needs feedback on who was right. Recorded mixed trios beat their average member by 2 to 8 points, but trailed their best by 1 to 6 at equal tokens.',
  // The spreads match measured success correlations: 0.47 between runs of one model (arXiv:2406.12045)
  // and 0.415 between models (arXiv:2506.07962).
  scenario: {
    ...howMany.scenario,
    environment: { ...howMany.scenario.environment, limit: 100, deadlineSeconds: 0, spread: 0.5 },
    population: { id: 'spread', mean: 0.6, deviation: 0.1, kinds: 12, speedSigma: 0, memory: 24 },
    architecture: { id: 'independent', budget: 19, budgetFor: 'each', tests: false },
  },
  axis: sizeAxis('Agents', [1, 3, 5, 7, 9]),
  designs: [
    {
      id: 'copies',
      label: 'One model',
      patch: { 'population.models': 1, 'architecture.sameError': 0.79, 'architecture.voting': MAJORITY_VOTE },
    },
    {
      id: 'colleagues',
      label: 'Mixed models',
      // With 0 `models`, every agent is a different one.
      patch: { 'population.models': 0, 'architecture.sameError': 0.72, 'architecture.voting': MAJORITY_VOTE },
    },
    {
      id: 'known',
      label: 'Weighted mixed models',
      patch: {
        'population.models': 0,
        'architecture.sameError': 0.72,
        'architecture.voting': REPUTATION_VOTE,
      },
    },
  ],
  parameters: [
    {
      id: 'differ',
      path: 'population.deviation',
      label: 'Skill spread between models',
      options: numberOptions([0, 0.1, 0.2]),
    },
  ],
  metric: correctSteps,
  details: [tokensPerTask],
  guess: { kind: 'design', at: 9, prompt: 'Which simulated ensemble of 9 gets the most steps right?' },
  run: { view: 'environment', panel: 'Votes', pace: 4, start: 900 },
  seeds: 30,
};

const experts: Question = {
  id: 'experts',
  title: 'Specialists or generalists?',
  subtitle: 'Skill-based vs. first-available routing in a Centralized LLM team',
  keywords: 'experts, heterogeneity, roles, division of labour, specialization',
  description:
    'The agents model LLMs. Specialists and generalists have the same total skill, but a specialist has most of it in one skill type, shown as a letter.',
  notes:
    'Specialists help only if steps are routed by skill and the team covers every skill type. Generalists are identical, so routing does not affect them. The single agents are generalists; with the full budget, one votes over 3 passes.',
  scenario: {
    ...plainScenario,
    agents: 9,
    network: { id: 'constant', meanSeconds: 0.0001 },
    environment: { ...parallelTasks(50), difficulty: 0.34 },
    population: { id: 'specialists', kinds: 4 },
    architecture: { id: 'centralized', budget: 30, notes: true },
  },
  axis: sizeAxis('Agents', [3, 5, 7, 9, 13, 17]),
  designs: [
    {
      id: 'generalists',
      label: 'Generalists',
      patch: { 'population.generalists': 1, 'architecture.giving': 'turn' },
    },
    {
      id: 'matched',
      label: 'Routed specialists',
      patch: { 'population.generalists': 0, 'architecture.giving': 'skill' },
    },
    {
      id: 'turn',
      label: 'Unrouted specialists',
      patch: { 'population.generalists': 0, 'architecture.giving': 'turn' },
    },
  ],
  baselines: singleAgents({ 'population.generalists': 1 }, 3),
  parameters: [
    { id: 'kinds', path: 'population.kinds', label: 'Skill types', options: numberOptions([8, 4, 2]) },
    {
      id: 'hard',
      path: 'environment.difficulty',
      label: 'Task difficulty',
      options: [
        { value: 0.1, label: 'Easy' },
        { value: 0.34, label: 'Medium' },
        { value: 0.6, label: 'Hard' },
      ],
    },
  ],
  metric: correctSteps,
  details: [tokensPerTask, outOfTokens],
  guess: {
    kind: 'value',
    design: 'matched',
    known: 'generalists',
    at: 9,
    prompt: 'What share of steps do 9 specialists get right if steps are routed by skill?',
  },
  run: { pace: 2.5 },
  seeds: 20,
};

const assign: Question = {
  id: 'assign',
  title: 'Who should get the work?',
  subtitle: 'First-available vs. contract net vs. reputation-based assignment in an LLM team',
  keywords: 'task allocation, auction, bids, scheduling, delegation, trust',
  description:
    'The agents model LLMs. They vary in skill, and the orchestrator does not know who is good at what. Letters are skill types.',
  notes:
    'Contract net asks every agent for a bid, which costs more tokens in a larger team. Reputation is learned over 50 tasks and costs none. The full-budget single agent votes over 3 passes.',
  scenario: {
    ...plainScenario,
    agents: 17,
    network: { id: 'constant', meanSeconds: 0.0001 },
    environment: parallelTasks(50),
    population: { id: 'spread', kinds: 4, deviation: 0.2 },
    architecture: { id: 'centralized', budget: 30, notes: true },
  },
  axis: sizeAxis('Agents', [3, 5, 9, 13, 17, 25]),
  designs: [
    { id: 'free', label: 'First available', patch: { 'architecture.giving': 'turn' } },
    { id: 'bids', label: 'Contract net', patch: { 'architecture.giving': 'bids' } },
    { id: 'proved', label: 'Reputation', patch: { 'architecture.giving': 'learned' } },
  ],
  baselines: singleAgents({}, 3),
  parameters: [
    {
      id: 'unlike',
      path: 'population.deviation',
      label: 'Skill spread',
      options: numberOptions([0, 0.1, 0.2, 0.3]),
    },
  ],
  metric: correctSteps,
  details: [communicationTokens, outOfTokens],
  guess: {
    kind: 'design',
    at: 17,
    prompt: 'Which design gets the most steps right with 17 agents in the model?',
  },
  run: { pace: 2.5 },
  seeds: 40,
};

const pay: Question = {
  id: 'pay',
  title: 'Which reward gets the best work from selfish agents?',
  subtitle: 'Piece rate vs. equal team share vs. difference rewards',
  keywords:
    'incentives, free riding, credit assignment, marginal contribution, mechanism design, different objectives',
  description: 'The agents model LLMs. Effort is costly, and selfish agents learn how much of it pays.',
  notes:
    'A piece rate pays for every step, right or wrong. An equal share also pays free riders. A difference reward is the agent’s marginal contribution. The cost of effort, 15% of the reward for a correct step, is assumed and not measured. Single agents always work at full effort, so they are shown but not ranked; with the full budget, one votes over 3 passes.',
  scenario: {
    ...plainScenario,
    agents: 6,
    network: { id: 'constant', meanSeconds: 0.0001 },
    environment: parallelTasks(200),
    population: { id: 'alike', selfish: 1 },
    architecture: { id: 'decentralized', notes: true },
  },
  axis: sizeAxis('Agents', [2, 4, 6, 8, 12]),
  designs: [
    { id: 'piece', label: 'Piece rate', patch: { 'architecture.incentive': 'wage' } },
    { id: 'share', label: 'Equal share', patch: { 'architecture.incentive': 'team' } },
    { id: 'adds', label: 'Difference rewards', patch: { 'architecture.incentive': 'difference' } },
  ],
  baselines: singleAgents({ 'population.selfish': 0 }, 3).map((design) => ({ ...design, unranked: true })),
  parameters: [
    {
      id: 'selfish',
      path: 'population.selfish',
      label: 'Selfish agents',
      options: percentOptions([0, 0.25, 0.5, 1]),
    },
  ],
  metric: correctSteps,
  details: [{ id: 'architecture.effort', label: 'Effort', unit: '%' }],
  guess: { kind: 'design', at: 6, prompt: 'Which reward gets the most steps right with 6 agents?' },
  run: { pace: 8, start: 450, seconds: 600, chart: 'architecture.effort' },
  seeds: 20,
};

export const heterogeneityQuestions: readonly Question[] = [colleagues, experts, assign, pay];
