/** A workflow that was learned from traces, as a Playground document. It holds node names and numbers only. */
import { quantile } from 'd3';
import type { Value } from '../../../engine/contract/params.ts';
import type { Workflow } from '../../../engine/contract/workflow.ts';
import { serverValues } from '../../../engine/modules/environments/workloads/workflow/server.ts';
import { WORKFLOW_SCENARIO } from '../../../input/workflow/scenario.ts';
import { MAX_MEASUREMENT_ROWS } from '../../../input/measurements/table.ts';
import { round } from '../values.ts';
import type { LearnedWorkflow } from './learn.ts';
import type { MeasuredData, PlaygroundDocument } from '../../../content/schema/document.ts';
import { workflowView } from '../../../document/links/workflowView.ts';

/** By the id of the workflow's scaling measure. */
const COLUMNS = { time: 'Time (s)', tokens: 'Tokens', median: 'Median time (s)', p95: 'p95 time (s)' };
/** The number of parallel copies where the workflow fans out. The scenario's `agents` sets it. */
const WIDTH = 'Width';

/** One row per run, and one per width with its percentiles. A row has the width and then `COLUMNS`, or null in their place. */
function recordedRuns({ recorded, widths, hasTokens, work }: LearnedWorkflow): MeasuredData {
  // If there are too many runs for the table, only one in `stride` is listed.
  const stride = Math.ceil(recorded.length / (MAX_MEASUREMENT_ROWS - widths.length));
  const runs = recorded
    .filter((_, index) => index % stride === 0)
    .map(({ width, seconds, tokens }) => [width, seconds, hasTokens ? tokens : null, null, null]);
  const percentiles = widths.map((width) => {
    const times = recorded.filter((run) => run.width === width).map(({ seconds }) => seconds);
    const percentile = (share: number): number => round(quantile(times, share) ?? 0, 4);
    return [width, null, null, percentile(0.5), percentile(0.95)];
  });
  return {
    name: 'recorded runs',
    columns: [WIDTH, ...Object.values(COLUMNS)],
    rows: [...runs, ...percentiles],
    x: WIDTH,
    y: COLUMNS.time,
    kind: 'time',
    measures: COLUMNS,
    ...(work && { work }),
  };
}

/** The settings under which the prediction is not withheld. Undefined if that is all of them. */
function findRestrictions(learned: LearnedWorkflow): Workflow['holdsFor'] {
  const { missesTime, missesTokens, widthObstacle, widths, limitWarnings, concurrency } = learned;
  if (missesTime || missesTokens) return { width: [] };
  const misapplied = new Set(limitWarnings.flatMap(({ limits }) => limits));
  if (!widthObstacle && misapplied.size === 0) return undefined;
  return {
    ...(widthObstacle && { width: widths }),
    // A limit that the recorded runs had too is already part of their times.
    ...(misapplied.has('concurrency') && { concurrency: concurrency ? [0, concurrency] : [0] }),
    ...(misapplied.has('requestsPerMinute') && { requestsPerMinute: [0] }),
  };
}

/**
 * It opens in Scaling beside the recorded runs, unless there is no width to vary or none can be predicted
 * (`widthObstacle`). `priced` is the learned graph with prices. The last argument overrides the width, which defaults
 * to the largest one recorded, and parameters of the environment.
 */
export function learnedWorkflowDocument(
  learned: LearnedWorkflow,
  priced: Workflow,
  { width = learned.widths.at(-1) ?? 1, ...limits }: Readonly<Record<string, Value>> = {},
): PlaygroundDocument {
  const scenario = {
    ...WORKFLOW_SCENARIO,
    title: 'Your workflow',
    agents: Number(width),
    environment: {
      ...WORKFLOW_SCENARIO.environment,
      ...serverValues(learned.server),
      ...(learned.concurrency && { concurrency: learned.concurrency }),
      ...limits,
      graph: JSON.stringify({ ...priced, holdsFor: findRestrictions(learned) }),
    },
  };
  const view = workflowView(scenario);
  const canScale = learned.widths.length > 0 && !learned.widthObstacle;
  return {
    scenario,
    commands: [],
    pinned: [],
    view: {
      ...view,
      ...(canScale && { main: 'scaling', measured: recordedRuns(learned) }),
    },
  };
}
