/**
 * Performs a Check: spreads its runs over threads, decides how many runs to make, and has the simplest failing run of
 * each broken property shrunk to a counterexample. `checks/runner.ts` does the work within one thread.
 */
import { protocolGoals } from '../engine/contract/program.ts';
import {
  CHECK_DEFAULTS,
  type CheckProgress,
  type CheckReport,
  type CheckRequest,
  type Counterexample,
  ERROR_PROPERTY,
  type Property,
  type PropertyResult,
  type Tally,
  tallyKeys,
} from './check.ts';

export interface RunOutcome {
  /** The ids of the properties that it breaks. */
  broken: string[];
  agents: number;
  tally: Tally;
  /** How hard the run is for a person to follow. Lower is simpler. */
  complexity: number;
  /** What it cost to simulate, in events. */
  work: number;
}

/** Runs are numbered from 0, and a run's number determines its seed and faults. */
export interface CheckRunner {
  listProperties(request: CheckRequest): Property[] | Promise<Property[]>;
  perform(request: CheckRequest, runs: readonly number[]): RunOutcome[] | Promise<RunOutcome[]>;
  shrink(request: CheckRequest, run: number, property: string): Counterexample | Promise<Counterexample>;
}

/** An error ends a run early, so the check stops if `MAX_RUNS_WITH_ERRORS` of this many first runs have one. */
const FIRST_RUNS = 8;
const MAX_RUNS_WITH_ERRORS = 3;
const MAX_BATCH_SIZE = 25;
/** Unless the user sets the number of runs, the search continues in rounds of this many. */
const ROUND_SIZE = CHECK_DEFAULTS.runs;
const MAX_SEARCH_RUNS = 4000;
/** The events that such a search may simulate. A limit on time would give each computer a different report. */
const WORK_BUDGET = { usual: 950_000, withVariedAgents: 1_150_000, withLongGoal: 3_500_000 };
/** The runs of an election or a log are longer, because they go through many terms. */
const LONG_GOALS = ['election', 'replication'];

/** The report is the same for any number of runners. */
export async function runCheck(
  request: CheckRequest,
  runners: readonly CheckRunner[],
  onProgress?: (progress: CheckProgress) => void,
): Promise<CheckReport> {
  const listed = await runners[0].listProperties(request);
  const { outcomes, total } = await search(request, runners, listed, onProgress);
  const properties = listed.map(
    (property): PropertyResult => ({ ...property, failures: findFailingRuns(outcomes, property.id).length }),
  );
  const broken = properties.filter(({ failures }) => failures > 0);
  if (broken.length > 0) onProgress?.({ done: outcomes.length, total, isShrinking: true });
  await distribute(runners, broken, async (runner, property) => {
    const simplest = findSimplestFailure(outcomes, property.id);
    property.counterexample = await runner.shrink(request, simplest, property.id);
  });
  return { runs: outcomes.length, passed: broken.length === 0, properties, tried: summarizeRuns(outcomes) };
}

/** Performs the runs. Returns their outcomes by run number, and how many runs were expected last. */
async function search(
  request: CheckRequest,
  runners: readonly CheckRunner[],
  properties: readonly Property[],
  onProgress?: (progress: CheckProgress) => void,
): Promise<{ outcomes: RunOutcome[]; total: number }> {
  const outcomes: RunOutcome[] = [];
  let total = request.settings.runs ?? CHECK_DEFAULTS.runs;
  let done = 0;
  const performUpTo = (end: number): Promise<void> =>
    distribute(runners, splitIntoBatches(done, end, runners.length), async (runner, batch) => {
      const results = await runner.perform(request, batch);
      for (const [i, run] of batch.entries()) outcomes[run] = results[i];
      done += batch.length;
      onProgress?.({ done, total, isShrinking: false });
    });

  await performUpTo(Math.min(total, FIRST_RUNS));
  if (findFailingRuns(outcomes, ERROR_PROPERTY).length < MAX_RUNS_WITH_ERRORS) await performUpTo(total);
  // Without a set number of runs, a protocol is tested in rounds until it fails or the budget is spent.
  const isOpenEnded = request.settings.runs === undefined && properties.some(({ id }) => isGoal(id));
  while (isOpenEnded) {
    total = estimateRuns(outcomes, chooseBudget(request, properties));
    if (total <= done) break;
    await performUpTo(done + ROUND_SIZE);
  }
  return { outcomes, total };
}

/** The run numbers from `start` to before `end`, in at least two batches per runner so that none waits for long. */
function splitIntoBatches(start: number, end: number, runnerCount: number): number[][] {
  const runs = [...Array(end).keys()].slice(start);
  const size = Math.ceil(Math.min(MAX_BATCH_SIZE, runs.length / (2 * runnerCount)));
  const batches: number[][] = [];
  for (let i = 0; i < runs.length; i += size) batches.push(runs.slice(i, i + size));
  return batches;
}

/** Gives each item to the next free runner. */
async function distribute<T>(
  runners: readonly CheckRunner[],
  items: readonly T[],
  work: (runner: CheckRunner, item: T) => Promise<void>,
): Promise<void> {
  const waiting = [...items];
  await Promise.all(
    runners.map(async (runner) => {
      while (waiting.length > 0) await work(runner, waiting.shift() as T);
    }),
  );
}

const isGoal = (id: string): boolean => protocolGoals.some((goal) => goal === id);

const findFailingRuns = (outcomes: readonly RunOutcome[], property: string): number[] =>
  outcomes.flatMap(({ broken }, run) => (broken.includes(property) ? run : []));

/** The failing run with the fewest agents, and among those the least complex. */
function findSimplestFailure(outcomes: readonly RunOutcome[], property: string): number {
  const [simplest] = findFailingRuns(outcomes, property).sort(
    (a, b) => outcomes[a].agents - outcomes[b].agents || outcomes[a].complexity - outcomes[b].complexity,
  );
  return simplest;
}

const sumOf = (outcomes: readonly RunOutcome[], read: (outcome: RunOutcome) => number): number =>
  outcomes.reduce((sum, outcome) => sum + read(outcome), 0);

function chooseBudget({ varies }: CheckRequest, properties: readonly Property[]): number {
  if (properties.some(({ id }) => LONG_GOALS.includes(id))) return WORK_BUDGET.withLongGoal;
  return varies?.agents ? WORK_BUDGET.withVariedAgents : WORK_BUDGET.usual;
}

/** The number of runs that the budget pays for, in whole rounds. After a failure, no further run is needed. */
function estimateRuns(outcomes: readonly RunOutcome[], budget: number): number {
  if (outcomes.some(({ broken }) => broken.length > 0)) return outcomes.length;
  const affordable = (outcomes.length * budget) / sumOf(outcomes, ({ work }) => work);
  const rounds = Math.floor(Math.min(MAX_SEARCH_RUNS, affordable) / ROUND_SIZE);
  return Math.max(outcomes.length, rounds * ROUND_SIZE);
}

function summarizeRuns(outcomes: readonly RunOutcome[]): CheckReport['tried'] {
  const totals = { ...outcomes[0].tally };
  for (const key of tallyKeys) totals[key] = sumOf(outcomes, ({ tally }) => tally[key]);
  return { agents: [...new Set(outcomes.map(({ agents }) => agents))].sort((a, b) => a - b), ...totals };
}
