/** Sentences about a what-if replay of a trace: what the user changed, and how much time that would save. */
import { formatDuration } from '../../display.ts';
import { formatSpread, nameTarget } from '../../whatIf/describe.ts';
import type { Changes } from '../../whatIf/replayer.ts';
import type { Target } from '../../whatIf/targets.ts';
import type { WhatIfResult } from '../../whatIf/timeline.ts';
import { capitalize, formatCount } from '../../../../app/common/format.ts';

/** Differences below this many seconds are within the precision of the clocks. */
const PRECISION = 0.002;

const roundToZero = (seconds: number): number => (Math.abs(seconds) < PRECISION ? 0 : seconds);

export function listChanges(
  { speeds, concurrency, parallel }: Changes,
  targets: readonly Target[],
): string[] {
  const faster = [...speeds]
    .filter(([, speed]) => speed !== 1)
    .map(
      ([target, speed]) =>
        `making ${nameTarget(targets[target])} ${speed === 2 ? 'twice' : `${speed}×`} as fast`,
    );
  const together = parallel.map(
    (group) => `running ${group.map((target) => nameTarget(targets[target])).join(' and ')} in parallel`,
  );
  const limit = concurrency > 0 ? [`a limit of ${formatCount(concurrency, 'model call')}`] : [];
  return [...faster, ...together, ...limit];
}

/** `recorded` is the length of the trace, and `shown` that length without waits for a human. */
export function describeResult(
  { changes, seconds: { low, high } }: WhatIfResult,
  targets: readonly Target[],
  recorded: number,
  shown: number,
): string {
  const listed = listChanges(changes, targets);
  const total = formatDuration(shown);
  if (listed.length === 0) return `Without a change, the replay takes the recorded ${total}.`;
  const subject = listed.length > 1 ? 'Together, the changes' : capitalize(listed[0]);
  const verb = (stem: string): string => (listed.length > 1 ? stem : `${stem}s`);
  // The replayed time is a range, so the seconds saved are too. A negative saving is a loss.
  const least = roundToZero(recorded - high);
  const most = roundToZero(recorded - low);
  if (least === 0 && most === 0) return `${subject} ${verb('leave')} the time at ${total}.`;
  if (least >= 0) return `${subject} ${verb('save')} ${formatSpread(least, most)} of ${total}.`;
  if (most <= 0) {
    // "By 5 s to 8 s" would read as a new total.
    const [from, to] = [Math.abs(most), -least].map(formatDuration);
    const added = from === to ? from : `between ${from} and ${to}`;
    return `${subject} ${verb('lengthen')} the ${total} by ${added}.`;
  }
  return `${subject} could save ${formatDuration(most)} of ${total}, or add ${formatDuration(-least)}.`;
}
