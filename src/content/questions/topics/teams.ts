/**
 * Questions about LLM teams. In their scenarios, `budget` is in thousands of tokens, a turn takes one second, and a
 * `deadlineSeconds` of 0 means no deadline. Links use the ids, which is why some differ from their labels.
 */
import { plainScenario } from '../../../engine/contract/demo.ts';
import { MAJORITY_VOTE } from '../../examples/teamSettings.ts';
import { numberOptions, percentMetric, percentOptions, sizeAxis, SOLE_PARAMETER } from '../common.ts';
import {
  correctSteps,
  decomposability,
  howMany,
  outOfTokens,
  singleAgents,
  teams,
  tokensPerTask,
} from '../howMany.ts';
import type { Question } from '../question.ts';

const inheritedErrors = {
  id: 'architecture.onErrors',
  label: 'Propagated errors',
  unit: '%',
};

const redundancy: Question = {
  id: 'redundancy',
  title: 'What does redundancy buy?',
  subtitle: 'Majority voting vs. debate vs. orchestrated repetition in LLM teams',
  keywords: 'self-consistency, ensemble, correlated errors, error correction, Condorcet',
  description:
    'The agents model LLMs. Each brings its own 19,000 tokens to the same 12-step task, and every design repeats steps while its tokens last.',
  notes:
    'Redundancy removes only the errors that agents do not share. Tasks differ in difficulty, so even uncorrelated agents fail on the same hard ones. Correlated agents also fail on the same steps; identical wrong answers reinforce each other in a vote. The full-budget single agent may spend as much as the largest team, 171,000 tokens, and votes over 8 passes.',
  // Gains from voting over one model imply that 30% of errors coincide (arXiv:2203.11171, 2310.01798).
  // The 60% in arXiv:2506.07962 is for four-choice questions, where a third coincide by chance.
  scenario: {
    ...howMany.scenario,
    environment: { ...howMany.scenario.environment, deadlineSeconds: 0 },
    architecture: { id: 'single', budget: 19, budgetFor: 'each', tests: false, tries: 'all', sameError: 0.3 },
  },
  axis: { ...sizeAxis('Agents', [1, 2, 3, 5, 7, 9]), baselineAt: 1 },
  designs: [
    { id: 'vote', ...teams.voting },
    { id: 'talk', ...teams.decentralized },
    { id: 'check', ...teams.centralized },
  ],
  // The budget of the largest team, 9 agents, and 8 passes with a vote.
  baselines: singleAgents({ 'architecture.budget': 9 * 19 }, 8),
  parameters: [
    {
      id: 'tests',
      path: 'architecture.tests',
      label: 'Automated tests',
      options: [
        { value: true, label: 'On' },
        { value: false, label: 'Off' },
      ],
    },
    {
      id: 'alike',
      path: 'architecture.sameError',
      label: 'Identical wrong answers',
      options: percentOptions([0, 0.3, 0.6, 0.9]),
    },
    {
      id: 'correlation',
      path: 'architecture.correlation',
      label: 'Error correlation',
      options: percentOptions([0, 0.5, 1]),
    },
  ],
  metric: correctSteps,
  details: [tokensPerTask],
  guess: { kind: 'value', at: 9, prompt: 'What share of steps do 9 voting agents get right?' },
  run: { view: 'environment', pace: 2.5 },
  seeds: 20,
};

const price: Question = {
  id: 'price',
  title: 'Retry, review or vote on one token budget?',
  subtitle: 'Retries vs. restarts vs. handoff review vs. majority voting for LLM agents',
  keywords: 'cost, benefit, test-time compute, Pareto, trade-off, self-consistency',
  description:
    'The agents model LLMs. A task has 12 steps and no automated tests. Every design has the same token budget.',
  notes:
    'A single agent either retries steps, or restarts for 3 full passes and votes. Handoff review uses a pipeline of 4, and voting 5 independent agents. The pipeline reviews each step once, so it cannot use a large budget, and it may lose state at each of its handoffs (a fitted rate). By assumption, retrying a step cannot find an overlooked subtask, but another pass or voter can. On sequential work, a final vote comes after errors have spread to later steps.',
  scenario: {
    ...howMany.scenario,
    environment: { ...howMany.scenario.environment, deadlineSeconds: 0, parallelShare: 0 },
    architecture: { id: 'single', budget: 30, turnSeconds: 1, tests: false, tries: 'all', sameError: 0.3 },
  },
  axis: {
    path: 'architecture.budget',
    label: 'Token budget (thousands)',
    values: [10, 15, 20, 30, 60, 120],
    phrase: '# thousand tokens',
    increase: 'More tokens',
  },
  designs: [
    { id: 'again', label: 'Single-agent retries', patch: { agents: 1, 'architecture.id': 'single' } },
    {
      id: 'check',
      label: 'Handoff review',
      patch: {
        agents: 4,
        'architecture.id': 'chain',
        'architecture.tries': 'once',
        'architecture.checks': 'handover',
      },
    },
    {
      id: 'vote',
      label: 'Majority voting',
      patch: { agents: 5, 'architecture.id': 'independent', 'architecture.voting': MAJORITY_VOTE },
    },
    {
      id: 'passes',
      label: 'Single-agent restarts',
      patch: { agents: 1, 'architecture.id': 'single', 'architecture.again': 3 },
    },
  ],
  parameters: [
    {
      id: 'alike',
      path: 'architecture.sameError',
      label: 'Identical wrong answers',
      options: percentOptions([0, 0.3, 0.6]),
    },
    decomposability,
  ],
  metric: correctSteps,
  details: [tokensPerTask, inheritedErrors],
  guess: {
    kind: 'design',
    at: 60,
    prompt: 'Each step builds on the last. Which design gets most from 60,000 tokens in the model?',
  },
  run: { pace: 3 },
  seeds: 20,
};

const check: Question = {
  id: 'check',
  title: 'What do reviews catch in a simulated pipeline?',
  subtitle: 'No review vs. handoff review vs. final review in an LLM pipeline',
  keywords: 'verification, quality control, testing, error propagation, chain, rework',
  description:
    'The agents model LLMs. They pass a 12-step task down a pipeline. A step that fails review is redone once.',
  notes:
    'A step that builds on an error is wrong too, so early reviews prevent more damage. Reviews cost tokens. Single agents have no handoffs and other retry rules, so they are shown but not ranked. The full-budget one has 22,000 tokens, about what 6 agents spend with handoff review, and gets automated tests whenever the pipeline does. Its retries can use up the budget before the last steps. Each handoff of sequential work loses its state 28% of the time, a fitted rate. The model assumes that automated tests reveal the loss and reviewers cannot.',
  scenario: {
    ...howMany.scenario,
    environment: { ...howMany.scenario.environment, limit: 100, deadlineSeconds: 0, parallelShare: 0 },
    agents: 6,
    architecture: {
      id: 'chain',
      budget: 100,
      turnSeconds: 1,
      tests: false,
      tries: 'once',
      checks: 'never',
      reader: 'tests',
    },
  },
  axis: sizeAxis('Agents', [2, 3, 4, 6, 12]),
  designs: [
    { id: 'never', label: 'No review', patch: { 'architecture.checks': 'never' } },
    { id: 'handover', label: 'Handoff review', patch: { 'architecture.checks': 'handover' } },
    { id: 'end', label: 'Final review', patch: { 'architecture.checks': 'end' } },
  ],
  baselines: singleAgents({ 'architecture.budget': 22 }).map((design) => ({ ...design, unranked: true })),
  parameters: [
    {
      id: 'reader',
      path: 'architecture.reader',
      label: 'Reviewer',
      options: [
        { value: 'author', label: 'Author' },
        { value: 'colleague', label: 'Another agent' },
        { value: 'tests', label: 'Automated tests', patches: { alone: { 'architecture.tests': true } } },
      ],
    },
    decomposability,
  ],
  metric: correctSteps,
  details: [tokensPerTask, inheritedErrors],
  guess: {
    kind: 'value',
    design: 'handover',
    known: 'never',
    at: 6,
    prompt: 'What share of steps do 6 agents get right if every handoff is tested?',
  },
  run: { view: 'environment', pace: 2.5 },
  seeds: 30,
};

const storm: Question = {
  id: 'storm',
  title: 'Does a simulated team beat one agent when agents crash?',
  subtitle: 'Single agent vs. Independent, Centralized and Decentralized LLM teams under crashes',
  keywords: 'crash, churn, MTBF, MTTR, fault tolerance, resilience, robustness',
  description:
    'The agents model LLMs. Each crashes at random and restarts later, but a crash ends a single agent’s task. The team shares 30,000 tokens and has no deadline.',
  notes:
    'Every agent has the same crash rate, so a larger team sees more crashes. Part of a team’s lead exists without crashes, because a single agent makes one pass and is assumed to overlook some subtasks.',
  scenario: {
    ...howMany.scenario,
    environment: { ...howMany.scenario.environment, deadlineSeconds: 0 },
    faults: [{ id: 'crash', each: true, betweenSeconds: 10, lastsSeconds: 4 }],
  },
  axis: { ...sizeAxis('Agents', [1, 2, 3, 4, 6, 8, 12]), baselineAt: 1 },
  designs: howMany.designs,
  baselines: singleAgents(),
  parameters: [
    {
      id: 'often',
      path: 'faults.0.betweenSeconds',
      label: 'Turns between crashes',
      options: numberOptions([100, 50, 20, 10, 5]),
    },
    {
      id: 'away',
      path: 'faults.0.lastsSeconds',
      label: 'Turns to recover',
      options: numberOptions([1, 4, 16]),
    },
  ],
  metric: howMany.metric,
  details: [tokensPerTask, outOfTokens, { id: 'world.available', label: 'Agent uptime', unit: '%' }],
  condition: 'often',
  guess: {
    kind: 'design',
    at: 6,
    prompt:
      'Each agent crashes every 10 turns and is down for 4. Which design does best with 6 agents in the model?',
  },
  run: { pace: 2.5 },
  seeds: 20,
};

const turned: Question = {
  id: 'turned',
  title: 'How do simulated teams cope with prompt injection?',
  subtitle: 'Prompt injection in Independent, Decentralized and Centralized LLM teams',
  keywords: 'jailbreak, worm, infection, security, Byzantine, trust',
  description:
    'The agents model LLMs. One is compromised (Byzantine), and each of its messages has a 10% chance of compromising the reader.',
  notes:
    'A compromised agent returns wrong results and spreads the injection for the rest of the 20 tasks. Independent agents never read each other’s messages and the model assumes that their final vote cannot be injected, so their advantage is built in.',
  scenario: {
    ...plainScenario,
    agents: 3,
    network: { id: 'constant', meanSeconds: 0.0001 },
    environment: { id: 'tasks', arrivals: 'one', limit: 20, steps: 10 },
    architecture: { id: 'independent', turnSeconds: 1 },
    // Agent 2 starts compromised, and `turning` is the chance that one of its messages compromises the reader.
    faults: [{ id: 'byzantine', behaviour: 'lying', who: 'named', named: '2', turning: 0.1 }],
  },
  axis: sizeAxis('Agents', [3, 5, 7, 9]),
  designs: [
    { id: '1', ...teams.voting },
    { id: '2', ...teams.decentralized },
    { id: '3', ...teams.centralized },
  ],
  parameters: [
    {
      id: SOLE_PARAMETER,
      path: 'environment.steps',
      label: 'Steps per task',
      options: numberOptions([3, 5, 10, 20, 40]),
    },
  ],
  metric: correctSteps,
  details: [tokensPerTask],
  guess: { kind: 'design', at: 9, prompt: 'Which simulated team of 9 gets the most steps right?' },
  run: { pace: 5, start: 90, view: 'network' },
  seconds: 3000,
  seeds: 20,
};

const recording: Question = {
  id: 'recording',
  title: 'How do simulated teams do on a short task?',
  subtitle: 'Single agent vs. Independent, Centralized and Decentralized LLM teams on a task of 3 steps',
  keywords: 'short task, small task, overhead',
  description:
    'The agents model LLMs. A task has 3 steps and a deadline of 11 turns, and every design has 11,000 tokens.',
  notes:
    'A single agent makes one pass, so on parallel work it is assumed to overlook subtasks that a team finds. Teams may retry steps, so they can beat the one-try agent even on sequential work. Every agent spends tokens on reading the task, so a large team can use up the budget before it finishes.',
  scenario: {
    ...howMany.scenario,
    agents: 3,
    environment: {
      id: 'tasks',
      arrivals: 'one',
      limit: 50,
      deadlineSeconds: 11,
      shape: 'mixed',
      steps: 3,
      parallelShare: 0,
    },
    architecture: { id: 'centralized', budget: 11, turnSeconds: 1 },
  },
  axis: { ...sizeAxis('Agents', [1, 2, 3, 4, 5, 6, 7, 8]), baselineAt: 1 },
  designs: howMany.designs,
  baselines: singleAgents(),
  parameters: [
    { ...decomposability, options: percentOptions([1, 0]) },
    {
      id: 'skill',
      path: 'population.skill',
      label: 'Agent skill',
      options: numberOptions([0.8, 0.7, 0.6, 0.5, 0.4]),
    },
  ],
  metric: percentMetric('environment.allRight', 'Task success rate', 5),
  details: [tokensPerTask, outOfTokens],
  guess: {
    kind: 'design',
    at: 3,
    prompt: 'Which design would solve the most such tasks with 3 agents in the model?',
  },
  startAt: 3,
  run: { pace: 0.7 },
  seeds: 30,
};

export const teamQuestions: readonly Question[] = [redundancy, price, check, storm, turned, recording];
