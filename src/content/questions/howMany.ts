/** The main question about LLM teams, and the parts that other team questions reuse. question.ts documents the fields. */
import type { MetricLabel } from '../../analysis/studies/sweep/sweep.ts';
import { plainScenario } from '../../engine/contract/demo.ts';
import { MAJORITY_VOTE } from '../examples/teamSettings.ts';
import { numberOptions, percentMetric, percentOptions, sizeAxis } from './common.ts';
import type { Design, Parameter, Patch, Question } from './question.ts';

/** The path of how many times a single agent solves the whole task before it votes. */
const PASSES = 'architecture.again';
/** The deadline's key in links. */
const DEADLINE = 'bell';
/** The ids of the two single-agent baselines. */
const FULL_BUDGET = 'alone';
const ONE_TRY = 'stops';

/**
 * Both single-agent baselines: one may spend the team's whole budget, the other stops after one try.
 * Several `passes` with a vote make the first stronger where time and tokens allow.
 */
export function singleAgents(changes: Patch = {}, passes?: number): Design[] {
  const patch = { agents: 1, 'architecture.id': 'single', ...changes };
  return [
    {
      id: FULL_BUDGET,
      label: 'Single agent (retrying)',
      formerLabel: 'Single agent (full budget)',
      patch: { ...patch, 'architecture.tries': 'all', ...(passes && { [PASSES]: passes }) },
    },
    {
      id: ONE_TRY,
      label: 'Single agent (one try)',
      patch: { ...patch, 'architecture.tries': 'once' },
    },
  ];
}

export const teams = {
  decentralized: { label: 'Decentralized', patch: { 'architecture.id': 'decentralized' } },
  centralized: { label: 'Centralized', patch: { 'architecture.id': 'centralized' } },
  voting: {
    label: 'Independent (voting)',
    patch: { 'architecture.id': 'independent', 'architecture.voting': MAJORITY_VOTE },
  },
};

export const decomposability: Parameter = {
  id: 'work',
  path: 'environment.parallelShare',
  label: 'Decomposability',
  options: percentOptions([1, 0.5, 0]),
};

export const correctSteps = percentMetric('environment.stepsRight', 'Steps correct');
export const tokensPerTask: MetricLabel = { id: 'environment.tokens', label: 'Tokens per task', unit: '' };
export const communicationTokens: MetricLabel = {
  id: 'architecture.tokensListening',
  label: 'Tokens for coordination',
  unit: '',
};
export const outOfTokens: MetricLabel = {
  id: 'architecture.endedByTokens',
  label: 'Stopped by budget',
  unit: '%',
};

/** On sequential work a single agent does best in one pass with its full context. */
const onePass: Patch = { 'architecture.notes': false, [PASSES]: 1 };

export const howMany: Question = {
  id: 'how-many',
  title: 'How many agents does it take?',
  subtitle: 'Single agent vs. Independent, Centralized and Decentralized LLM teams',
  keywords:
    'team size, scaling, multi-agent, orchestrator, coordination overhead, token budget, deadline, generative AI, LLM agents',
  description:
    'The agents model LLMs. A task has 12 one-turn steps, and the whole team shares 30,000 tokens. Every design retries failed steps while it can.',
  notes:
    'More agents work in parallel, but each spends tokens on reading the task and on messages. The orchestrator of a Centralized team counts as an agent and does no steps. Independent agents make full-length attempts and concatenate their results. A deadline under 13 turns is too short for any single agent. The full-budget single agent retries failed steps and, without a deadline, votes over 3 passes; the other stops after one try. All agents compact their context, except that on fully sequential work single agents keep it and make one pass, which suits them better.',
  scenario: {
    ...plainScenario,
    agents: 1,
    // Writing a message takes a quarter of a turn; network latency is negligible beside that.
    network: { id: 'constant', meanSeconds: 0.0001 },
    environment: {
      id: 'tasks',
      // 50 tasks, one after another.
      arrivals: 'one',
      limit: 50,
      deadlineSeconds: 8,
      shape: 'mixed',
      steps: 12,
      parallelShare: 1,
      tools: 4,
      difficulty: 0.34,
      spread: 0.45,
    },
    population: { id: 'alike', skill: 0.6, memory: 24 },
    // `budget` is in thousands of tokens, `notes` compacts the context, and `tries: 'all'` retries while tokens last.
    architecture: { id: 'single', budget: 30, turnSeconds: 1, notes: true, tries: 'all' },
  },
  axis: { ...sizeAxis('Agents', [1, 2, 3, 4, 6, 8, 12, 16, 24]), baselineAt: 1 },
  designs: [
    { id: 'talk', ...teams.decentralized },
    { id: 'lead', ...teams.centralized },
    {
      id: 'apart',
      label: 'Independent',
      // The token budget is the limit here, so attempts are not shortened as well.
      patch: { 'architecture.id': 'independent', 'architecture.splitsBudget': false },
    },
  ],
  baselines: singleAgents(),
  parameters: [
    {
      ...decomposability,
      options: [
        ...percentOptions([1, 0.5]),
        { value: 0, label: '0%', patches: { [FULL_BUDGET]: onePass, [ONE_TRY]: onePass } },
      ],
    },
    {
      id: DEADLINE,
      path: 'environment.deadlineSeconds',
      label: 'Deadline',
      order: 'zeroLast',
      options: [
        ...numberOptions([4, 8, 12], ' turns').map((option) => ({
          ...option,
          caveat: 'short of time',
        })),
        { value: 16, label: '16 turns' },
        { value: 0, label: 'None', patches: { [FULL_BUDGET]: { [PASSES]: 3 } } },
      ],
    },
  ],
  metric: { ...correctSteps, margin: 5 },
  details: [
    tokensPerTask,
    communicationTokens,
    { id: 'environment.turns', label: 'Turns per task', unit: '' },
    outOfTokens,
    { id: 'architecture.endedByBell', label: 'Stopped by deadline', unit: '%' },
    { id: 'environment.allRight', label: 'Task success rate', unit: '%' },
    { id: 'architecture.agentTurns', label: 'Agent turns', unit: '' },
    { id: 'architecture.messageDensity', label: 'Message density', unit: '' },
    { id: 'architecture.redundantWork', label: 'Redundant work', unit: '%' },
  ],
  condition: DEADLINE,
  guess: {
    kind: 'axis',
    at: 4,
    prompt: 'The deadline is 8 turns. Beyond how many agents does a larger team stop helping?',
  },
  run: { pace: 2.5 },
  seeds: 20,
};
