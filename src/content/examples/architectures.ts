import type { Answer } from './answer.ts';
import { defineExamples } from './define.ts';
import type { Example } from './example.ts';
import {
  contrast,
  count,
  inRuns,
  multiple,
  NOTABLE_FAILURES,
  numberOf,
  range,
  relationOf,
  unlessMissing,
} from './resultPhrases.ts';
import { handoffReview, relayScenario } from './teamSettings.ts';

const network = { id: 'constant', meanSeconds: 0.2 };
const population = { id: 'alike', skill: 0.9 };
const tasks = { id: 'tasks', arrivals: 'one', steps: 6, difficulty: 0.45 };
/** A budget of a million tokens, and no automated tests. */
const effort = { budget: 1000, tests: false };
const team = { agents: 4, network, population, architecture: { id: 'centralized', ...effort } };
const singleAgent = { agents: 1, architecture: { id: 'single', ...effort, tries: 'once' } };
const teamView = {
  main: 'stage',
  charts: ['environment.allRight', 'environment.tokens'],
  scaling: { from: 1, to: 16, steps: 5, seeds: 36 },
  start: 400,
  pace: 20,
  duration: 2400,
  window: 0,
  seeds: 8,
} as const;
/** With the single agent, these are the five designs of the paper that the model is fitted to. */
const paperDesigns = ['independent', 'centralized', 'decentralized', 'hybrid'];
/** Beside one agent, the team keeps its name whichever design it has. */
const nameTeam: Example['nameRun'] = (setting, [other, ...more]) =>
  more.length === 0 && other?.('agents') === 1 && setting('agents') !== 1 ? 'Team' : undefined;
const teamControls = ['agents', 'environment.parallelShare'];

const SOLVED = 'environment.allRight';
const TOKENS = 'environment.tokens';
const OVERLOOKED = 'architecture.failedByOverlooked';
const STATE_LOST = 'architecture.failedByStateLost';

/** Names a kind of failure only if it amounts to most of the gap. */
const compareTeam = contrast(
  SOLVED,
  { behind: 'One agent does better' },
  ([together, alone], [group, single]) => {
    const lead = group.value(SOLVED) - single.value(SOLVED);
    const explains = (failure: string): boolean =>
      (single.value(failure) - group.value(failure)) / lead > 0.5;
    const relation = relationOf(SOLVED, group, single);
    if (relation === 'behind' && explains(STATE_LOST))
      return `the team loses track at handoffs, and solves ${together} of tasks to one agent’s ${alone}`;
    const team = relation === 'ahead' && explains(OVERLOOKED) ? 'a team misses fewer parts: it' : 'the team';
    return `${team} solves ${together} of tasks to one agent’s ${alone}, and uses ${multiple(TOKENS, group, single)} tokens`;
  },
);

/** Any number of teams against one agent. */
const teamAnswer: Answer = {
  source: 'point',
  metrics: [TOKENS, OVERLOOKED, STATE_LOST],
  isUnordered: true,
  state: unlessMissing(SOLVED, 'Tasks do not finish', (...runs) => {
    const teams = runs.filter(({ architecture }) => architecture !== 'single');
    const single = runs.find(({ architecture }) => architecture === 'single');
    if (!single || teams.length === 0 || teams.length !== runs.length - 1) return undefined;
    const [first] = teams;
    const hasLostAgents = first
      .bySeed('world.alive')
      .some((alive) => alive > 0 && alive < numberOf(first, 'agents'));
    if (teams.length === 1 && first.architecture === 'chain' && hasLostAgents)
      return 'Each new task skips a crashed agent, which leaves fewer handoffs at which to lose track.';
    return teams.length === 1
      ? compareTeam(first, single)
      : `Teams solve ${range(SOLVED, teams)} of tasks, and one agent ${single.text(SOLVED)}.`;
  }),
};

const compareLatency = unlessMissing(
  'environment.sojourn',
  'Requests do not finish',
  contrast(
    'environment.sojourn',
    {},
    ([split, whole]) => `a request takes ${split} with microservices, and ${whole} in the monolith`,
  ),
);

export const architectureExamples: Example[] = defineExamples([
  {
    id: 'team-designs',
    listing: { chapter: 'teams', card: 1, lesson: 'more-agents' },
    title: 'Five team designs on a divisible task',
    question: 'Where does a team gain, and what does it cost?',
    description:
      'Simulated LLM agents split a task into parts. One agent alone gets one pass, and is assumed to overlook some.',
    summary:
      'In a model fitted to one paper, teams spend more tokens and find subtasks that a single agent overlooks. It does not say which design suits your task.',
    answer: teamAnswer,
    suggestion: 'set Decomposability to 0%.',
    action: { set: { 'environment.parallelShare': 0 } },
    runNotes: {
      Centralized: 'one check, by the orchestrator',
      'Single agent': 'one pass',
      Independent: 'no check',
      Decentralized: 'peers debate, and may copy errors',
      Hybrid: 'two checks, by peers and the orchestrator',
    },
    menu: 'architecture',
    designs: paperDesigns,
    nameRun: nameTeam,
    sliderRanges: { agents: [2, 16] },
    slidersReplayFrom: 0,
    keywords:
      'single agent, independent, centralized, decentralized, hybrid, orchestrator, LLM multi-agent architectures',
    scenario: { ...team, environment: { ...tasks, parallelShare: 1 } },
    label: 'Team',
    pinned: { 'Single agent': singleAgent },
    view: { ...teamView, controls: [...teamControls, 'architecture.overlook'] },
  },
  {
    id: 'sequential-task',
    listing: { chapter: 'teams', card: 2, lesson: 'more-agents' },
    title: 'A team that loses state at handoffs',
    question: 'What if handoffs lose track of the task?',
    description:
      'Agents pass a task along. The loss is fitted to a planning test. In coding tests, it was mostly far lower.',
    summary:
      'If handoffs lose state, as fitted to one planning benchmark (PlanCraft), one agent beats a team. Coding agents that shared files mostly lost far less.',
    answer: teamAnswer,
    suggestion: 'set State loss per handoff to 0%.',
    action: { set: { 'architecture.stateLoss': 0 } },
    runNotes: { 'Single agent': 'no handoffs' },
    menu: 'architecture',
    designs: [...paperDesigns, 'hierarchy', 'chain'],
    nameRun: nameTeam,
    sliderRanges: { agents: [2, 16] },
    slidersReplayFrom: 0,
    keywords:
      'handoff, error propagation, context loss, planning, Gantt chart, LLM, compounding errors, step accuracy, forgotten instructions, long chain',
    scenario: {
      ...team,
      agents: 3,
      architecture: { id: 'chain', ...effort },
      environment: { ...tasks, parallelShare: 0, difficulty: 0.3, spread: 0.1 },
    },
    label: 'Team',
    pinned: { 'Single agent': singleAgent },
    view: {
      ...teamView,
      colour: 'lastResult',
      controls: [...teamControls, 'environment.difficulty', 'architecture.stateLoss'],
    },
  },
  {
    id: 'llm-relay',
    listing: { chapter: 'teams', more: 1, lesson: 'more-agents' },
    title: 'A relay that loses content',
    question: 'How much survives a chain of rewrites?',
    description:
      'Each LLM rewrites the last one’s work. The loss is fitted to real edits; the review’s rates are assumed.',
    summary:
      'Every rewrite loses content. An assumed review of each handoff slows the loss, and costs tokens.',
    answer: {
      source: 'point',
      state: unlessMissing(
        'architecture.intact',
        'Relays do not finish',
        (reviewed, unchecked) =>
          `After ${count(numberOf(unchecked, 'agents') - 1, 'rewrite')}, ${unchecked.text('architecture.intact')} of the content survives, or ${reviewed.text('architecture.intact')} with reviews.`,
      ),
    },
    suggestion: 'lower Review detection rate to 10%.',
    action: { set: { 'architecture.catches': 0.1 } },
    sliderRanges: { agents: [2, 48] },
    slidersReplayFrom: 0,
    keywords: 'telephone game, document edits, DELEGATE-52, compounding errors, rewrite',
    scenario: {
      ...relayScenario,
      agents: 11,
      architecture: { ...relayScenario.architecture, ...handoffReview },
    },
    label: 'Reviewed',
    pinned: { Unchecked: { architecture: relayScenario.architecture } },
    view: {
      ...teamView,
      main: 'environment',
      panel: 'Items',
      start: 800,
      charts: ['architecture.intact', 'environment.tokens'],
      scaling: { from: 1, to: 21, steps: 6 },
      controls: ['agents', 'architecture.catches', 'architecture.falseAlarms', 'architecture.handoffModel'],
    },
  },
  {
    id: 'microservices',
    listing: { chapter: 'architecture', more: 1, lesson: 'microservices' },
    title: 'Monolith and microservices',
    question: 'What do microservices cost in latency?',
    description:
      'Both designs have the same machines and load. Each service adds a network call and a queue.',
    summary:
      'On the same six machines and load balancer, microservices pay for network calls and a queue per service with higher latency.',
    answer: {
      source: 'point',
      metrics: ['environment.missed', 'architecture.load'],
      state(...runs) {
        const missed = 'environment.missed';
        if (runs.some((run) => run.has(missed) && run.value(missed) >= NOTABLE_FAILURES))
          return `${runs[0].text(missed)} of requests fail or are late with microservices, and ${runs[1].text(missed)} in the monolith.`;
        const overloaded = runs.filter(
          (run) => run.has('architecture.load') && run.value('architecture.load') > 1,
        );
        return overloaded.length > 0
          ? `The servers cannot keep up${inRuns(overloaded, runs)}, so latency keeps growing.`
          : compareLatency(...runs);
      },
    },
    suggestion: 'raise Request rate to 19 per second.',
    action: { set: { 'environment.rate': 19 }, from: 20 },
    menu: 'architecture',
    sliderRanges: {
      agents: [3, 60],
      'environment.rate': [1, 40],
      'architecture.workers': [1, 16],
      'architecture.failing': [0, 0.3],
      'network.meanSeconds': [0.001, 0.2],
    },
    keywords: 'p99, tail latency, service-oriented architecture, load, queueing',
    scenario: {
      agents: 6,
      network: { id: 'exponential', meanSeconds: 0.03 },
      environment: { id: 'requests', rate: 15 },
      architecture: { id: 'microservices', services: 3, routing: 'shortest' },
    },
    pinned: { Monolith: { architecture: { id: 'monolith', routing: 'shortest' } } },
    view: {
      main: 'environment',
      charts: ['environment.sojourn', 'environment.p99'],
      scaling: { measure: 'latency', from: 6, to: 24, steps: 7, spacing: 'linear' },
      window: 8,
      controls: [
        'agents',
        'environment.rate',
        'architecture.workers',
        'architecture.failing',
        'network.meanSeconds',
      ],
      pace: 0.5,
      duration: 60,
      start: 9,
    },
  },
]);
