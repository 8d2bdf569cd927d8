import { ask } from '../lab/study/ask.ts';
import type { InHand, Progress } from '../lab/study/order.ts';
import type { Point } from '../lab/study/point.ts';
import type { Study } from '../lab/study/study.ts';
import type { Runner } from '../lab/study/thread.ts';
import { type Wrapped, endIfStuck, wrapThread, twice } from './wrapped.ts';

/** Studies whose points are kept, so that a dial turned back answers at once. */
const KEPT = 64;

export interface Studies {
  /**
   * Tells every point as soon as it stands, first those already known. True when all are measured, false if the signal came first. `inHand` is
   * asked again and again: what it names comes first. Rejects with words if the study cannot be run or its thread ended. `isStill`: nothing moves on
   * the page meanwhile, so that the core that is left for it works too.
   */
  ask(
    study: Study,
    inHand: () => InHand,
    onPoint: (point: Point) => void,
    signal: AbortSignal,
    isStill?: boolean,
  ): Promise<boolean>;
}

/** The page's studies, on one thread fewer than there are cores, or one a core. Threads start when they are first needed. */
export function openStudies(
  start: () => Worker,
  cores = navigator.hardwareConcurrency,
  keyOf: (study: Study) => string = JSON.stringify,
): Studies {
  let held: Wrapped<Runner>[] = [];
  const known = new Map<string, Progress>();

  const close = (): void => {
    for (const { end } of held) end();
    held = [];
  };

  return {
    async ask(study, inHand, onPoint, signal, isStill = false) {
      const threads = Math.max(1, isStill ? cores : cores - 1);
      const work = async (): Promise<Progress> => {
        // Where one thread has ended, the others know nothing of it: all begin anew.
        if (held.some(({ isOver }) => isOver)) close();
        while (held.length < threads) held.push(wrapThread<Runner>(start()));
        const own = held.slice(0, threads);
        const key = keyOf(study);
        const before = known.get(key);
        // Taken out while it is worked on: two who ask the same at once would wait for each other's runs.
        known.delete(key);
        const asked = ask(
          study,
          own.map(({ thread }) => thread),
          { inHand, onPoint, signal, ...(before && { known: before }) },
        );
        const progress = await own.reduce((work, { answer }) => answer(work), asked);
        known.set(key, progress);
        if (known.size > KEPT) known.delete(known.keys().next().value ?? '');
        return progress;
      };
      const working = twice(work, signal);
      endIfStuck(working, signal, close);
      await working.catch((error: unknown) => {
        if (error !== signal.reason) throw error;
      });
      return !signal.aborted;
    },
  };
}
