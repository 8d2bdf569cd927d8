/**
 * Reads the pilot: the recorded runs from which a workflow is learned. A run's width is the number of copies in its
 * fan-out, and a wide node is one whose copies follow the width. `readPilot` is the entry point.
 */
import { group, max, rollup } from 'd3';
import { MAX_CALLS, MAX_NODES, type Workflow } from '../../../engine/contract/workflow.ts';
import { countOf, listSome } from '../../../input/report.ts';
import type { Trace } from '../model.ts';
import { findLimit } from './counts.ts';
import { findIndependence, orderVisits, runsInSteps } from './order.ts';
import {
  attemptsOf,
  callsOf,
  combineAttempts,
  countConcurrent,
  MIN_RUNS,
  MIN_RUNS_PER_WIDTH,
  type RecordedRun,
  type Visit,
  visitsOf,
} from './runs.ts';
import { describeSharing, findSharedServers, type SharedServer } from './sharing.ts';
import { findTasks } from './tasks.ts';
import { findRunTrees } from './trees.ts';
import { findVisits } from './visits.ts';
import { assignWidths, findWideNodes } from './widths.ts';

/** The runs to learn from, with what is decided once and holds for every resample of them. */
export interface Pilot {
  runs: RecordedRun[];
  /** Whether a node waits for the whole previous step ('steps'), or only for the nodes that lead to it ('eager'). */
  schedule: Workflow['schedule'];
  /** In ascending order. Empty if no node has a fan-out. */
  widths: number[];
  /** The nodes whose copies follow the width. */
  wideNodes: Set<string>;
  /** Whether the runs have enough widths to learn their effect. */
  variesWidth: boolean;
  /** Set if the runs had a limit on concurrent calls. */
  concurrency?: number;
  /** Set if the calls slow each other. */
  server?: SharedServer;
  /** The calls of one model among several slow each other, which a workflow with its one server cannot express. */
  hasOmittedServer: boolean;
  /** Most nodes occur in one run only, so that their laws describe no other run. */
  hasLoneNodes: boolean;
  warnings: string[];
}

function recordRuns(traces: readonly Trace[]): RecordedRun[] {
  const trees = findRunTrees(traces);
  if (trees.length < MIN_RUNS)
    throw new RangeError(
      `${countOf(trees.length, 'finished runs')}; expected at least ${MIN_RUNS}, each a trace of timed spans with model calls. Session logs and chat histories give no workflow, but one with times can be replayed`,
    );
  const tasks = findTasks(trees);
  const longest = max(tasks, ({ length }) => length) ?? 0;
  if (longest > MAX_CALLS) throw new RangeError(`a run has ${longest} tasks; expected at most ${MAX_CALLS}`);
  const visits = findVisits(tasks, trees);
  const nodes = [...new Set(visits.flat().map(({ node }) => node))];
  if (nodes.length > MAX_NODES)
    throw new RangeError(
      `${nodes.length} nodes (${listSome(nodes)}); expected at most ${MAX_NODES}, with names that recur from run to run`,
    );
  // Tells which visits can run side by side, even where one happened to end before the other began.
  const areIndependent = findIndependence(visits);
  return assignWidths(
    trees.map(({ start, end, hasFailed, file }, run) => {
      const steps = orderVisits(visits[run], start, areIndependent);
      // `assignWidths` replaces this width.
      return { start, end, steps, width: 1, hasFailed, file };
    }),
  );
}

/** Throws a RangeError for unrelated traces, and warns if most nodes occur in one run only. */
function checkRecurrence(runs: readonly RecordedRun[]): string[] {
  const runCounts = rollup(
    runs.flatMap((run) => [...new Set(visitsOf(run).map(({ node }) => node))]),
    ({ length }) => length,
    (node) => node,
  );
  const lone = [...runCounts.keys()].filter((node) => runCounts.get(node) === 1);
  if (2 * lone.length <= runCounts.size) return [];
  // If even the most common node is in at most half of the runs, they are not runs of one workflow.
  const areUnrelated = 2 * (max(runCounts.values()) ?? 0) <= runs.length;
  const finding = `${lone.length} of ${runCounts.size} nodes occur in one run only (${listSome(lone)})`;
  if (areUnrelated) throw new RangeError(`${finding}; expected runs of one workflow, whose span names recur`);
  return [`${finding}, so nothing is predicted. Copies of a node need the same name in every run.`];
}

function readServer(
  traces: readonly Trace[],
  visits: readonly Visit[],
): Pick<Pilot, 'server' | 'hasOmittedServer' | 'warnings'> {
  const nodes = new Map(visits.flatMap((visit) => callsOf([visit]).map((call) => [call, visit.node])));
  const servers = findSharedServers(traces, nodes);
  const calls = traces.flatMap(({ spans }) => spans.filter(({ kind, usage }) => kind === 'llm' && usage));
  const isOneServer = new Set(calls.map(({ model }) => model)).size === 1;
  const consequence = isOneServer
    ? 'The prediction includes this, for one run at a time. A full KV cache is not predicted: in the simulation, limit the concurrent calls to the server’s slots.'
    : 'With several models, the simulation leaves this out.';
  return {
    server: isOneServer ? servers.at(0) : undefined,
    hasOmittedServer: !isOneServer && servers.length > 0,
    warnings: servers.map((server) => `${describeSharing(server)} ${consequence}`),
  };
}

/** The wide nodes whose copies did not all start at once, each with the most copies that ran together. */
function findLimitedNodes(visits: readonly Visit[], wideNodes: ReadonlySet<string>): Map<string, number> {
  const limits = [...group(visits, ({ node }) => node)].flatMap(([node, own]): [string, number][] => {
    const counts = own.map(({ copies }) => ({
      copies: copies.length,
      concurrent: countConcurrent(copies.flat()),
    }));
    const limit = wideNodes.has(node) && findLimit(counts);
    return limit ? [[node, limit]] : [];
  });
  return new Map(limits);
}

/**
 * Where recorded copies waited for one another, makes the simulated ones wait too. If the same number limited all
 * model calls, it becomes the concurrency. Otherwise copies that ran in turn become one call that grows with the
 * width.
 */
function preserveQueueing(pilot: Pilot): Pilot {
  const { runs, wideNodes, variesWidth, warnings } = pilot;
  const visits = runs.flatMap(visitsOf);
  const limited = findLimitedNodes(visits, wideNodes);
  if (limited.size === 0) return pilot;
  const peak = max(runs, (run) => countConcurrent(callsOf(visitsOf(run))));
  const callsModel = (name: string): boolean =>
    callsOf(visits.filter(({ node }) => node === name)).length > 0;
  if ([...limited].every(([name, limit]) => limit === peak && callsModel(name))) {
    const warning = `Copies of ${listSome([...limited.keys()])} ran ${peak === 1 ? 'one' : `at most ${peak}`} at a time, so the concurrency is ${peak} unless you set another. With 0 they start together, and are assumed to be as fast as now.`;
    return { ...pilot, concurrency: peak, warnings: [...warnings, warning] };
  }
  const series = [...limited.keys()].filter((name) => variesWidth && limited.get(name) === 1);
  for (const visit of visits)
    if (series.includes(visit.node)) {
      visit.copies = [[combineAttempts(attemptsOf([visit]))]];
      visit.isSeries = true;
    }
  return {
    ...pilot,
    wideNodes: new Set([...wideNodes].filter((name) => !series.includes(name))),
    warnings: [
      ...warnings,
      ...series.map(
        (name) => `Copies of ${name} ran in turn, and are simulated as one call that grows with the width.`,
      ),
    ],
  };
}

/** Throws a RangeError unless the traces hold enough runs of one workflow. */
export function readPilot(traces: readonly Trace[]): Pilot {
  const runs = recordRuns(traces);
  const runsByWidth = rollup(
    runs,
    ({ length }) => length,
    ({ width }) => width,
  );
  const omitted = traces.length - runs.length;
  const { server, hasOmittedServer, warnings } = readServer(traces, runs.flatMap(visitsOf));
  if (omitted > 0)
    warnings.push(`Traces without a finished run of the workflow, which are left out: ${omitted}.`);
  const ofLoneNodes = checkRecurrence(runs);
  warnings.push(...ofLoneNodes);
  const wideNodes = findWideNodes(runs);
  return preserveQueueing({
    runs,
    schedule: runs.every(runsInSteps) ? 'steps' : 'eager',
    widths: wideNodes.size > 0 ? [...runsByWidth.keys()].toSorted((a, b) => a - b) : [],
    wideNodes,
    variesWidth: [...runsByWidth.values()].filter((count) => count >= MIN_RUNS_PER_WIDTH).length > 1,
    server,
    hasOmittedServer,
    hasLoneNodes: ofLoneNodes.length > 0,
    warnings,
  });
}
