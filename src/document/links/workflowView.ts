/** How an imported or learned workflow opens. */
import { range, sum } from 'd3';
import { defaultsOf } from '../../engine/contract/params.ts';
import type { Scenario } from '../../engine/contract/scenario.ts';
import type { Workflow } from '../../engine/contract/workflow.ts';
import { params, planOf } from '../../engine/modules/environments/workloads/workflow/params.ts';
import { simulateRun } from '../../engine/modules/environments/workloads/workflow/simulate.ts';
import type { ViewSettings } from '../../content/schema/document.ts';
import { listWorkflowControls } from '../workflowControls.ts';

/** About this many runs have ended when the workflow opens, so that its means say something. */
const OPENING_RUNS = 40;
/** A run and the pause after it take at most this multiple of its time, plus a second. */
const WITH_PAUSE = 1.25;
/** The length of the timeline, as a multiple of the time at which it opens. */
const DURATION_FACTOR = 3;

/** The simulated time by which `OPENING_RUNS` runs of the workflow have ended. */
function findStart({ environment, agents, seed }: Scenario): number {
  const settings = { ...defaultsOf(params), ...environment, width: agents };
  const plan = planOf(settings);
  const seconds = sum(range(OPENING_RUNS), (serial) =>
    Math.max(settings.periodSeconds, WITH_PAUSE * simulateRun(plan, settings, seed, serial).seconds + 1),
  );
  return Number(seconds.toPrecision(2));
}

/** The scenario must hold a custom workflow. Cost is charted if every node with tokens has its own price. */
export function workflowView(scenario: Scenario): ViewSettings {
  const workflow: Workflow = JSON.parse(String(scenario.environment.graph));
  const nodes = Object.values(workflow.nodes);
  const billed = nodes.filter(({ input, output }) => input || output);
  const isPriced = billed.length > 0 && billed.every(({ price }) => price);
  const start = findStart(scenario);
  return {
    main: 'environment',
    subject: 'environment',
    charts: ['environment.seconds', isPriced ? 'environment.dollars' : 'environment.tokens'],
    controls: [
      ...listWorkflowControls(workflow),
      ...(workflow.holdsFor?.concurrency ? [] : ['environment.concurrency']),
      'environment.tokensPerMinute',
      'environment.whenFull',
    ],
    start,
    duration: DURATION_FACTOR * start,
  };
}
