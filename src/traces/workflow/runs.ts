/** Reduces LangGraph traces to runs, each a list of steps in which some nodes were visited. */
import { group, greatest, max, min, sum, variance } from 'd3';
import { createNamer } from '../../input/workflow/shape.ts';
import type { GraphTask, Span, Trace } from '../model.ts';
import { TOOL_NODE } from '../readers/attributes/names.ts';
import { getOrCreate } from '../values.ts';

/** Fewer runs than this give no useful distribution. */
export const MIN_RUNS = 5;
/** A node's copies follow the width if they equal it in this share of its visits. */
const WIDTH_AGREEMENT = 0.9;
const ENTRY_NODE = '__start__';
const ABORT = /AbortError|CancelledError/;

/** One try of a task. Tokens are summed over the model calls in it. */
export interface Attempt {
  start: number;
  end: number;
  hasFailed: boolean;
  /** It failed only because another task had failed the run. */
  isAborted: boolean;
  input: number;
  output: number;
  modelCalls: Span[];
}

export interface Visit {
  node: string;
  /** The attempts of each copy, in order. */
  copies: Attempt[][];
  /** The sources that a `join:` trigger names. */
  joins: string[];
  /** Whether `Send` started it. */
  isSent: boolean;
  /** Seconds that the framework took between the previous step and this one. */
  delay: number;
}

export interface RecordedRun {
  steps: Visit[][];
  width: number;
  seconds: number;
  hasFailed: boolean;
  file: string;
}

interface TaskSpan {
  task: GraphTask;
  attempt: Attempt;
}

export const visitsOf = ({ steps }: RecordedRun): Visit[] => steps.flat();

export const attemptsOf = (visits: readonly Visit[]): Attempt[] =>
  visits.flatMap(({ copies }) => copies.flat());

/** The outermost span of each attempt, by the index of the span around them: one entry for each run of a graph. */
function findTasks({ spans }: Trace): Map<number, TaskSpan[]> {
  const tasks = new Map<number, TaskSpan[]>();
  const enclosing: (Attempt | undefined)[] = [];
  for (const span of spans) {
    const { graphTask: task, parent, start, end, kind, usage } = span;
    let attempt = enclosing[parent];
    if (!attempt && task && task.node !== ENTRY_NODE) {
      const runError: string | undefined = spans[parent]?.error;
      const isAborted = runError !== undefined && span.error !== runError && ABORT.test(span.error ?? '');
      attempt = {
        start,
        end,
        hasFailed: Boolean(span.error),
        isAborted,
        input: 0,
        output: 0,
        modelCalls: [],
      };
      getOrCreate(tasks, parent, () => []).push({ task, attempt });
    }
    enclosing.push(attempt);
    if (!attempt || (kind !== 'llm' && !usage)) continue;
    attempt.modelCalls.push(span);
    attempt.input += usage?.input ?? 0;
    attempt.output += usage?.output ?? 0;
  }
  return tasks;
}

function collectSteps(
  tasks: readonly TaskSpan[],
  begin: number,
  nameOf: (node: string) => string,
): Visit[][] {
  const ordered = tasks.toSorted((a, b) => a.task.step - b.task.step || a.attempt.start - b.attempt.start);
  let previousEnd = begin;
  return Array.from(group(ordered, ({ task }) => task.step).values(), (step) => {
    const delay = Math.max(0, (min(step, ({ attempt }) => attempt.start) ?? 0) - previousEnd);
    previousEnd = max(step, ({ attempt }) => attempt.end) ?? previousEnd;
    return Array.from(
      group(step, ({ task }) => task.node),
      ([node, own]) => {
        const { triggers } = own[0].task;
        const sources = triggers.find((trigger) => trigger.startsWith('join:'))?.split(':')[1];
        return {
          node: nameOf(node),
          copies: Array.from(group(own, ({ task }) => task.id).values(), (tries) =>
            tries.map(({ attempt }) => attempt),
          ),
          joins: sources?.split('+').map(nameOf) ?? [],
          isSent: triggers.includes('__pregel_push'),
          delay,
        };
      },
    );
  });
}

/** A prebuilt agent's parallel tool calls are the model's choice, and no width that a user could set. */
const isFanOut = ({ node, isSent, copies }: Visit): boolean =>
  node !== TOOL_NODE && (isSent || copies.length > 1);

/** The nodes whose number of copies is the width of each run. */
export function findWideNodes(runs: readonly RecordedRun[]): Set<string> {
  const visits = runs.flatMap((run) => visitsOf(run).map((visit) => ({ visit, width: run.width })));
  const wide = [...group(visits, ({ visit }) => visit.node)].filter(
    ([, own]) =>
      own.some(({ visit }) => isFanOut(visit)) &&
      sum(own, ({ visit, width }) => Number(visit.copies.length === width)) >= WIDTH_AGREEMENT * own.length,
  );
  return new Set(wide.map(([node]) => node));
}

/** Each run's width if `node` sets it: its copies in the first visit, or NaN. */
const withWidthsOf = (runs: readonly RecordedRun[], node: string): RecordedRun[] =>
  runs.map((run) => ({
    ...run,
    width: visitsOf(run).find((visit) => visit.node === node)?.copies.length ?? Number.NaN,
  }));

/** A run that took a branch without the fan-out gets a width from the runs in its file, or else its folder. */
function fillWidths(runs: readonly RecordedRun[]): void {
  const known = runs.filter(({ width }) => width > 0);
  const scopes = [
    (file: string) => file,
    (file: string) => file.split(/[/\\]/).slice(0, -1).join('/'),
    () => '',
  ];
  for (const scopeOf of scopes) {
    const neighbours = group(known, ({ file }) => scopeOf(file));
    const unknown = runs.filter(({ width }) => Number.isNaN(width));
    for (const [scope, own] of group(unknown, ({ file }) => scopeOf(file))) {
      const others = neighbours.get(scope) ?? [];
      if (others.length === 0) continue;
      for (const [i, run] of own.entries())
        run.width = others[Math.floor(((i + 0.5) * others.length) / own.length)].width;
    }
  }
}

/** The width is the fan-out that is steady within a run and varies most between runs. Without one it is 1. */
function assignWidths(runs: RecordedRun[]): RecordedRun[] {
  const fanned = runs.flatMap(visitsOf).filter(isFanOut);
  const candidates = [...new Set(fanned.map(({ node }) => node))].flatMap((node) => {
    const assigned = withWidthsOf(runs, node);
    return findWideNodes(assigned).has(node) ? [assigned] : [];
  });
  const chosen = greatest(candidates, (assigned) => variance(assigned, ({ width }) => width) ?? 0);
  if (chosen) fillWidths(chosen);
  return chosen ?? runs;
}

/** Whether a trace has the times and the graph metadata that learning needs. */
export const isGraphTrace = ({ startedAt, spans }: Trace): boolean =>
  startedAt !== null &&
  spans.some(({ graphTask, kind }) => graphTask !== undefined && kind !== 'llm' && kind !== 'tool');

export const hasWorkflow = (traces: readonly Trace[]): boolean =>
  traces.filter(isGraphTrace).length >= MIN_RUNS;

/** The finished runs in the traces. */
export function recordRuns(traces: readonly Trace[]): RecordedRun[] {
  const createName = createNamer();
  const names = new Map<string, string>();
  const nameOf = (node: string): string => getOrCreate(names, node, () => createName(node));
  const runs = traces.filter(isGraphTrace).flatMap((trace) =>
    [...findTasks(trace)].flatMap(([parent, tasks]): RecordedRun[] => {
      // The graph's own span is exported last, so a run without it may be cut off.
      const graph: Span | undefined = trace.spans[parent];
      if (!graph || graph.unfinished) return [];
      const steps = collectSteps(tasks, graph.start, nameOf);
      const seconds = graph.end - graph.start;
      return [{ steps, width: 1, seconds, hasFailed: Boolean(graph.error), file: trace.file ?? '' }];
    }),
  );
  return assignWidths(runs);
}
