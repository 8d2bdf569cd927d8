// A fast linearizability check for one register whose writes all have different values, in O(n log n):
// P. Gibbons & E. Korach, Testing shared memories, SIAM J. Computing 26(4), 1997, theorem 4.5.
//
// A write and the reads of its value form a cluster. In a valid order, nothing comes between the operations of a
// cluster. Its zone is the time between its earliest response and its latest invocation:
// - In a forward zone, the response comes first. The register must hold the value throughout the zone.
// - In a backward zone, all operations overlap. The register need only hold the value at one instant in the zone.
// The history is linearizable if no two forward zones overlap and no backward zone lies inside a forward one.

import type { RegisterOperation } from './operation.ts';

interface Zone {
  firstResponse: number;
  lastInvocation: number;
  writeInvokedAt: number;
}

/** The register starts with this value, as if it had been written before all operations. */
const INITIAL_VALUE = 0;

/** Whether the history is linearizable. Returns null if a value is written twice, since the theorem then does not apply. */
export function checkZones(operations: readonly RegisterOperation[]): boolean | null {
  const zoneByValue = zonesOfWrites(operations.filter(({ write }) => write));
  if (zoneByValue === null) return null;
  for (const read of operations.filter(({ write }) => !write)) {
    const zone = zoneByValue.get(read.value);
    // The value was never written, or its write began only after the read had returned.
    if (zone === undefined || read.respondedAt < zone.writeInvokedAt) return false;
    zone.firstResponse = Math.min(zone.firstResponse, read.respondedAt);
    zone.lastInvocation = Math.max(zone.lastInvocation, read.invokedAt);
  }
  const zones = [...zoneByValue.values()];
  const forward = zones.filter(isForward).sort((a, b) => a.firstResponse - b.firstResponse);
  const backward = zones.filter((zone) => !isForward(zone));
  return !haveOverlap(forward) && !backward.some((zone) => isInsideForwardZone(zone, forward));
}

/** Each write's zone before any read is added, by the value written. Null if a value is written twice. */
function zonesOfWrites(writes: readonly RegisterOperation[]): Map<number, Zone> | null {
  const zones = new Map<number, Zone>();
  zones.set(INITIAL_VALUE, {
    firstResponse: -Infinity,
    lastInvocation: -Infinity,
    writeInvokedAt: -Infinity,
  });
  for (const { value, invokedAt, respondedAt } of writes) {
    if (zones.has(value)) return null;
    zones.set(value, { firstResponse: respondedAt, lastInvocation: invokedAt, writeInvokedAt: invokedAt });
  }
  return zones;
}

const isForward = (zone: Zone): boolean => zone.firstResponse < zone.lastInvocation;

/** `forward` is sorted by the start of its zones, so only neighbours need to be compared. */
function haveOverlap(forward: readonly Zone[]): boolean {
  for (let i = 1; i < forward.length; i++)
    if (forward[i].firstResponse < forward[i - 1].lastInvocation) return true;
  return false;
}

/** `forward` is sorted and has no overlap, so only the last zone that starts earlier can contain `backward`. */
function isInsideForwardZone(backward: Zone, forward: readonly Zone[]): boolean {
  const { lastInvocation: start, firstResponse: end } = backward;
  const earlierCount = countStartingBefore(forward, start);
  return earlierCount > 0 && end < forward[earlierCount - 1].lastInvocation;
}

/** A binary search in the sorted forward zones. */
function countStartingBefore(forward: readonly Zone[], time: number): number {
  let low = 0;
  let high = forward.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (forward[middle].firstResponse < time) low = middle + 1;
    else high = middle;
  }
  return low;
}
