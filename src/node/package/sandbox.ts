/** Lets this thread run programs, under a watchdog for what QuickJS cannot interrupt: its own built-in functions. */
import { createContext, Script } from 'node:vm';
import { containsProgram, PROGRAM_ID, programFamilies } from '../../engine/contract/program.ts';
import { atOnce, type Resumable } from '../../engine/contract/resumable.ts';
import { installCompiler, isProgram } from '../../engine/programs.ts';
import { LIMITS, WATCHDOG_TEXT } from '../../programs/limits.ts';
import { createCompiler } from '../../programs/sandbox/compile.ts';

/** Starting the watchdog costs a thread, so one covers many steps. */
const SLICE_MS = 100;

const callWork = new Script('work()');
let context: { work?: () => unknown } | undefined;

/** `vm` only supplies the timeout, which also stops WebAssembly. Programs themselves never run in Node. */
function runWatched<T>(work: () => T): T {
  context ??= createContext({});
  context.work = work;
  try {
    return callWork.runInContext(context, { timeout: 1000 * LIMITS.watchdogSeconds });
  } catch (error) {
    if ((error as { code?: string }).code !== 'ERR_SCRIPT_EXECUTION_TIMEOUT') throw error;
    throw new RangeError(WATCHDOG_TEXT, { cause: error });
  }
}

installCompiler(createCompiler({ guard: runWatched }));

/** `input` is a scenario or a study. A registered module may have taken the id of programs, and is then not watched. */
const needsWatchdog = (input: unknown): boolean =>
  containsProgram(input) && programFamilies.every((family) => isProgram(family, PROGRAM_ID));

/** Does a short piece of work, under the watchdog if `input` contains a program. */
export const watch = <T>(input: unknown, work: () => T): T =>
  needsWatchdog(input) ? runWatched(work) : work();

/** Finishes work of any length. `start` receives a function that tells the work when to yield. */
export function finishWatched<T>(input: unknown, start: (isLate?: () => boolean) => Resumable<T>): T {
  if (!needsWatchdog(input)) return atOnce(start());
  let deadline = 0;
  const isLate = (): boolean => performance.now() > deadline;
  const work = start(isLate);
  for (;;) {
    deadline = performance.now() + SLICE_MS;
    const result = runWatched(() => {
      let step = work.next();
      while (!step.done && !isLate()) step = work.next();
      return step;
    });
    if (result.done) return result.value;
  }
}
