import type { Bounded } from '../../analysis/statistics/regression.ts';
import { rejectValue, show } from '../../engine/contract/values.ts';
import { listSome } from '../../input/report.ts';
import type { Trace } from '../../extras/traces/model.ts';
import { withoutSerial } from '../../extras/traces/values.ts';
import { listCaveats } from '../../extras/traces/whatIf/caveats.ts';
import { IGNORES_SHARING, nameTarget, UNKNOWN_WAITS } from '../../extras/traces/whatIf/describe.ts';
import { type Changes, canReplay, Replayer, type Saving } from '../../extras/traces/whatIf/replayer.ts';

const MIN_SPEED = 0.01;
const MAX_SPEED = 1000;

/** Agents and tools go by their names, without regard to case or a trailing number. */
export interface ReplayChanges {
  /** How many times as fast an agent's model calls, or a tool, would be. */
  speed?: Readonly<Record<string, number>>;
  /** The most model calls in progress. Default: 0, which is no limit. */
  concurrency?: number;
  /** Groups of agents or tools whose runs do not depend on one another, such as `[['researcher']]`. */
  parallel?: readonly (readonly string[])[];
}

export interface ReplayReport {
  recordedSeconds: number;
  /** The range covers the order of simultaneous calls, and waits that the trace does not show. */
  prediction: { medianSeconds: Bounded };
  /** What would shorten the recorded run most if it were twice as fast. */
  savings: Saving[];
  warnings: string[];
}

function findNamed({ trace, targets: { list: targets } }: Replayer, name: string): number[] {
  // A subagent with a name also goes by its id.
  const alias = trace.participants.find(({ id }) => name === `Subagent ${id.slice(0, 8)}`)?.name;
  const normalize = (text: string): string => withoutSerial(text).toLowerCase();
  const found = [...targets.keys()].filter(
    (target) => normalize(targets[target].name) === normalize(alias ?? name),
  );
  if (found.length > 0) return found;
  const names = [...new Set(targets.map((target) => target.name))];
  throw new RangeError(`${show(name)} is no agent or tool of this trace; expected ${listSome(names, 12)}`);
}

function resolveChanges(replayer: Replayer, changes: ReplayChanges): Changes {
  const { speed = {}, concurrency = 0, parallel = [], ...others } = changes;
  const [unknown] = Object.keys(others);
  if (unknown) throw new RangeError(`${show(unknown)} is no change; expected speed, concurrency or parallel`);
  if (!Number.isInteger(concurrency) || concurrency < 0)
    rejectValue('concurrency', concurrency, 'a whole number, or 0 for no limit');
  if (typeof speed !== 'object') rejectValue('speed', speed, 'factors by name, such as { writer: 2 }');
  if (!Array.isArray(parallel) || !parallel.every(Array.isArray))
    rejectValue('parallel', parallel, 'lists of names, such as [["researcher"]]');
  const speeds = Object.entries(speed).flatMap(([name, factor]) => {
    if (typeof factor !== 'number' || !(factor >= MIN_SPEED && factor <= MAX_SPEED))
      rejectValue(`${name}.speed`, factor, `a factor from ${MIN_SPEED} to ${MAX_SPEED}`);
    return findNamed(replayer, name).map((target) => [target, factor] as const);
  });
  const groups = parallel.map((names: readonly string[]) =>
    names.flatMap((name) => findNamed(replayer, name)),
  );
  return { speeds: new Map(speeds), concurrency, parallel: groups };
}

/**
 * Replays one recorded run after some changes, with the same calls and results. Throws a RangeError for a trace
 * without times, an unknown name or an invalid value.
 */
export function replayTrace(trace: Trace, changes: ReplayChanges = {}): ReplayReport {
  if (!Array.isArray(trace?.steps)) throw new RangeError('expected one trace, such as result.traces[0]');
  if (!canReplay(trace))
    throw new RangeError('the trace does not record how long its calls took, so it cannot be replayed');
  const replayer = new Replayer(trace);
  const resolved = resolveChanges(replayer, changes);
  const groups = replayer.targets.list.filter(({ copies }, target) => copies && resolved.speeds.has(target));
  const { seconds, isAmbiguous, peak } = replayer.replay(resolved);
  const recordedPeak = replayer.replay(resolveChanges(replayer, {})).peak;
  const savings = replayer.rank();
  return {
    recordedSeconds: trace.length,
    prediction: { medianSeconds: seconds },
    savings: savings.map(({ target: _target, ...saving }) => saving),
    warnings: [
      ...listCaveats(replayer, savings),
      ...(isAmbiguous ? [`${UNKNOWN_WAITS} The range covers both cases.`] : []),
      ...(Math.max(peak, recordedPeak) > 1 ? [IGNORES_SHARING] : []),
      ...groups.map((group) => `The speed applies to ${nameTarget(group)}.`),
    ],
  };
}
