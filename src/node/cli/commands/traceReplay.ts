/** Decides whether `trace --predict` replays one run, and reads its changes. */
import { show } from '../../../engine/contract/values.ts';
import type { Trace } from '../../../extras/traces/model.ts';
import { MIN_RUNS } from '../../../extras/traces/workflow/runs.ts';
import { hasWorkflow } from '../../../extras/traces/workflow/trees.ts';
import type { ReplayChanges } from '../../package/replay.ts';

type Settings = Readonly<Record<string, string | number>>;

/** Captures the name and the change in "writer.speed" or "search.parallel". */
const CHANGE_KEY = /^(.+)\.(speed|parallel)$/;

/** Traces without calls, such as those of a health check, do not count. */
export function findOnlyRun(traces: readonly Trace[]): Trace | undefined {
  const runs = traces.filter(({ steps }) => steps.length > 0);
  return runs.length === 1 ? runs[0] : undefined;
}

/**
 * The run to replay, or undefined if a workflow is to be learned instead. Even a single trace may repeat its graph
 * often enough to learn from. It is then replayed only if a setting matches `CHANGE_KEY`.
 */
export function findRunToReplay(traces: readonly Trace[], settings: Settings): Trace | undefined {
  const only = findOnlyRun(traces);
  const change = Object.keys(settings).find((key) => CHANGE_KEY.test(key));
  if (change && !only)
    throw new RangeError(
      `${show(change)} applies to the replay of one run; expected one trace, not ${traces.length}`,
    );
  return only && (change || !hasWorkflow(traces)) ? only : undefined;
}

/** NAME.parallel is "true" to overlap NAME's own calls, another name to overlap the two, or "false" for no change. */
export function toChanges({ concurrency, ...named }: Settings): ReplayChanges {
  const speed = new Map<string, number>();
  const parallel: string[][] = [];
  // Text is passed on unchecked, because `replayTrace` validates numbers and quotes a wrong value in its error.
  const asGiven = (value: string | number): number => value as number;
  for (const [key, value] of Object.entries(named)) {
    const [, name, change] = CHANGE_KEY.exec(key) ?? [];
    if (change === 'speed') speed.set(name, asGiven(value));
    else if (change === undefined)
      throw new RangeError(
        `${show(key)} is no change to one run; expected NAME.speed, NAME.parallel or concurrency. A workflow is learned from at least ${MIN_RUNS} runs`,
      );
    else if (value !== 'false') parallel.push(value === 'true' ? [name] : [name, String(value)]);
  }
  return { speed: Object.fromEntries(speed), concurrency: asGiven(concurrency), parallel };
}
