/** The result sentences of workflows and repeated attempts that are not an example's. */
import type { Reading, ResultStatement } from './answer.ts';
import { asSentence, count, listOf, NOTABLE_FAILURES } from './resultPhrases.ts';

const SUCCESS = 'environment.success';

/** Names some of several runs: "either run", "“Vote”". */
function nameRuns(some: readonly Reading[], all: readonly Reading[]): string {
  if (some.length === all.length) return all.length === 2 ? 'either run' : 'any run';
  return listOf([...new Set(some.map(({ label }) => `“${label}”`))]);
}

function describeUnfinishedTasks(runs: readonly Reading[]): string | undefined {
  const broken = runs.filter((run) => !run.has(SUCCESS));
  if (broken.length === 0) return undefined;
  const where = nameRuns(broken, runs);
  if (broken.some((run) => run.shortage(SUCCESS) === 'few'))
    return `Tasks do not finish often enough for an answer in ${where}.`;
  const isPartial = broken.some((run) => run.bySeed(SUCCESS).some(Number.isFinite));
  return `Tasks do not ${isPartial ? 'always ' : ''}finish in ${where}.`;
}

/** Each success comes with its cost. Of many runs, only the current one and its best rival are quoted. */
function listAttempts(...runs: Reading[]): string {
  const [best] = runs.slice(1).sort((a, b) => b.value(SUCCESS) - a.value(SUCCESS));
  const results = (runs.length > 3 ? [runs[0], best] : runs).map((run, i) => {
    const figures = `${run.text(SUCCESS)} for ${run.text('environment.cost')}`;
    return `“${run.label}” ${i === 0 ? `solves ${figures} a task` : figures}`;
  });
  return `${listOf(results)}.`;
}

const RUN_TIME = 'environment.seconds';
const FAILED_RUNS = 'environment.failed';
const RUN_COST = 'environment.dollars';
const FINISHED_RUNS = 'environment.runs';

/** Fewer runs may not have taken every branch. */
const ENOUGH_RUNS = 20;

/** What a workflow's time is spent on besides its first calls, by metric. */
const workflowDelays: Readonly<Record<string, string>> = {
  'environment.time-slowest': 'waiting for the slowest copy',
  'environment.time-queueing': 'waiting at the limit',
  'environment.time-retries': 'on retries',
  'environment.time-repeats': 'on repeats',
};

/** Whether a workflow's mean time is missing, or shortened by failures. */
const isBroken = (run: Reading): boolean => !run.has(RUN_TIME) || run.value(FAILED_RUNS) >= NOTABLE_FAILURES;

function describeBreakdown(run: Reading): string {
  if (!run.has(FAILED_RUNS) || run.value(FAILED_RUNS) < NOTABLE_FAILURES) return 'too few runs finish';
  return run.value(FAILED_RUNS) === 100 ? 'every run fails' : `${run.text(FAILED_RUNS)} of the runs fail`;
}

function describeWorkflow(run: Reading): string {
  if (isBroken(run)) return asSentence(describeBreakdown(run));
  if (run.value(FINISHED_RUNS) < ENOUGH_RUNS)
    return `After only ${count(run.value(FINISHED_RUNS), 'run')}, the mean time is ${run.text(RUN_TIME)}.`;
  const [largest] = Object.keys(workflowDelays).sort((a, b) => run.value(b) - run.value(a));
  const share =
    run.value(largest) > 0 ? `${run.text(largest)} of it ${workflowDelays[largest]}` : 'all of it in calls';
  // Prices may be mere defaults, so the cost is stated only beside its chart.
  const cost = run.isCharted(RUN_COST) ? `, and cost ${run.text(RUN_COST)} each` : '';
  return `Runs average ${run.text(RUN_TIME)}, ${share}${cost}.`;
}

/** The times of compared workflows say nothing while some of their runs fail. */
function describeFailingWorkflows(...runs: Reading[]): string | undefined {
  const failing = runs.filter(isBroken).map((run) => `in “${run.label}”, ${describeBreakdown(run)}`);
  return failing.length > 0 ? asSentence(failing.slice(0, 2).join('; ')) : undefined;
}

/** For a single run that is no example, by the id of its environment. */
export const environmentStatements: Readonly<Partial<Record<string, ResultStatement>>> = {
  workflow: describeWorkflow,
};

/** For compared runs that are not an example's, by the id of their environment. */
export const comparisonStatements: Readonly<Partial<Record<string, ResultStatement>>> = {
  attempts: (...runs) => describeUnfinishedTasks(runs) ?? listAttempts(...runs),
  workflow: describeFailingWorkflows,
};
