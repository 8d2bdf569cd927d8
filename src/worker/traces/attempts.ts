/** Reads and analyzes an evaluation's attempts off the main thread. */
import { analyzeAttempts, type AttemptsReport } from '../../analysis/attempts/report.ts';
import { type AttemptColumns, chooseColumns, nameColumns } from '../../input/attempts/columns.ts';
import { type AttemptSet, holdsAttempts, readAttempts, readAttemptTable } from '../../input/attempts/read.ts';
import { decodeText } from '../../input/decode.ts';
import type { CellTable } from '../../input/measurements/cells.ts';
import { checkSize } from '../../traces/limits.ts';

/** It has either a report or an error. The columns are known even after most errors, so that the user can correct them. */
export interface AttemptsResult {
  columnNames: string[];
  /** The column of each role that has one. */
  found?: AttemptColumns;
  report?: AttemptsReport;
  error?: string;
}

async function readTable(file: File): Promise<CellTable> {
  checkSize(file.size);
  return readAttemptTable(decodeText(new Uint8Array(await file.arrayBuffer())));
}

export const isAttemptsFile = (file: File): Promise<boolean> =>
  readTable(file).then(holdsAttempts, () => false);

export async function reportAttempts(
  source: File | AttemptSet,
  columns: AttemptColumns,
): Promise<AttemptsResult> {
  if (!(source instanceof File)) return { columnNames: [], report: analyzeAttempts(source) };
  const table = await readTable(source);
  const columnNames = table.names.filter(Boolean);
  const found = nameColumns(table.names, chooseColumns(table, columns));
  try {
    return { columnNames, found, report: analyzeAttempts(readAttempts(table, columns)) };
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    return { columnNames, found, error: error.message };
  }
}
