/**
 * Contention on a shared inference server: the width at which a workflow's calls take twice as long, and
 * warnings where the server's measured figures are extrapolated too far. The width is the number of parallel copies of
 * a widened node, and a `concurrency` of 0 means no limit.
 */
import { nodeOfCall } from './moment.ts';
import type { Settings, Values } from './params.ts';
import { copiesOf, type Plan } from './plan.ts';
import { MAX_EXTRAPOLATION, serverOf } from './server.ts';
import { simulateRun } from './simulate.ts';

const SAMPLED_RUNS = 12;
const ROUNDING_TOLERANCE = 1e-9;

/**
 * The mean slowdown of the nodes that have one copy per unit of width: the time of their calls, divided by
 * what they would take alone. NaN if they made no call.
 */
function slowdownAt(plan: Plan, values: Values, width: number): number {
  const unlimited = {
    ...values,
    width,
    concurrency: 0,
    tokensPerMinute: 0,
    requestsPerMinute: 0,
    contextTokens: 0,
  };
  const seed = 1;
  let [sharedSeconds, aloneSeconds] = [0, 0];
  for (let serial = 0; serial < SAMPLED_RUNS; serial++) {
    const run = simulateRun(plan, unlimited, seed, serial);
    for (const { call, from, to, slowedBy } of run.spans) {
      const node = plan.nodes[nodeOfCall(run, call)];
      const isOnServer = slowedBy !== undefined;
      if (!isOnServer || node.written.copies !== 'width') continue;
      sharedSeconds += to - from;
      aloneSeconds += run.calls[call].seconds;
    }
  }
  return sharedSeconds / aloneSeconds;
}

/** The least width, up to `widest`, at which the copies take twice as long as each would alone. */
export function findDoubling(plan: Plan, values: Values, widest: number): number | undefined {
  const isDoubled = (width: number): boolean => slowdownAt(plan, values, width) >= 2 - ROUNDING_TOLERANCE;
  if (!serverOf(values) || !isDoubled(widest)) return undefined;
  // Bisection: the time is doubled at the width `at`, and not at `below`.
  let [below, at] = [0, widest];
  while (at - below > 1) {
    const middle = (below + at) >> 1;
    if (isDoubled(middle)) at = middle;
    else below = middle;
  }
  return at;
}

/** The caveats for a scaling curve that goes up to the width `widest`. Undefined without a shared server. */
export function describeServerLimits(values: Values, widest: number): string | undefined {
  const server = serverOf(values);
  if (!server) return undefined;
  const mostCalls = Math.min(values.concurrency || Infinity, widest);
  const isMeasured = server.measuredCalls > 0;
  const reliable = MAX_EXTRAPOLATION * server.measuredCalls;
  const caveat = 'A full KV cache is not predicted.';
  return isMeasured && mostCalls > reliable
    ? `The server was measured with at most ${server.measuredCalls} concurrent calls, so times beyond ${reliable} are unreliable. ${caveat}`
    : caveat;
}

/** The list has one warning if some node makes far more concurrent calls than the server was measured with. */
export function warnOfExtrapolation({ nodes }: Plan, settings: Settings): string[] {
  const measured = serverOf(settings)?.measuredCalls;
  const copies = nodes.map((node) => (node.written.tool ? 0 : copiesOf(node, settings.width)));
  const calls = Math.min(settings.concurrency || Infinity, Math.max(...copies));
  if (!measured || calls <= MAX_EXTRAPOLATION * measured) return [];
  return [
    `The server was measured with at most ${measured} concurrent calls. At ${calls}, over ${MAX_EXTRAPOLATION} times as many, the time is unreliable, and a full KV cache is not predicted.`,
  ];
}
