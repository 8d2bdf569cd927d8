/** The signs that a provider or a client held calls back. A trace never proves it, so they only widen a prediction. */
import { bisectLeft, max, min, sort } from 'd3';
import { CLOCK_TOLERANCE } from '../build/sequence.ts';
import { countPeak } from '../intervals.ts';
import { RETRY_SPAN_NAME, type Step, type Trace } from '../model.ts';
import { findRuns, type Targets } from './targets.ts';

/** A shorter pause before a model call is taken for the framework's own work. */
const MIN_PAUSE_SECONDS = 1;
/** Providers count requests and tokens by the minute. */
const WINDOW_SECONDS = 60;

/** A failed request lasts until a refusal or a timeout, however fast the model is. */
export const isFailedRequest = ({ spans }: Trace, { kind, span }: Step): boolean =>
  kind === 'llm' ? Boolean(spans[span].error) : spans[span].name === RETRY_SPAN_NAME;

/**
 * The model calls that may have waited for a rate limit, since they follow a failed request or an unexplained pause.
 * Each maps to the first call of the minute before it, from which the limit would have counted. Both are steps.
 */
export function findThrottledCalls(trace: Trace): Map<number, number> {
  const { steps, spans, hasLinks } = trace;
  const calls = sort(
    [...steps.keys()].filter((step) => steps[step].kind === 'llm'),
    (step) => steps[step].start,
  );
  const starts = calls.map((call) => steps[call].start);
  const throttled = new Map<number, number>();
  for (const call of calls) {
    const { start } = steps[call];
    const needs = steps[call].needs.map((need) => steps[need]);
    const readyAt = max(needs, ({ end }) => end) ?? start;
    const isExplained = hasLinks || needs.some(({ span }) => spans[span].hasUnrecordedTools);
    const hasPaused = !isExplained && start - readyAt >= MIN_PAUSE_SECONDS;
    if (!hasPaused && !needs.some((need) => isFailedRequest(trace, need))) continue;
    const first = calls.at(bisectLeft(starts, start - WINDOW_SECONDS - MIN_PAUSE_SECONDS)) ?? call;
    if (steps[first].start < start) throttled.set(call, first);
  }
  return throttled;
}

/** The agents whose runs overlap, but not all at once. The later runs may only have waited for a free place. */
export const findQueuedAgents = (trace: Trace, targets: Targets): number[] =>
  [...targets.list.keys()].filter((target) => {
    if (targets.list[target].kind !== 'agent') return false;
    const runs = findRuns(trace, targets, [target]).map((run) => ({
      start: min(run, (step) => trace.steps[step].start) ?? 0,
      end: max(run, (step) => trace.steps[step].end) ?? 0,
    }));
    const peak = countPeak(runs, CLOCK_TOLERANCE);
    return peak > 1 && peak < runs.length;
  });
