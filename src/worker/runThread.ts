import { AGENTS_IN_THE_PAGE, excessOf } from '../engine/scenario/excess.ts';
import { transfer } from 'comlink';
import type { Command } from '../engine/contract/command.ts';
import type { FamilyDescription } from '../engine/contract/description.ts';
import type { Recording } from '../engine/contract/recording.ts';
import type { Pausing } from '../engine/contract/pausing.ts';
import { describe } from '../engine/describe.ts';
import { Recorder } from '../engine/kernel/recorder.ts';
import { assembling, AT_ONCE_AT_MOST, HANDLED_AT_MOST } from '../engine/open.ts';
import { completing, parsing, type Problem } from '../engine/scenario/parse.ts';
import { patched } from '../lab/study/patched.ts';
import { Slices } from '../lab/study/slices.ts';
import type { ByPath } from '../lab/study/study.ts';

/** The thread of the runs that are watched. It answers slice by slice, however long a run is. */
export interface RunThread {
  /** Answers as soon as the engine is loaded. */
  greet(): void;
  describe(): FamilyDescription[];
  /** Begins to look for what is wrong with a scenario. It goes on like a run, and ends in a list of problems: none if it can run. */
  examine(id: number, scenario: unknown, patch: ByPath): void;
  /** Begins a run, told apart by a number that the asker chooses. */
  open(id: number, scenario: unknown, patch: ByPath, commands: readonly Command[], seconds?: number): void;
  /** Goes on for about so long. Answers the recording once the run is through; before that how far it has come, 0 while it is built, up to 1. Rejects in words if it cannot be, or is too much. */
  advance(id: number, milliseconds: number): Recording | Problem[] | number;
  /** Gives a run up. */
  close(id: number): void;
}

interface Open {
  work: Pausing<Recording | Problem[]>;
  /** How far it has come, once it is built. */
  share?: () => number;
}

const slices = new Slices();
const runs = new Map<number, Open>();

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

function* problemsOf(scenario: unknown): Pausing<Problem[]> {
  const parsed = yield* parsing(scenario);
  if (!parsed.ok) return parsed.problems;
  const message = excessOf(parsed.scenario, AGENTS_IN_THE_PAGE);
  return message === null ? [] : [{ path: 'topology', message }];
}

export const runThread: RunThread = {
  greet: () => undefined,
  describe,
  examine: (id, scenario, patch) => void runs.set(id, { work: problemsOf(patched(scenario, patch)) }),
  open(id, scenario, patch, commands, seconds) {
    const run: Open = { work: recording() };
    runs.set(id, run);
    function* recording(): Pausing<Recording> {
      const complete = yield* completing(patched(scenario, patch));
      const excess = excessOf(complete, AGENTS_IN_THE_PAGE);
      if (excess !== null) throw new RangeError(excess);
      const parts = yield* assembling(complete);
      const recorder = new Recorder(parts, commands, AT_ONCE_AT_MOST);
      const { world } = recorder;
      run.share = () => Math.max(world.now / (seconds ?? Infinity), world.handled / HANDLED_AT_MOST);
      return handOver(yield* recorder.record(seconds, HANDLED_AT_MOST, slices.isLate));
    }
  },
  advance(id, milliseconds) {
    const run = runs.get(id);
    if (!run) throw new RangeError(`run ${id} is not open`);
    // Kept only if it goes on: one that is refused half way may hold a million messages.
    runs.delete(id);
    slices.begin(milliseconds);
    const found = slices.goOn(run.work);
    if (found) return found;
    runs.set(id, run);
    return Math.min(1, run.share?.() ?? 0);
  },
  close: (id) => void runs.delete(id),
};
