/**
 * Simulates a learned workflow at the recorded settings, and says where it departs from the recorded runs. A run's width
 * is the number of parallel copies in its fan-out, and a visit is one execution of a node.
 */
import { deviation, greatest, group, max, mean, quantile, range, sum } from 'd3';
import { defaultsOf } from '../../../engine/contract/params.ts';
import type { Workflow } from '../../../engine/contract/workflow.ts';
import { params, type Settings } from '../../../engine/modules/environments/workloads/workflow/params.ts';
import {
  maxCalls,
  maxWidth,
  type Plan,
  planWorkflow,
} from '../../../engine/modules/environments/workloads/workflow/plan.ts';
import {
  type ServerLaw,
  serverValues,
} from '../../../engine/modules/environments/workloads/workflow/server.ts';
import { type Run, simulateRun } from '../../../engine/modules/environments/workloads/workflow/simulate.ts';
import { formatDuration, formatInteger } from '../display.ts';
import { thin } from './regression.ts';
import { MIN_RUNS_PER_WIDTH } from './runs.ts';

const SEED = 1;
const MAX_RUNS = 1000;
const MIN_RUNS = 40;
const MAX_SIMULATED_CALLS = 50_000;
const MAX_WIDTHS = 4;
/** A simulated mean is off if it misses the recorded one by this share, and by this many standard errors. */
const MAX_MISS = 0.15;
const MAX_STANDARD_ERRORS = 3;
/** A 95th percentile above this multiple of the slowest recorded run gets an explanation. */
const FAR_ABOVE = 1.25;

export interface RunTotals {
  width: number;
  seconds: number;
  tokens: number;
}

interface Learned {
  workflow: Workflow;
  server?: ServerLaw;
  concurrency?: number;
  recorded: readonly RunTotals[];
}

const settingsOf = ({ server, concurrency = 0 }: Learned, width: number): Settings => ({
  ...defaultsOf(params),
  ...serverValues(server),
  concurrency,
  width,
});

function simulateRuns(plan: Plan, settings: Settings): Run[] {
  const affordable = Math.floor(MAX_SIMULATED_CALLS / maxCalls(plan, settings.width));
  const count = Math.min(MAX_RUNS, Math.max(MIN_RUNS, affordable));
  return range(count).map((serial) => simulateRun(plan, settings, SEED, serial));
}

/** A node's seconds and visits per run, and the seconds that it `lost` to failed attempts and their backoff. */
function measureNode(runs: readonly Run[], node: number): { seconds: number; visits: number; lost: number } {
  /** The mean over the runs of a measure's total over the node's visits. */
  function average(measure: (run: Run, visit: number) => number): number {
    const totalOf = (run: Run): number =>
      sum(run.visits, (visit, index) => (visit.node === node ? measure(run, index) : 0));
    return mean(runs, totalOf) ?? 0;
  }
  return {
    // A visit counts only until the run's end, which is at `seconds`.
    seconds: average(({ readyAt, endedAt, seconds }, visit) =>
      Math.max(0, Math.min(endedAt[visit], seconds) - readyAt[visit]),
    ),
    visits: average(() => 1),
    lost: average(({ calls }, visit) => {
      // The copies of a visit run in parallel, so the one that lost most counts.
      const visitCalls = calls.filter((call) => call.visit === visit);
      return max(visitCalls, ({ failures }) => sum(failures, ({ seconds, wait }) => seconds + wait)) ?? 0;
    }),
  };
}

const p95Of = (runs: readonly Run[]): number => quantile(runs, 0.95, ({ seconds }) => seconds) ?? 0;

/** What sets the slowest of `runs` apart from `typical`, in the node that adds most to them. */
function explainTail({ nodes }: Plan, runs: readonly Run[], typical = runs): string {
  const p95 = p95Of(runs);
  const slowest = runs.filter(({ seconds }) => seconds >= p95);
  // Node 0 is the start.
  const measured = range(1, nodes.length).map((node) => ({
    name: nodes[node].name,
    slow: measureNode(slowest, node),
    usual: measureNode(typical, node),
  }));
  const { name, slow, usual } =
    greatest(measured, (one) => one.slow.seconds - one.usual.seconds) ?? measured[0];
  const excess = slow.seconds - usual.seconds;
  // The seconds that retries explain, and those that more visits of the usual length do.
  const byRetries = slow.lost - usual.lost;
  const byRepeats = (slow.visits - usual.visits) * (usual.seconds / usual.visits);
  if (byRetries > excess / 2) return `${name} fails and is retried`;
  if (byRepeats > excess / 2)
    return slow.visits > 1
      ? `${name} runs ${Math.round(slow.visits)} times`
      : `the branch to ${name} is taken`;
  return `${name} takes ${formatDuration(slow.seconds)} instead of ${formatDuration(usual.seconds)}`;
}

/** The end of a sentence, if the simulated mean is too far from the recorded one. */
function describeMiss(
  key: 'seconds' | 'tokens',
  simulated: readonly Run[],
  recorded: readonly RunTotals[],
): string | undefined {
  const [simulatedMean, recordedMean] = [
    mean(simulated, (run) => run[key]) ?? 0,
    mean(recorded, (run) => run[key]) ?? 0,
  ];
  // A few runs can agree by chance, so the larger spread counts.
  const spread = Math.max(
    deviation(recorded, (run) => run[key]) ?? 0,
    deviation(simulated, (run) => run[key]) ?? 0,
  );
  const allowed = Math.max(
    MAX_MISS * recordedMean,
    (MAX_STANDARD_ERRORS * spread) / Math.sqrt(recorded.length),
  );
  if (Math.abs(simulatedMean - recordedMean) <= allowed) return undefined;
  return key === 'seconds'
    ? `take ${formatDuration(simulatedMean)} on average, and the recorded ones ${formatDuration(recordedMean)}`
    : `use ${formatInteger(simulatedMean)} tokens on average, and the recorded ones ${formatInteger(recordedMean)}`;
}

/** The means that are off, at most one warning of those, and one of a percentile far above every recorded run. */
export function compareWithRecording(learned: Learned): {
  missed: Set<'seconds' | 'tokens'>;
  warnings: string[];
} {
  const { workflow, recorded } = learned;
  const plan = planWorkflow(workflow);
  const widestFirst = [...group(recorded, ({ width }) => width)].toSorted(([a], [b]) => b - a);
  // The largest width, and the others that have enough runs.
  const comparable = widestFirst.filter(
    ([width, recordedAtWidth], index) =>
      width <= maxWidth(plan) && (index === 0 || recordedAtWidth.length >= MIN_RUNS_PER_WIDTH),
  );
  const slowest = max(recorded, ({ seconds }) => seconds) ?? 0;
  const missed = new Set<'seconds' | 'tokens'>();
  let meanWarning: string | undefined;
  let tailWarning: string | undefined;
  for (const [width, recordedAtWidth] of thin(comparable, MAX_WIDTHS)) {
    const runs = simulateRuns(plan, settingsOf(learned, width));
    const place = widestFirst.length > 1 ? ` at width ${width}` : '';
    for (const key of ['seconds', 'tokens'] as const) {
      const difference = describeMiss(key, runs, recordedAtWidth);
      if (!difference || recordedAtWidth.length < MIN_RUNS_PER_WIDTH) continue;
      missed.add(key);
      meanWarning ??= `Simulated runs${place} ${difference}. The workflow misses part of their structure, so its simulation is unreliable.`;
    }
    if (p95Of(runs) > FAR_ABOVE * slowest)
      tailWarning ??= `The 95th percentile${place} is far above the slowest of the ${recorded.length} recorded runs, ${formatDuration(slowest)}. It comes from simulated runs that combine slow parts of different recorded ones, chiefly where ${explainTail(plan, runs)}. More runs would show whether that happens.`;
  }
  return { missed, warnings: [meanWarning, tailWarning].filter((warning) => warning !== undefined) };
}

/** Says where the time goes, if other settings than the recorded ones put the 95th percentile far above every run. */
export function explainPercentile(learned: Learned, settings: Settings): string | undefined {
  const { workflow, recorded } = learned;
  const plan = planWorkflow(workflow);
  const widest = Math.min(maxWidth(plan), max(recorded, ({ width }) => width) ?? 1);
  const runs = simulateRuns(plan, settings);
  const typical = simulateRuns(plan, settingsOf(learned, widest));
  const slowest = max(recorded, ({ seconds }) => seconds) ?? 0;
  if (p95Of(runs) <= Math.max(FAR_ABOVE * slowest, p95Of(typical))) return undefined;
  return `The 95th percentile is far above the slowest recorded run, ${formatDuration(slowest)}, chiefly because at these settings ${explainTail(plan, runs, typical)}.`;
}
