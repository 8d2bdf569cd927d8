import { getHeapStatistics } from 'node:v8';
import type { Scenario } from '../../engine/contract/scenario.ts';
import { graphSizeOf } from '../../engine/scenario/excess.ts';
import { checkStateSize } from '../../engine/stateSize.ts';
import { finishWatched } from './sandbox.ts';

/** The share of memory that the initial state may take. The rest is for messages and for state that grows. */
const STATE_SHARE = 0.5;

/** The bytes that each of `threads` simulations may use: Node's heap limit, or their share of free memory. */
function availableBytes(threads: number): number {
  return Math.min(getHeapStatistics().heap_size_limit, process.availableMemory() / Math.max(1, threads));
}

/** Throws a RangeError that names the largest size that fits, if a validated scenario needs too much memory. */
export function checkMemory(scenario: Scenario, threads = 1): void {
  const available = availableBytes(threads);
  const remedy = threads > 1 ? 'Use fewer threads, or raise' : 'To allow more, raise';
  const advice = ` (${(available / 1e9).toFixed(1)} GB is available). ${remedy} NODE_OPTIONS=--max-old-space-size=MEGABYTES on a machine with enough memory`;
  finishWatched(scenario, () =>
    checkStateSize(scenario, graphSizeOf(scenario), { bytes: STATE_SHARE * available, advice }),
  );
}
