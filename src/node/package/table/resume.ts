/**
 * Checks that an existing result table belongs to the study that is about to continue it. A cell is one design at
 * one combination of parameter values, and a run's number is `seed index × cell count + cell index`.
 */
import { existsSync } from 'node:fs';
import { countOf, listSome } from '../../../input/report.ts';
import { runOf } from '../../../analysis/studies/progress.ts';
import type { Cell, Row } from '../../../analysis/studies/study.ts';
import type { Runner } from '../../../analysis/studies/thread.ts';
import { withoutUnfinished } from '../unfinished.ts';
import { checkOutputPath } from './format.ts';
import { differInImports, findStudyDifference, type Header } from './header.ts';
import { loadTable } from './read.ts';

const SLICE_MS = 50;
/** The id under which the threads repeat stored runs. Ordinary studies are numbered from 1. */
const VERIFICATION_ID = 0;

interface ResumeContext {
  cells: readonly Cell[];
  runners: readonly Runner[];
  signal?: AbortSignal;
  warn: (warning: string) => void;
  onNotice?: (notice: string) => void;
  /** Counts the stored runs that have been repeated. */
  onProgress?: (done: number, total: number) => void;
}

const flattenRow = ({ design, seed, ended, values, measures }: Row): Record<string, unknown> => ({
  design,
  seed,
  ended,
  ...values,
  ...measures,
});

function findRowDifference(stored: Row, fresh: Row): string | null {
  const before = flattenRow(stored);
  const now = flattenRow(fresh);
  const name = Object.keys({ ...before, ...now }).find((key) => String(before[key]) !== String(now[key]));
  return name === undefined
    ? null
    : `run ${stored.run} had ${name} = ${before[name]} and now gives ${now[name]}`;
}

/** Runs stored rows again and describes the first result that has changed. */
async function findChangedResult(
  { study }: Header,
  rows: readonly Row[],
  { cells, runners, signal, onProgress }: ResumeContext,
): Promise<string | null> {
  // The threads share one iterator, so that each row is repeated once.
  const queue = rows.values();
  let done = 0;
  const { seed } = study.scenario as { seed: number };
  let difference: string | null = null;
  const verifyOn = async (runner: Runner): Promise<void> => {
    await runner.open(VERIFICATION_ID, study);
    for (const row of queue) {
      if (difference !== null) break;
      const run = runOf(cells, row.run % cells.length, Math.floor(row.run / cells.length), seed);
      // A runner works for one slice of time, and returns no row until the run has finished.
      let fresh: Row | undefined;
      while (!fresh) {
        signal?.throwIfAborted();
        [fresh] = await runner.work(VERIFICATION_ID, [run], SLICE_MS);
      }
      difference ??= findRowDifference(row, fresh);
      onProgress?.(++done, rows.length);
    }
    await runner.close(VERIFICATION_ID);
  };
  await Promise.all(runners.map(verifyOn));
  return difference;
}

/**
 * Decides which header and rows the output table starts with, without writing anything.
 * Rejects with a RangeError if the file belongs to another study or if its stored runs now give different results.
 */
export async function prepareResume(
  path: string,
  requested: Header,
  context: ResumeContext,
): Promise<{ header: Header; rows: Row[] }> {
  checkOutputPath(path);
  const stored = existsSync(path) ? loadTable(path) : null;
  if (!stored) return { header: requested, rows: [] };
  const { header, rows, extraColumns } = stored;
  const cellCount = context.cells.length;
  const refuse = (reason: string): never => {
    throw new RangeError(
      `cannot resume ${path}: ${reason}. The file is unchanged; choose another output file.`,
    );
  };
  const difference = findStudyDifference(header, requested);
  if (difference !== null) refuse(`it holds a different study (${difference})`);
  if (header.shard !== requested.shard)
    refuse(`it holds a different shard (${header.shard ?? 'all'} vs ${requested.shard ?? 'all'})`);
  if (header.runs !== cellCount * header.study.seeds)
    refuse('the number of parameter combinations has changed');
  if (extraColumns.length > 0) refuse(`its added columns would be lost (${listSome(extraColumns)})`);

  const engines = new Set(header.previousEngines);
  const runs = countOf(rows.length, 'runs');
  async function verify(written: string, since: string): Promise<void> {
    context.onNotice?.(`${path} was written ${written}. Repeating its ${runs} to check them.`);
    // A change may affect only a few runs, so no sample will do.
    const change = await findChangedResult(requested, withoutUnfinished(requested.study, rows), context);
    if (change !== null) refuse(`results have changed since ${since} (${change})`);
  }
  if (header.engine !== requested.engine && rows.length > 0) {
    await verify('by another engine', `version ${header.murmuration}, engine ${header.engine}`);
    engines.add(header.engine);
    context.warn(
      `${path} was written by engine ${header.engine}. Repeated its ${runs} with identical results; resuming.`,
    );
  } else if (differInImports(header, requested) && rows.length > 0) {
    const edit = 'an edit of a file that a custom module imports';
    await verify(`before ${edit}`, edit);
  }
  // A table never shrinks: asking for fewer seeds keeps the stored rows.
  const seeds = rows.reduce(
    (most, { run }) => Math.max(most, Math.floor(run / cellCount) + 1),
    requested.study.seeds,
  );
  if (seeds > requested.study.seeds)
    context.warn(
      `${path} already has ${seeds} seeds. All rows are kept; the results use the first ${requested.study.seeds}.`,
    );
  return {
    header: {
      ...requested,
      study: { ...requested.study, seeds },
      runs: seeds * cellCount,
      ...(engines.size > 0 && { previousEngines: [...engines].sort() }),
    },
    rows,
  };
}
