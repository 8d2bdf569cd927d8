import type { Command } from '../engine/contract/command.ts';
import type { FamilyDescription } from '../engine/contract/description.ts';
import type { Recording } from '../engine/contract/recording.ts';
import type { Scenario } from '../engine/contract/scenario.ts';
import type { Problem } from '../engine/scenario/parse.ts';
import { SLICE_MS } from '../lab/study/slices.ts';
import type { ByPath } from '../lab/study/study.ts';
import { type Wrapped, endIfStuck, wrapThread, twice } from './wrapped.ts';
import type { RunThread } from './runThread.ts';

export interface Watching {
  /** Gives the run up: the thread is free again at once. */
  signal?: AbortSignal;
  /** Told how far the run has come, 0 to 1: first as it begins, once its thread is there. */
  onProgress?: (share: number) => void;
}

/** Runs that are watched. */
export interface Runs {
  /** Starts the thread, so that it is there when the first run is asked for. */
  wake(): void;
  /** A whole run of a scenario with other values at some paths, written down, or so many seconds of it. Rejects in words if that is none. */
  record(
    scenario: Scenario,
    patch?: ByPath,
    commands?: readonly Command[],
    seconds?: number,
    watching?: Watching,
  ): Promise<Recording>;
  /** What keeps a scenario with other values at some paths from running. */
  problems(scenario: Scenario, patch: ByPath, watching?: Watching): Promise<readonly Problem[]>;
  /** What everything that can be chosen says of itself. */
  describe(): Promise<readonly FamilyDescription[]>;
}

let runs = 0;

/** One thread for all runs that are watched; if it ends it is started anew, and asked again. */
export function openRuns(start: () => Worker): Runs {
  let wrapped: Wrapped<RunThread> | null = null;
  const present = (): Wrapped<RunThread> => {
    if (wrapped === null || wrapped.isOver) wrapped = wrapThread<RunThread>(start());
    return wrapped;
  };
  /** Has the thread begin something, and go on with it slice by slice. */
  const through = <R>(
    begin: (thread: Wrapped<RunThread>['thread'], id: number) => Promise<void>,
    { signal, onProgress }: Watching = {},
  ): Promise<R> => {
    const run = async (): Promise<R> => {
      const { thread, answer, end } = present();
      const id = ++runs;
      const work = async (): Promise<R> => {
        await answer(thread.greet());
        onProgress?.(0);
        await answer(begin(thread, id));
        for (;;) {
          if (signal?.aborted) {
            await answer(thread.close(id));
            throw signal.reason;
          }
          const found = await answer<unknown>(thread.advance(id, SLICE_MS));
          if (typeof found !== 'number') return found as R;
          onProgress?.(found);
        }
      };
      const working = work();
      if (signal) endIfStuck(working, signal, end);
      return working;
    };
    return twice(run, signal);
  };
  return {
    wake: () => void present(),
    record: (scenario, patch = {}, commands = [], seconds, watching) =>
      through((thread, id) => thread.open(id, scenario, patch, commands, seconds), watching),
    problems: (scenario, patch, watching) =>
      through((thread, id) => thread.examine(id, scenario, patch), watching),
    describe: () =>
      twice(() => {
        const { thread, answer } = present();
        return answer(thread.describe());
      }),
  };
}
