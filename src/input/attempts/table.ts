/** Reads an evaluation's results, from one file or from one per run, as a table. */
import { decodeVerbatim, normalizeText } from '../decode.ts';
import { relativePaths } from '../paths.ts';
import { countOf, listSome, withContext } from '../report.ts';
import { type CellTable, joinTables, withColumn } from '../tables/cells.ts';
import { parseJsonOrLines } from '../tables/json.ts';
import { checkRowCount, checkTextRows, isJsonText, TooManyRowsError } from '../tables/rowLimit.ts';
import { readTextTable } from '../tables/textTable.ts';
import { tabulateJson } from './jsonRows.ts';
import { maskRunNumbers } from './runNumbers.ts';
import { ADDED, findCandidates, suitsRole } from './names.ts';
import { rewriteKnownResults } from './producers.ts';
import { expandAttempts, MAX_ATTEMPTS } from './reshape.ts';

export interface AttemptTable extends CellTable {
  /** The rows were found inside a document or among other files, as those of a log would be. */
  isNested?: boolean;
}

export interface TableFile {
  name: string;
  content: string | Uint8Array;
}

/** Throws a RangeError if the text holds no table, or one of too many rows. */
export function readAttemptTable(written: string): AttemptTable {
  checkTextRows(written, MAX_ATTEMPTS);
  const text = normalizeText(written);
  const warnings: string[] = [];
  const table = isJsonText(text)
    ? tabulateJson(rewriteKnownResults(parseJsonOrLines(text, warnings), warnings))
    : readTextTable(text, { isIdName: (name) => suitsRole(name, 'task') });
  checkRowCount(table.rows.length, MAX_ATTEMPTS);
  return { ...table, warnings: [...warnings, ...table.warnings] };
}

const readFile = ({ name, content }: TableFile): AttemptTable =>
  withContext(name, () => readAttemptTable(typeof content === 'string' ? content : decodeVerbatim(content)));

/** How well a file fits. Of several files, only those with the best rating are read. */
const RATING = { noAttempts: 0, unnamedTasks: 1, namedTasks: 2 };

function rateTable(written: CellTable): number {
  const { names, rows } = expandAttempts(written);
  const has = (role: 'task' | 'correct' | 'answer' | 'key'): boolean =>
    findCandidates(names, role).length > 0;
  if (!has('correct') && !(has('answer') && has('key'))) return RATING.noAttempts;
  if (has('task')) return RATING.namedTasks;
  return rows.length > 1 ? RATING.unnamedTasks : RATING.noAttempts;
}

/** Joins the files that hold attempts. Their paths become columns, so that runs are pooled and systems are not. */
export function readAttemptFiles(files: readonly TableFile[]): AttemptTable {
  if (files.length === 0) throw new RangeError('no files; expected CSV, JSON or JSON Lines');
  if (files.length === 1) return readFile(files[0]);
  const paths = relativePaths(files.map(({ name }) => name)).map((parts) => parts?.join('/') ?? '');
  const problems: RangeError[] = [];
  let rowCount = 0;
  const read = files.flatMap((file, i) => {
    try {
      const table = readFile(file);
      const rating = rateTable(table);
      rowCount += rating > RATING.noAttempts ? table.rows.length : 0;
      checkRowCount(rowCount, MAX_ATTEMPTS);
      return { path: paths[i], table, rating };
    } catch (error) {
      if (
        !(error instanceof RangeError) ||
        [error, error.cause].some((one) => one instanceof TooManyRowsError)
      )
        throw error;
      problems.push(error);
      return [];
    }
  });
  if (read.length === 0) throw problems[0];
  const best = Math.max(...read.map(({ rating }) => rating));
  const used = read.filter(({ rating }) => rating === best);
  const series = maskRunNumbers(used.map(({ path }) => path));
  const isOnePerAttempt = used.every(({ table }) => table.rows.length === 1);
  const joined = joinTables(
    used.map(({ path, table }, i) => {
      const numbered =
        best === RATING.unnamedTasks ? withColumn(table, ADDED.row, (row) => String(row + 1)) : table;
      const named = withColumn(numbered, ADDED.file, () => path);
      return isOnePerAttempt ? named : withColumn(named, ADDED.series, () => series[i]);
    }),
  );
  const others = read.filter(({ rating }) => rating < best).map(({ path }) => path);
  const warnings = [
    ...joined.warnings,
    ...problems.map(({ message }) => `Skipped ${message}.`),
    ...(others.length > 0
      ? [`Skipped ${countOf(others.length, 'files')} without attempts: ${listSome(others, 3)}.`]
      : []),
    ...(best === RATING.unnamedTasks
      ? ['No column names the task, so the rows of each file were taken to be in the same order.']
      : []),
  ];
  const isNested = isOnePerAttempt || used.length < files.length || used.some(({ table }) => table.isNested);
  return { ...joined, warnings, isNested };
}
