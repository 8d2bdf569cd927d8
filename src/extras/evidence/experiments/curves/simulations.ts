/**
 * Simulates published experiments on teams of LLM agents, whose results are in measured.json. `simulateCurve`,
 * at the end, lists them. Each setup was written from its source before it was first run, and uses the default
 * constants of the team model. A `budget` is in thousands of tokens per task.
 */
import type { JsonObject } from '../../../../engine/contract/values.ts';
import { CLOSED_LOOP, defaultScenario, finalMetric } from '../../simulation.ts';

/** The number of tasks and the first seed. */
interface Sample {
  limit: number;
  seed: number;
}

interface Setup {
  agents: number;
  architecture: JsonObject;
  environment?: JsonObject;
  population?: JsonObject;
}

const defaultPopulation = { id: 'alike', skill: 0.6 };

// Options of the architectures.
const majorityVote = { voting: 'alike' };
const selfReview = { tries: 'reading' };
const oneWriterAtATime = { inTurn: true };
const distributedKnowledge = { eachKnows: true };

/** Attempts are limited by the budget, except that an orchestrator without tests reviews and allows one redo. */
const stoppingRule = ({ id, tests }: JsonObject): JsonObject =>
  id === 'centralized' && tests === false ? { attempts: 2 } : { tries: 'all' };

const createScenario = (
  { agents, architecture, environment, population = defaultPopulation }: Setup,
  { limit, seed }: Sample,
): JsonObject => ({
  ...defaultScenario,
  seed,
  agents,
  network: { id: 'constant', meanSeconds: 0.0001 },
  environment: { id: 'tasks', arrivals: CLOSED_LOOP, shape: 'mixed', limit, ...environment },
  population,
  architecture: { budget: 1000, ...stoppingRule(architecture), ...architecture },
});

const successRate = (team: Setup, tasks: Sample): number =>
  finalMetric(createScenario(team, tasks), 'environment.allRight');

/** Single-question tasks with nothing to read. An attempt costs 1,000 tokens. */
const ANSWER_COSTS = { tests: false, firstTurn: 0, baseTokens: 1000, contextTokens: 0 };
const question = { steps: 1, tools: 1 };

const singleAnswerAccuracy = (tasks: Sample, environment: JsonObject = question): number =>
  successRate(
    { agents: 1, environment, architecture: { id: 'single', tries: 'once', ...ANSWER_COSTS } },
    tasks,
  );

/** Each agent answers once, and a final turn counts the votes. */
const voteAccuracy = (
  agents: number,
  tasks: Sample,
  environment: JsonObject = question,
  overrides: JsonObject = {},
): number =>
  successRate(
    {
      agents,
      environment,
      architecture: { id: 'independent', ...majorityVote, ...ANSWER_COSTS, budget: agents + 1, ...overrides },
    },
    tasks,
  );

/** Two rounds in which all agents answer and broadcast. A message costs a quarter of an attempt. */
const debateAccuracy = (agents: number, tasks: Sample, overrides: JsonObject = {}): number =>
  successRate(
    {
      agents,
      environment: question,
      architecture: { id: 'decentralized', ...ANSWER_COSTS, budget: 2 * 1.25 * agents, ...overrides },
    },
    tasks,
  );

/**
 * The baseline of 1, and then the mean speedup of 3 to 5 workers when 20%, 50% and 90% of the work is parallel.
 * A task has twenty steps with tests, as in the source. `orchestrators` are additional agents that do no steps.
 */
function speedUps(
  id: string,
  tasks: Sample,
  { overrides = {}, orchestrators = 0 }: { overrides?: JsonObject; orchestrators?: number },
): number[] {
  const teamSizes = [3, 4, 5].map((workers) => workers + orchestrators);
  const meanSpeedUp = (parallelShare: number): number => {
    const environment = { steps: 20, parallelShare };
    const countTurns = (agents: number, architecture: JsonObject): number =>
      finalMetric(createScenario({ agents, environment, architecture }, tasks), 'environment.turns');
    const singleTurns = countTurns(1, { id: 'single' });
    let mean = 0;
    for (const agents of teamSizes)
      mean += singleTurns / countTurns(agents, { id, ...overrides }) / teamSizes.length;
    return mean;
  };
  return [1, ...[0.2, 0.5, 0.9].map(meanSpeedUp)];
}

/** The faulty agent is drawn once per run, so results are averaged over this many runs. */
const FAULTY_AGENT_RUNS = 40;

/**
 * The percentage of success retained on four sequential steps if one of four agents is nearly always wrong.
 */
function successRetained(id: string, { limit, seed }: Sample): number {
  // The experts are the ordinary agents. Any other is a novice of skill 0, who plays the faulty one.
  const successWithExperts = (experts: number): number => {
    const team: Setup = {
      agents: 4,
      environment: { steps: 4, parallelShare: 0 },
      architecture: { id, tests: false, budget: 30 },
      population: { id: 'classes', experts, expertSkill: 0.6, expertSpeed: 1, noviceSkill: 0 },
    };
    let sum = 0;
    for (let run = 0; run < FAULTY_AGENT_RUNS; run++)
      sum += successRate(team, { limit: Math.ceil((4 * limit) / FAULTY_AGENT_RUNS), seed: seed + run });
    return sum;
  };
  return (100 * successWithExperts(3)) / successWithExperts(4);
}

/** At this difficulty one plain answer in six is correct, as measured. */
const puzzle = { ...question, difficulty: 0.87 };
const puzzleAccuracy = (architecture: JsonObject, tasks: Sample): number =>
  successRate(
    { agents: 1, environment: puzzle, architecture: { id: 'single', ...ANSWER_COSTS, ...architecture } },
    tasks,
  );
const soundVerifier = { tests: true, testCatches: 1, testAlarms: 0 };

/** The change in success rate, in points, from an orchestrator with three sub-agents. */
function subAgentGain(environment: JsonObject, tasks: Sample): number {
  const team = successRate({ agents: 4, environment, architecture: { id: 'centralized' } }, tasks);
  return team - successRate({ agents: 1, environment, architecture: { id: 'single' } }, tasks);
}

/**
 * The source counts only reasoning tokens. One pass over three steps takes 16,000 tokens at these prices and
 * took 1,307 in the source, so budgets are scaled by that ratio.
 */
const ONE_PASS = { simulatedThousands: 16, measuredTokens: 1307 };
const reasoningOnly = { tests: false, baseTokens: 4000, contextTokens: 0 };

/** The lead of a one-pass single agent over the best of three teams with the same budget. */
function singleAgentLead(tokens: number, tasks: Sample): number {
  const budget = (ONE_PASS.simulatedThousands * tokens) / ONE_PASS.measuredTokens;
  const environment = { steps: 3, parallelShare: 0 };
  const successOf = (id: string, agents: number, overrides: JsonObject = {}): number =>
    successRate({ agents, environment, architecture: { id, ...reasoningOnly, ...overrides, budget } }, tasks);
  const teams = [
    successOf('independent', 3, majorityVote),
    successOf('decentralized', 3),
    successOf('centralized', 4),
  ];
  return successOf('single', 1, { tries: 'once' }) - Math.max(...teams);
}

/** The simulated points of each curve, by its id in measured.json. A leading 0 is the curve's baseline. */
export const simulateCurve: Readonly<Record<string, (tasks: Sample) => number[]>> = {
  votes: (tasks) => [singleAnswerAccuracy(tasks), ...[3, 6, 9].map((agents) => voteAccuracy(agents, tasks))],
  // In the source a program assigns the work and every agent is a worker
  // (github.com/emieczkowski/distributed-llm-teams, run_amdahl_experiment.py: --no-lead --pre-assign).
  'speed-up-handed-out': (tasks) => speedUps('centralized', tasks, { orchestrators: 1 }),
  'speed-up-self-organised': (tasks) => speedUps('decentralized', tasks, { overrides: oneWriterAtATime }),
  'debate-or-vote': (tasks) => [
    singleAnswerAccuracy(tasks),
    voteAccuracy(5, tasks),
    debateAccuracy(5, tasks),
  ],
  'faulty-member': (tasks) =>
    ['chain', 'decentralized', 'centralized'].map((id) => successRetained(id, tasks)),
  checkers: (tasks) => [
    singleAnswerAccuracy(tasks, puzzle),
    puzzleAccuracy(selfReview, tasks),
    voteAccuracy(15, tasks, puzzle),
    ...[15, 25].map((budget) => puzzleAccuracy({ ...soundVerifier, budget }, tasks)),
  ],
  'equal-tokens': (tasks) => [
    0,
    ...[100, 1000, 5000, 10_000].map((tokens) => singleAgentLead(tokens, tasks)),
  ],
  'spread-knowledge': (tasks) => [
    voteAccuracy(4, tasks, question, distributedKnowledge),
    debateAccuracy(4, tasks, distributedKnowledge),
  ],
  'sub-agents': (tasks) => [
    0,
    subAgentGain({ steps: 4, parallelShare: 0 }, tasks),
    subAgentGain({ steps: 40, parallelShare: 0.5 }, tasks),
  ],
};
