/**
 * Learns a workflow from recorded runs (the pilot): the graph of its nodes, and each node's time and tokens. A
 * run's width is the number of copies in its fan-out. `learnFromPilot` is the entry point.
 */
import {
  type AssumableField,
  START,
  type Workflow,
  type WorkflowNode,
} from '../../../engine/contract/workflow.ts';
import { planWorkflow } from '../../../engine/modules/environments/workloads/workflow/plan.ts';
import type { ServerLaw } from '../../../engine/modules/environments/workloads/workflow/server.ts';
import { listSome, withContext } from '../../../input/report.ts';
import { type Bill, createBill } from '../analysis/cost.ts';
import { MIN_USAGE_SHARE } from '../build/usage.ts';
import type { Span } from '../model.ts';
import { round } from '../values.ts';
import { compareWithRecording, type RunTotals } from './comparison.ts';
import { type Doubts, findDoubts } from './doubts.ts';
import { learnNode, observeNodes, type WorkRule } from './nodes.ts';
import type { Pilot } from './pilot.ts';
import { attemptsOf, callsOf, lengthOf, type RecordedRun, visitsOf } from './runs.ts';
import { fitServer } from './sharing.ts';
import { learnStructure } from './structure.ts';

const TOTAL_WORK_WARNING =
  'Instructions that every copy repeats count as shared work, so a larger width will use more tokens than predicted. Runs at a second width show how many.';

export interface LearnedWorkflow extends Doubts {
  /** Without prices. */
  workflow: Workflow;
  /** Set if the calls slow each other. */
  server?: ServerLaw;
  /** Set if the recorded runs had a limit on concurrent calls. */
  concurrency?: number;
  /** The recorded widths in ascending order. Empty if no node has a fan-out. */
  widths: number[];
  /** Set if the runs have one width, so that a prediction for another rests on `work`. */
  needsWork: boolean;
  work?: WorkRule;
  hasTokens: boolean;
  /** The simulated tokens are far from the recorded ones. */
  missesTokens: boolean;
  recorded: RunTotals[];
  /** Two bills for each node's model calls: `paid` uses their recorded costs, and `listed` only their tokens. */
  bills: Map<string, { paid: Bill; listed: Bill }>;
}

/** Fits the graph and the nodes. `predict.ts` repeats this on resampled runs to get intervals. */
export function fitWorkflow(pilot: Pilot, work?: WorkRule) {
  const { runs, schedule, wideNodes, variesWidth } = pilot;
  const server = pilot.server && fitServer(pilot.server, callsOf(runs.flatMap(visitsOf)));
  const { next, joins, ambiguous, junctions } = learnStructure(runs, schedule);
  const observations = observeNodes(runs);
  const nodes = Array.from(observations, ([name, own]): [string, WorkflowNode] => {
    const isWide = wideNodes.has(name);
    const node = learnNode(own, { runCount: runs.length, isWide, variesWidth, work, server });
    // A source whose only visits ended failed runs has no recorded successors.
    const join = joins.get(name)?.filter((source) => next.has(source));
    // With one recorded width, how these fields depend on the width is assumed and not measured.
    const assumed: AssumableField[] = node.tool ? ['seconds'] : ['input', 'output'];
    return [
      name,
      {
        ...node,
        ...(join && { join }),
        ...(next.has(name) && { next: next.get(name) }),
        ...(isWide && !variesWidth && { assumed }),
      },
    ];
  });
  // A junction is an added node without work, which joins several nodes and then draws one branch for them all.
  for (const name of junctions)
    nodes.push([name, { instant: true, join: joins.get(name), next: next.get(name) }]);
  const workflow: Workflow = {
    schedule,
    // A source of a join may lie on a branch that was not taken.
    ...(schedule === 'eager' && { joins: 'inclusive' }),
    nodes: { [START]: { next: next.get(START) }, ...Object.fromEntries(nodes) },
  };
  return { workflow, server: server?.law, observations, ambiguous };
}

const totalsOf = (run: RecordedRun): RunTotals => ({
  width: run.width,
  seconds: round(lengthOf(run), 4),
  tokens: attemptsOf(visitsOf(run)).reduce((total, { input, output }) => total + input + output, 0),
});

const createBills = (calls: readonly Span[]): { paid: Bill; listed: Bill } => ({
  paid: createBill(calls),
  listed: createBill(calls.map((call) => ({ ...call, cost: undefined }))),
});

/** Throws a RangeError if the engine cannot run the result. */
export function learnFromPilot(pilot: Pilot, work?: WorkRule): LearnedWorkflow {
  const { runs, widths, wideNodes, variesWidth, concurrency } = pilot;
  const { workflow, server, observations, ambiguous } = fitWorkflow(pilot, work);
  // Planning validates the workflow. The plan itself is not needed.
  withContext('the learned workflow', () => planWorkflow(workflow));
  const callsByNode = Array.from(observations, ([name, own]) => ({
    name,
    calls: attemptsOf(own.map(({ visit }) => visit))
      .filter(({ hasFailed }) => !hasFailed)
      .flatMap(({ modelCalls }) => modelCalls),
  }));
  const calls = callsByNode.flatMap((node) => node.calls).filter(({ error }) => !error);
  const hasTokens = calls.filter(({ usage }) => usage).length >= MIN_USAGE_SHARE * calls.length;
  const needsWork = wideNodes.size > 0 && !variesWidth;
  const recorded = runs.map(totalsOf);
  const doubts = findDoubts(pilot, observations);
  const isNoWorkflow = doubts.isMixed || pilot.hasLoneNodes;
  const warnings = [...pilot.warnings];
  for (const [name, sources] of ambiguous)
    warnings.push(`The traces do not show which of ${listSome(sources)} leads to ${name}.`);
  const comparison = compareWithRecording({ workflow, server, concurrency, recorded });
  warnings.push(...doubts.warnings, ...comparison.warnings);
  if (!hasTokens) warnings.push('Many model calls record no tokens, so tokens and cost are not predicted.');
  if (needsWork && work === 'total') warnings.push(TOTAL_WORK_WARNING);
  if (!needsWork && work)
    warnings.push(`work=${work} is ignored: it applies only to a fan-out with one recorded width.`);
  return {
    workflow,
    server,
    concurrency,
    widths,
    needsWork,
    work: needsWork ? work : undefined,
    hasTokens,
    recorded,
    bills: new Map(callsByNode.map((node) => [node.name, createBills(node.calls)])),
    ...doubts,
    missesTime: doubts.missesTime || isNoWorkflow || comparison.missed.has('seconds'),
    missesTokens: isNoWorkflow || comparison.missed.has('tokens'),
    warnings,
  };
}
