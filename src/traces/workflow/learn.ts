/** Learns a workflow from recorded runs of a LangGraph graph. */
import { rollup } from 'd3';
import {
  type AssumableField,
  MAX_NODES,
  START,
  type Workflow,
  type WorkflowNode,
} from '../../engine/contract/workflow.ts';
import { planWorkflow } from '../../engine/modules/environments/workloads/workflow/plan.ts';
import type { ServerLaw } from '../../engine/modules/environments/workloads/workflow/server.ts';
import { countOf, listSome, withContext } from '../../input/report.ts';
import { type Bill, createBill } from '../analysis/cost.ts';
import type { Trace } from '../model.ts';
import { round } from '../values.ts';
import { learnNode, type Observation, observeNodes, type WorkRule } from './nodes.ts';
import {
  attemptsOf,
  findWideNodes,
  isGraphTrace,
  MIN_RUNS,
  type RecordedRun,
  recordRuns,
  visitsOf,
} from './runs.ts';
import { describeSharing, findSharedServers, fitServer, type SharedServer } from './sharing.ts';
import { learnStructure } from './structure.ts';

/** A width with fewer runs than this does not show the effect of the width. */
const MIN_RUNS_PER_WIDTH = 3;
/** Tokens are predicted only if this share of the model calls records them. */
const MIN_USAGE_SHARE = 0.9;
const TOTAL_WORK_WARNING =
  'Instructions that every copy repeats count as shared work, so a larger width will use more tokens than predicted. Runs at a second width show how many.';

/** The runs to learn from, with what is decided once and holds for every resample of them. */
export interface Pilot {
  runs: RecordedRun[];
  /** The nodes whose copies follow the width. */
  wideNodes: Set<string>;
  /** Whether the runs have enough widths to learn their effect. */
  variesWidth: boolean;
  /** Set if the calls slow each other. */
  server?: SharedServer;
  warnings: string[];
}

export interface LearnedWorkflow {
  /** Without prices. */
  workflow: Workflow;
  /** Set if the calls slow each other. */
  server?: ServerLaw;
  /** The recorded widths in ascending order. Empty if no node has a fan-out. */
  widths: number[];
  /** Set if the runs have one width, so that a prediction for another rests on `work`. */
  needsWork: boolean;
  work?: WorkRule;
  hasTokens: boolean;
  recorded: { width: number; seconds: number; tokens: number }[];
  /** The model calls of each node, with their recorded costs and without. */
  bills: Map<string, { paid: Bill; listed: Bill }>;
  warnings: string[];
}

/** A simulated workflow has one server, so the slowdown of one model among several is only reported. */
function readServer(traces: readonly Trace[]): Pick<Pilot, 'server' | 'warnings'> {
  const servers = findSharedServers(traces);
  const calls = traces.flatMap(({ spans }) => spans.filter(({ kind, usage }) => kind === 'llm' && usage));
  const isOneServer = new Set(calls.map(({ model }) => model)).size === 1;
  const consequence = isOneServer
    ? 'The prediction includes this, for one run at a time. A full KV cache is not predicted: give the server’s slots as the concurrency.'
    : 'With several models, the prediction leaves this out, and is too low at a larger width.';
  return {
    server: isOneServer ? servers.at(0) : undefined,
    warnings: servers.map((server) => `${describeSharing(server)} ${consequence}`),
  };
}

/** Throws a RangeError unless the traces hold enough runs of a LangGraph graph. */
export function readPilot(traces: readonly Trace[]): Pilot {
  if (!traces.some(isGraphTrace))
    throw new RangeError(
      'the traces have no graph metadata; expected LangGraph runs whose nodes are spans with langgraph_node, langgraph_step and langgraph_checkpoint_ns',
    );
  const runs = recordRuns(traces);
  if (runs.length < MIN_RUNS)
    throw new RangeError(`${countOf(runs.length, 'finished LangGraph runs')}; expected at least ${MIN_RUNS}`);
  const nodeCount = new Set(runs.flatMap(visitsOf).map(({ node }) => node)).size;
  if (nodeCount > MAX_NODES) throw new RangeError(`${nodeCount} nodes; expected at most ${MAX_NODES}`);
  const counts = rollup(
    runs,
    ({ length }) => length,
    ({ width }) => width,
  );
  const omitted = traces.length - runs.length;
  const { server, warnings } = readServer(traces);
  if (omitted > 0) warnings.push(`Traces without a finished LangGraph run, which are left out: ${omitted}.`);
  return {
    runs,
    wideNodes: findWideNodes(runs),
    variesWidth: [...counts.values()].filter((count) => count >= MIN_RUNS_PER_WIDTH).length > 1,
    server,
    warnings,
  };
}

function describeDoubts(name: string, observations: readonly Observation[], isWide: boolean): string[] {
  const visits = observations.map(({ visit }) => visit);
  const waited = visits.filter(({ copies }) => {
    const firstEnd = Math.min(...copies.map(([first]) => first.end));
    return copies.some(([first]) => first.start > firstEnd && first.modelCalls.length > 0);
  });
  return [
    attemptsOf(visits).some(({ modelCalls }) => modelCalls.length > 1) &&
      `${name} makes several model calls, which are simulated as one.`,
    !isWide &&
      visits.some(({ copies }) => copies.length !== visits[0].copies.length) &&
      `The copies of ${name} vary apart from the width, and their mean is used.`,
    2 * waited.length > visits.length &&
      `Copies of ${name} waited for one another. The simulation starts them together unless you set a limit.`,
  ].filter((doubt) => doubt !== false);
}

/** The part of learning that is repeated for each resample. */
export function fitWorkflow({ runs, wideNodes, variesWidth, server: shared }: Pilot, work?: WorkRule) {
  const server =
    shared &&
    fitServer(
      shared,
      attemptsOf(runs.flatMap(visitsOf)).flatMap(({ modelCalls }) => modelCalls),
    );
  const { next, joins, ambiguous } = learnStructure(runs);
  const observations = observeNodes(runs);
  const nodes = Array.from(observations, ([name, own]): [string, WorkflowNode] => {
    const isWide = wideNodes.has(name);
    const node = learnNode(own, { runCount: runs.length, isWide, variesWidth, work, server });
    // A source whose only visits ended failed runs has no recorded successors.
    const join = joins.get(name)?.filter((source) => next.has(source));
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
  const workflow: Workflow = {
    schedule: 'steps',
    nodes: { [START]: { next: next.get(START) }, ...Object.fromEntries(nodes) },
  };
  return { workflow, server: server?.law, observations, ambiguous };
}

/** Throws a RangeError if the engine cannot run the result. */
export function learnFromPilot(pilot: Pilot, work?: WorkRule): LearnedWorkflow {
  const { runs, wideNodes, variesWidth } = pilot;
  const { workflow, server, observations, ambiguous } = fitWorkflow(pilot, work);
  withContext('the learned workflow', () => planWorkflow(workflow));
  const callsByNode = Array.from(observations, ([name, own]) => ({
    name,
    calls: attemptsOf(own.map(({ visit }) => visit))
      .filter(({ hasFailed }) => !hasFailed)
      .flatMap(({ modelCalls }) => modelCalls),
  }));
  const calls = callsByNode.flatMap((node) => node.calls);
  const hasTokens = calls.filter(({ usage }) => usage).length >= MIN_USAGE_SHARE * calls.length;
  const needsWork = wideNodes.size > 0 && !variesWidth;
  const warnings = [
    ...pilot.warnings,
    ...Array.from(
      ambiguous,
      ([name, sources]) => `The traces do not show which of ${listSome(sources)} leads to ${name}.`,
    ),
    ...[...observations].flatMap(([name, own]) => describeDoubts(name, own, wideNodes.has(name))),
    ...(hasTokens ? [] : ['Many model calls record no tokens, so tokens and cost are not predicted.']),
    ...(needsWork && work === 'total' ? [TOTAL_WORK_WARNING] : []),
    ...(work && !needsWork
      ? [`work=${work} is ignored: it applies only to a fan-out with one recorded width.`]
      : []),
  ];
  return {
    workflow,
    server,
    widths: wideNodes.size > 0 ? [...new Set(runs.map(({ width }) => width))].toSorted((a, b) => a - b) : [],
    needsWork,
    work: needsWork ? work : undefined,
    hasTokens,
    recorded: runs.map((run) => ({
      width: run.width,
      seconds: round(run.seconds, 4),
      tokens: attemptsOf(visitsOf(run)).reduce((total, { input, output }) => total + input + output, 0),
    })),
    bills: new Map(
      callsByNode.map(({ name, calls: own }) => [
        name,
        { paid: createBill(own), listed: createBill(own.map((call) => ({ ...call, cost: undefined }))) },
      ]),
    ),
    warnings,
  };
}
