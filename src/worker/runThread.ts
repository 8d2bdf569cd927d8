import { transfer } from 'comlink';
import type { Command } from '../engine/contract/command.ts';
import type { FamilyDescription } from '../engine/contract/description.ts';
import type { Recording } from '../engine/contract/recording.ts';
import type { Pausing } from '../engine/contract/pausing.ts';
import { describe } from '../engine/describe.ts';
import { Recorder } from '../engine/kernel/recorder.ts';
import type { World } from '../engine/kernel/world.ts';
import { AT_ONCE_AT_MOST, HANDLED_AT_MOST, partsOf } from '../engine/open.ts';
import { parseScenario, type Problem } from '../engine/scenario/parse.ts';
import { patched } from '../lab/study/patched.ts';
import { Slices } from '../lab/study/slices.ts';
import type { ByPath } from '../lab/study/study.ts';

/** The thread of the runs that are watched. It answers slice by slice, however long a run is. */
export interface RunThread {
  /** Answers as soon as the engine is loaded. */
  greet(): void;
  describe(): FamilyDescription[];
  /** What is wrong with a scenario; nothing if it can run. */
  problems(scenario: unknown, patch: ByPath): Problem[];
  /** Begins a run, told apart by a number that the asker chooses. Rejects in words if it cannot be. */
  open(id: number, scenario: unknown, patch: ByPath, commands: readonly Command[], seconds?: number): void;
  /** Goes on for about so long. Answers the recording once the run is through; before that how far it has come, 0 while it is built, up to 1. Rejects in words if it is too much. */
  advance(id: number, milliseconds: number): Recording | number;
  /** Gives a run up. */
  close(id: number): void;
}

const slices = new Slices();
const runs = new Map<number, { world: World; work: Pausing<Recording>; seconds: number }>();

/** The buffers of all columns: handed over and not copied. */
const buffersOf = (value: unknown): ArrayBuffer[] => {
  if (ArrayBuffer.isView(value)) return [value.buffer as ArrayBuffer];
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(buffersOf) : [];
};

function handOver(run: Recording): Recording {
  const { deeds, handedIn, leads, messages, heard, alive, states, series, pieceAt } = run;
  const columns = [deeds, handedIn, leads, messages, heard, alive, states, series, pieceAt];
  return transfer(run, buffersOf([...columns, run.committed, run.turned, run.places]));
}

export const runThread: RunThread = {
  greet: () => undefined,
  describe,
  problems(scenario, patch) {
    const parsed = parseScenario(patched(scenario, patch));
    return parsed.ok ? [] : parsed.problems;
  },
  open(id, scenario, patch, commands, seconds) {
    const recorder = new Recorder(partsOf(patched(scenario, patch)), commands, AT_ONCE_AT_MOST);
    const work = recorder.record(seconds, HANDLED_AT_MOST, slices.isLate);
    runs.set(id, { world: recorder.world, work, seconds: seconds ?? Infinity });
  },
  advance(id, milliseconds) {
    const run = runs.get(id);
    if (!run) throw new RangeError(`run ${id} is not open`);
    const { world, work, seconds } = run;
    // Kept only if it goes on: one that is refused half way may hold a million messages.
    runs.delete(id);
    slices.begin(milliseconds);
    const recording = slices.goOn(work);
    if (recording) return handOver(recording);
    runs.set(id, run);
    return Math.min(1, Math.max(world.now / seconds, world.handled / HANDLED_AT_MOST));
  },
  close: (id) => void runs.delete(id),
};
