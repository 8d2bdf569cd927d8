import { type Selection, Progress, runOf } from './progress.ts';
import type { Point } from './point.ts';
import { SLICE_MS } from './slices.ts';
import type { Plan, Row, Study } from './study.ts';
import type { Runner } from './thread.ts';

export interface RunStudyOptions {
  /** Read before each time slice, so that the selected point is computed first. */
  selection?: () => Selection;
  /** Called when a point reaches 6, 12, 20, 60, 200 or all seeds. */
  onPoint?: (point: Point) => void;
  /** Run and report one seed of every point first. */
  provisional?: boolean;
  /** With `provisional`: stop after that seed. The result can be resumed as `known`. */
  isFirstSeedOnly?: boolean;
  /** Called with rows as they finish. */
  onRows?: (rows: readonly Row[]) => void;
  /** Stops the study, which then resolves with its partial results. */
  signal?: AbortSignal;
  /** Earlier progress to resume from. */
  known?: Progress;
}

/** The threads tell concurrent studies apart by a number. */
let lastStudyId = 0;

/**
 * Runs a study on several threads. Rejects if the study is invalid, if `onRows` throws, or if it is aborted
 * during planning.
 */
export async function runStudy(
  study: Study,
  runners: readonly Runner[],
  options: RunStudyOptions = {},
): Promise<Progress> {
  const { signal, known, provisional } = options;
  const id = ++lastStudyId;
  const opened = runners.map((runner) => runner.open(id, study).then(() => runner));
  // Do not wait for threads that are still starting. They would all fail in the same way.
  for (const one of opened) one.catch(noop);
  const firstReady = await Promise.race(opened);
  try {
    const plan = known?.plan ?? (await planInSlices(firstReady, id, signal));
    const progress = known ?? new Progress(study, plan, undefined, provisional);
    const firstSeed = Number((study.scenario as { seed?: number }).seed);
    const job: Job = { id, firstSeed, progress, options, pending: new Set(), hasFailed: false };
    if (known) plan.cells.forEach((_, cell) => reportPoint(job, cell));
    await Promise.all(opened.map(async (runner) => keepBusy(await runner, job)));
    return progress;
  } finally {
    await Promise.all(runners.map((runner) => runner.close(id)));
  }
}

/** What the threads that work on one study share. */
interface Job {
  id: number;
  firstSeed: number;
  progress: Progress;
  options: RunStudyOptions;
  /** One promise for each request that a thread is working on. They never reject. */
  pending: Set<Promise<void>>;
  /** Set by the first thread that fails, so that the others stop too. */
  hasFailed: boolean;
}

async function planInSlices(runner: Runner, id: number, signal?: AbortSignal): Promise<Plan> {
  for (;;) {
    const plan = await runner.plan(id, SLICE_MS);
    if (plan !== null) return plan;
    signal?.throwIfAborted();
  }
}

function reportPoint({ progress, options }: Job, cell: number): void {
  const point = progress.pointOf(cell);
  if (point && !options.signal?.aborted) options.onPoint?.(point);
}

/** Gives one thread runs, a time slice at a time, until the study is complete or stopped. */
async function keepBusy(runner: Runner, job: Job): Promise<void> {
  const { id, firstSeed, progress, pending } = job;
  const { selection = () => ({}), onRows, signal, isFirstSeedOnly } = job.options;
  // Take only the runs that fill one slice, so that other threads get work too.
  let maxRuns = 1;
  while (!signal?.aborted && !job.hasFailed) {
    const task = progress.next(selection(), maxRuns, isFirstSeedOnly);
    if (task === null) {
      if (pending.size === 0) return;
      // Other threads may return unfinished runs, or find that a point needs more seeds.
      await Promise.race(pending);
      continue;
    }
    const runs = task.seeds.map((nth) => runOf(progress.plan.cells, task.cell, nth, firstSeed));
    const began = performance.now();
    const work = runner.work(id, runs, SLICE_MS);
    const settled = work.then(noop, noop);
    pending.add(settled);
    let rows: Row[] = [];
    try {
      rows = await work;
      onRows?.(rows);
    } catch (error) {
      job.hasFailed = true;
      throw error;
    } finally {
      pending.delete(settled);
      if (progress.done(task, rows))
        for (const cell of progress.affectedBy(task.cell)) reportPoint(job, cell);
    }
    const msPerRun = (performance.now() - began) / Math.max(1, rows.length);
    maxRuns = Math.max(1, Math.min(2 * maxRuns, Math.floor(SLICE_MS / msPerRun)));
  }
}

const noop = (): void => undefined;
