import { type InHand, Progress, runOf } from './order.ts';
import type { Point } from './point.ts';
import { SLICE_MS } from './slices.ts';
import type { Row, Study } from './study.ts';
import type { Runner } from './thread.ts';

export interface Asking {
  /** Asked before each slice of work, so that what the person looks at comes first. */
  inHand?: () => InHand;
  /** Told each point whenever it has reached 6, 12, 20, 60 or 200 seeds, or all. */
  onPoint?: (point: Point) => void;
  /** Told all rows, in the order in which they come. */
  onRows?: (rows: readonly Row[]) => void;
  /** Ends the study; what is known by then is the answer. */
  signal?: AbortSignal;
  /** The answer of before, to go on from. */
  known?: Progress;
}

let studies = 0;

/**
 * Asks a study of some threads. Ends when all is measured or the signal is given. Rejects with words if the study cannot be run, and with what
 * `onRows` throws; with the signal's reason if that comes while a long plan is made.
 */
export async function ask(study: Study, runners: readonly Runner[], asking: Asking = {}): Promise<Progress> {
  const { inHand = () => ({}), onPoint, onRows, signal, known } = asking;
  const id = ++studies;
  const opened = runners.map((runner, i) => runner.open(id, study).then(() => i));
  // Who has only just started need not be waited for; what one cannot open the others cannot either.
  for (const one of opened) one.catch(noop);
  const close = () => Promise.all(runners.map((runner) => runner.close(id)));
  const first = runners[await Promise.race(opened)];
  let planned = known?.plan ?? null;
  try {
    while (planned === null) {
      planned = await first.plan(id, SLICE_MS);
      if (planned === null) signal?.throwIfAborted();
    }
  } catch (error) {
    await close();
    throw error;
  }
  const { cells } = planned;
  const progress = known ?? new Progress(study, planned);
  const firstSeed = Number((study.scenario as { seed?: number }).seed);
  const tell = (cell: number): void => {
    const point = progress.pointOf(cell);
    if (point && !signal?.aborted) onPoint?.(point);
  };
  if (known) cells.forEach((_, cell) => tell(cell));

  let failed = false;
  const atWork = new Set<Promise<unknown>>();
  const workOn = async (runner: Runner, i: number): Promise<void> => {
    await opened[i];
    // So many runs as fill a slice: threads that take more would leave others without.
    let atMost = 1;
    while (!signal?.aborted && !failed) {
      const task = progress.next(inHand(), atMost);
      if (task === null) {
        if (atWork.size === 0) return;
        // Others may bring back what they could not finish, or find that a point needs more.
        await Promise.race(atWork);
        continue;
      }
      const runs = task.seeds.map((nth) => runOf(cells, task.cell, nth, firstSeed));
      const began = performance.now();
      const work = runner.work(id, runs, SLICE_MS);
      const settled = work.then(noop, noop);
      atWork.add(settled);
      let rows: Row[] = [];
      try {
        rows = await work;
        onRows?.(rows);
      } catch (error) {
        failed = true;
        throw error;
      } finally {
        atWork.delete(settled);
        if (progress.done(task, rows)) progress.toldBy(task.cell).forEach(tell);
      }
      const each = (performance.now() - began) / Math.max(1, rows.length);
      atMost = Math.max(1, Math.min(2 * atMost, Math.floor(SLICE_MS / each)));
    }
  };
  try {
    await Promise.all(runners.map(workOn));
  } finally {
    await close();
  }
  return progress;
}

const noop = (): void => undefined;
