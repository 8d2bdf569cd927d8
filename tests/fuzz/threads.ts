import { SLICE_MS } from '../../src/lab/study/slices.ts';
import type { ByPath, Study } from '../../src/lab/study/study.ts';
import { Thread } from '../../src/lab/study/thread.ts';
import { runThread } from '../../src/worker/runThread.ts';
import type { Timed } from './kind.ts';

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
  const thread = new Thread();
  const { cells } = await timed('planning a study', () => thread.open(0, study));
  const runs = cells
    .filter((cell) => cell.design === design)
    .slice(-1)
    .map((cell) => ({ ...cell, run: 0, seed }));
  for (let left = slices; left > 0; left--) {
    const rows = await timed('a slice of a study', () => thread.work(0, runs, SLICE_MS));
    if (rows.length === runs.length) return;
  }
}
