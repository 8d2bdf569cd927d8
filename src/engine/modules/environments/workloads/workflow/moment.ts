/**
 * What has happened in a workflow's run by some time, for its two pictures. A run is simulated in full when it
 * starts, so the pictures must leave out what is still to come.
 */
import { formatFixed } from '../../../../contract/format.ts';
import { listOpenQuestions } from '../../../../contract/workflowArrows.ts';
import type { CopyState } from '../../../../contract/workflowPicture.ts';
import { criticalPath } from './criticalPath.ts';
import type { Span } from './provider.ts';
import type { Run } from './simulate.ts';
import type { WorkflowState } from './state.ts';

export interface Moment {
  run: Run;
  /** Seconds since the run started. */
  time: number;
  isOver: boolean;
  /** The attempts and waits that have begun. */
  spans: Span[];
  /** The critical path up to the latest visit. A visit is one execution of a node, with a call for each copy. */
  criticalVisits: number[];
  /** For each visit on the critical path that has ended, the call that finished last. */
  criticalCalls: Set<number>;
}

/** While a question is open, what is right or wrong rests on a guess, and is not shown. */
const withoutResults = (run: Run): Run => ({
  ...run,
  visits: run.visits.map((visit) => ({ ...visit, verdict: undefined })),
  outcome: undefined,
});

export function momentOf(state: WorkflowState, now: number): Moment {
  const { plan, startedAt, isRunning } = state;
  const run = listOpenQuestions(plan.workflow).length > 0 ? withoutResults(state.run) : state.run;
  const time = isRunning ? Math.min(now - startedAt, run.seconds) : run.seconds;
  const spans = run.spans.filter(({ from }) => from <= time);
  const criticalVisits = criticalPath(run, isRunning ? latestVisit(run, time) : run.lastVisit);
  const onPath = new Set(criticalVisits);
  const lastCalls = new Map<number, number>();
  for (const { call, kind, to } of spans) {
    const { visit } = run.calls[call];
    const endedItsVisit = kind === 'attempt' && to === run.endedAt[visit] && to <= time;
    if (endedItsVisit && onPath.has(visit)) lastCalls.set(visit, call);
  }
  return { run, time, isOver: !isRunning, spans, criticalVisits, criticalCalls: new Set(lastCalls.values()) };
}

/** The visit that became ready most recently. */
function latestVisit({ readyAt }: Run, time: number): number {
  let latest = 0;
  for (const [visit, at] of readyAt.entries()) if (at <= time && at >= readyAt[latest]) latest = visit;
  return latest;
}

/** The state of a copy at `time`, given its latest span. A failure shows only once the attempt has ended. */
export function stateOf({ kind, to, fails }: Span, time: number): CopyState {
  if (kind !== 'attempt') return kind;
  if (to > time) return 'running';
  return fails ? 'failed' : 'done';
}

/** Whether the span is a wait caused by one of the provider's limits. */
export const isWaitAtLimit = ({ kind }: Span): boolean => kind === 'queued' || kind === 'rejected';

/** The index in the plan of the node that makes a call. */
export const nodeOfCall = ({ visits, calls }: Run, call: number): number => visits[calls[call].visit].node;

/** Whether a call's result is wrong. Only a node with an accuracy has such results. */
export const isWrong = ({ visits, calls }: Run, call: number): boolean =>
  visits[calls[call].visit].verdict?.made?.get(calls[call].copy) ?? false;

export function describeEnding({ hasFailed, outcome }: Run): string {
  if (outcome) return outcome === 'right' ? 'is right' : 'is wrong';
  return hasFailed ? 'failed' : 'finished';
}

/** A caption such as "run 3 finished in 12.5 s". `serial` counts runs from 0. */
export function describeMoment({ run, time, isOver }: Moment, serial: number): string {
  const ending = `${describeEnding(run)} ${run.hasFailed || run.outcome ? 'after' : 'in'}`;
  return `run ${serial + 1} ${isOver ? ending : 'at'} ${formatFixed(time, 1)} s`;
}
