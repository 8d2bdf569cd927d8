/** The result sentences of workflows and repeated attempts that are not an example's. */
import type { Reading, ResultStatement } from './answer.ts';
import { asSentence, count, listOf, unlessMissing } from './resultPhrases.ts';
import { describeRuns, isBroken, RUN_TIME } from './workflows.ts';

/** Each success comes with its cost. Of many runs, only the current one and its best rival are quoted. */
const listAttempts = unlessMissing('environment.success', 'Tasks do not finish', (...runs) => {
  const [best] = runs
    .slice(1)
    .sort((a, b) => b.value('environment.success') - a.value('environment.success'));
  const results = (runs.length > 3 ? [runs[0], best] : runs).map((run, i) => {
    const figures = `${run.text('environment.success')} for ${run.text('environment.cost')}`;
    return `“${run.label}” ${i === 0 ? `solves ${figures} a task` : figures}`;
  });
  return `${listOf(results)}.`;
});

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

function describeWorkflow(run: Reading): string {
  if (isBroken(run)) return asSentence(describeRuns(run));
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
  const failing = runs.filter(isBroken).map((run) => `in “${run.label}”, ${describeRuns(run)}`);
  return failing.length > 0 ? asSentence(failing.slice(0, 2).join('; ')) : undefined;
}

/** For a single run that is no example, by the id of its environment. */
export const environmentStatements: Readonly<Partial<Record<string, ResultStatement>>> = {
  workflow: describeWorkflow,
};

/** For compared runs that are not an example's, by the id of their environment. */
export const comparisonStatements: Readonly<Partial<Record<string, ResultStatement>>> = {
  attempts: listAttempts,
  workflow: describeFailingWorkflows,
};
