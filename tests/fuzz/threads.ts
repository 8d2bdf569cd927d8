import { AGENTS_IN_THE_PAGE } from '../../src/engine/scenario/excess.ts';
import { SLICE_MS } from '../../src/lab/study/slices.ts';
import type { ByPath, Plan, Study } from '../../src/lab/study/study.ts';
import { Thread } from '../../src/lab/study/thread.ts';
import { runThread } from '../../src/worker/runThread.ts';
import type { Timed } from './kind.ts';

/** Asks what is wrong with a scenario, as the page does when it opens a link or a file. */
export async function examine(timed: Timed, scenario: unknown, patch: ByPath): Promise<void> {
  await timed('asking for problems', () => runThread.examine(0, scenario, patch));
  let found: unknown = 0;
  while (typeof found === 'number')
    found = await timed('looking for problems', () => runThread.advance(0, SLICE_MS));
}

/** Asks the thread of the watched runs as the page does: until the world is built, and then for so many slices at most. */
export async function watch(
  timed: Timed,
  slices: number,
  scenario: unknown,
  patch: ByPath = {},
  seconds?: number,
): Promise<void> {
  try {
    await timed('opening a run', () => runThread.open(0, scenario, patch, [], seconds));
    for (let left = slices; left > 0; ) {
      const found = await timed('a slice of a run', () => runThread.advance(0, SLICE_MS));
      if (typeof found !== 'number') return;
      if (found > 0) left -= 1;
    }
  } finally {
    runThread.close(0);
  }
}

/** Asks a thread of studies for its plan, and for so many slices at most of a run of a design's last cell. */
export async function measure(
  timed: Timed,
  slices: number,
  study: Study,
  design: string,
  seed: number,
): Promise<void> {
  const thread = new Thread(AGENTS_IN_THE_PAGE);
  await timed('opening a study', () => thread.open(0, study));
  let plan: Plan | null = null;
  while (plan === null) plan = await timed('planning a study', () => thread.plan(0, SLICE_MS));
  const runs = plan.cells
    .filter((cell) => cell.design === design)
    .slice(-1)
    .map((cell) => ({ ...cell, run: 0, seed }));
  for (let left = slices; left > 0; left--) {
    const rows = await timed('a slice of a study', () => thread.work(0, runs, SLICE_MS));
    if (rows.length === runs.length) return;
  }
}
