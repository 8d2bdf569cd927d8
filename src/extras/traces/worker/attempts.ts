/** Reads and analyzes an evaluation's attempts off the main thread. */
import {
  type AnalysisOptions,
  analyzeAttempts,
  type AttemptsReport,
} from '../../../analysis/attempts/report.ts';
import type { Doubt } from '../../../input/attempts/finder.ts';
import { findLayout, holdsAttempts } from '../../../input/attempts/layout.ts';
import type { AttemptColumns } from '../../../input/attempts/names.ts';
import { type AttemptSet, readLayout } from '../../../input/attempts/read.ts';
import { type AttemptTable, readAttemptFiles, type TableFile } from '../../../input/attempts/table.ts';
import { type TablePreview, previewTable } from '../../../input/tables/cells.ts';
import { checkSize } from '../../../input/traceLimits.ts';
import { readRecords } from '../read.ts';
import { compareNames } from '../values.ts';

/** It has either a report or an error. The columns are known even after most errors, so that the user can correct them. */
export interface AttemptsResult {
  preview?: TablePreview;
  /** The columns of the file, before it was reshaped to one row per attempt. */
  written?: string[];
  /** The column of each role that has one. */
  found?: AttemptColumns;
  /** The report's warnings leave these out, since they name options of the command line. */
  doubts?: Doubt[];
  /** The choice without which there is no report. */
  question?: Doubt;
  report?: AttemptsReport;
  error?: string;
}

/** In order of name, because a browser lists a folder in no particular order. Throws if the files are too large. */
export async function readContents(files: readonly File[]): Promise<TableFile[]> {
  checkSize(
    files.reduce((sum, { size }) => sum + size, 0),
    files.length,
  );
  const contents: TableFile[] = [];
  for (const file of files.toSorted((a, b) => compareNames(a.name, b.name)))
    contents.push({ name: file.name, content: new Uint8Array(await file.arrayBuffer()) });
  return contents;
}

/** Whether `read` neither throws nor returns false. */
function succeeds(read: () => unknown): boolean {
  try {
    return read() !== false;
  } catch {
    return false;
  }
}

/** Whether files hold an evaluation's attempts. Those that can also be read as traces do not count. */
export async function holdsEvaluation(files: readonly File[]): Promise<boolean> {
  const contents = await readContents(files).catch(() => []);
  return succeeds(() => holdsAttempts(readAttemptFiles(contents))) && !succeeds(() => readRecords(contents));
}

function analyze({ doubts, ...set }: AttemptSet, options: AnalysisOptions): AttemptsResult {
  return { doubts, report: analyzeAttempts(set, options) };
}

function analyzeTable(
  table: AttemptTable,
  columns: AttemptColumns,
  options: AnalysisOptions,
): AttemptsResult {
  const known: AttemptsResult = { written: table.names, preview: previewTable(table) };
  try {
    const layout = findLayout(table, columns);
    known.preview = previewTable(layout.table);
    known.found = layout.columns;
    known.question = layout.question;
    return { ...known, ...analyze(readLayout(layout), options) };
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    return { ...known, error: error.message };
  }
}

export async function reportAttempts(
  source: readonly File[] | AttemptSet,
  columns: AttemptColumns,
  options: AnalysisOptions,
): Promise<AttemptsResult> {
  if ('attempts' in source) return analyze(source, options);
  return analyzeTable(readAttemptFiles(await readContents(source)), columns, options);
}
