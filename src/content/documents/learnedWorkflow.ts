/** A workflow that was learned from traces, as a Playground document. It holds node names and numbers only. */
import type { Value } from '../../engine/contract/params.ts';
import type { Workflow } from '../../engine/contract/workflow.ts';
import { WORKFLOW_SCENARIO } from '../../input/workflow/scenario.ts';
import { MAX_MEASUREMENT_ROWS } from '../../input/measurements/table.ts';
import type { LearnedWorkflow } from '../../traces/workflow/learn.ts';
import type { MeasuredData, PlaygroundDocument } from './document.ts';

function recordedRuns({ recorded, hasTokens }: LearnedWorkflow): MeasuredData {
  const [x, y] = ['Width', 'Time (s)'];
  const stride = Math.ceil(recorded.length / MAX_MEASUREMENT_ROWS);
  return {
    name: 'recorded runs',
    columns: hasTokens ? [x, y, 'Tokens'] : [x, y],
    rows: recorded
      .filter((_, index) => index % stride === 0)
      .map(({ width, seconds, tokens }) => (hasTokens ? [width, seconds, tokens] : [width, seconds])),
    x,
    y,
    kind: 'time',
  };
}

/** It opens in Scaling beside the recorded runs, unless there is no width to vary. */
export function learnedWorkflowDocument(
  learned: LearnedWorkflow,
  priced: Workflow,
  { width = learned.widths.at(-1) ?? 1, ...limits }: Readonly<Record<string, Value>> = {},
): PlaygroundDocument {
  const hasWidth = learned.widths.length > 0;
  const controls = ['environment.concurrency', 'environment.tokensPerMinute', 'environment.whenFull'];
  return {
    scenario: {
      ...WORKFLOW_SCENARIO,
      title: 'Your workflow',
      agents: Number(width),
      environment: { ...WORKFLOW_SCENARIO.environment, ...limits, graph: JSON.stringify(priced) },
    },
    commands: [],
    pinned: [],
    view: hasWidth
      ? { main: 'scaling', controls: ['agents', ...controls], measured: recordedRuns(learned) }
      : { main: 'environment', controls },
  };
}
