/** Reads the scores of runs from a table that the user supplies, and finds the row of each trace in it. */
import { cleanCell, columnKey } from '../../../input/delimited.ts';
import type { CellTable } from '../../../input/tables/cells.ts';
import { parseQuantity } from '../../../input/tables/quantity.ts';
import { parseNumber } from '../../../input/numbers.ts';
import { readTextTable } from '../../../input/tables/textTable.ts';
import { withContext } from '../../../input/report.ts';
import { asLabel } from '../values.ts';

/** The attribute under which the score of a table is kept. */
export const TABLE_SCORE = 'score';

/** Attributes to add to traces, by trace id or file name in lower case. */
export type ScoreTable = ReadonlyMap<string, Record<string, string>>;

const ID_COLUMNS = ['traceid', 'trace', 'id', 'runid', 'run', 'file'];
const SCORE_COLUMNS = ['score', 'reward', 'success', 'passed', 'resolved', 'correct', 'outcome'];

/** A number, or 1 and 0 for the usual words for success and failure. Null for anything else. */
export function parseScore(text: string | undefined): number | null {
  if (!text) return null;
  if (/^(?:true|yes|pass(?:ed)?|success|correct)$/i.test(text)) return 1;
  if (/^(?:false|no|fail(?:ed|ure)?|incorrect)$/i.test(text)) return 0;
  const { digits = '', scale = 1, unit = '' } = parseQuantity(text) ?? {};
  // A score has no thousands, so its only mark is the decimal one.
  const number = (scale * parseNumber(digits.replace(',', '.'))) / (unit === '%' ? 100 : 1);
  return Number.isFinite(number) && (unit === '' || unit === '%') ? number : null;
}

function findColumn(header: readonly string[], names: readonly string[], otherwise: number): number {
  const keys = header.map(columnKey);
  return names.map((name) => keys.indexOf(name)).find((index) => index >= 0) ?? otherwise;
}

export const withoutExtension = (path: string): string =>
  path.replace(/(?:\.(?:jsonl?|ndjson|traj|eval|log|gz))+$/i, '');

/** The table's entry for a trace, by its id or its file. `path` is that file below a common folder. */
export function lookUpScore(
  scores: ScoreTable,
  { id, file }: { id: string; file?: string | null },
  path?: readonly string[],
): Record<string, string> | undefined {
  const files = [file, path?.join('/'), path?.at(-1)].flatMap((name) =>
    name ? [name, withoutExtension(name)] : [],
  );
  return [id, ...files].map((key) => scores.get(key.toLowerCase())).find(Boolean);
}

const readTable = (text: string): CellTable =>
  readTextTable(text, {
    isIdName: (name) => ID_COLUMNS.includes(columnKey(name)),
    isData: ([, second]) => second === '' || parseScore(second) !== null,
  });

/** Whether a table says that it holds scores, by its file's name or a column's. */
export function declaresScores(fileName: string, text: string): boolean {
  if (/score/i.test(fileName)) return true;
  try {
    return readTable(text).names.some((name) => SCORE_COLUMNS.includes(columnKey(name)));
  } catch (error) {
    if (error instanceof RangeError) return false;
    throw error;
  }
}

/** Reads a CSV of trace id and score. The header is optional; with one, further columns become attributes. */
export function parseScoreTable(text: string): ScoreTable {
  const { names, rows, hasHeader } = withContext('scores', () => readTable(text));
  const header = hasHeader ? names : [];
  const idColumn = findColumn(header, ID_COLUMNS, 0);
  // Without a known name, the score is whichever of the first two columns is not the id.
  const scoreColumn = findColumn(header, SCORE_COLUMNS, idColumn === 1 ? 0 : 1);
  const table = new Map<string, Record<string, string>>();
  for (const { line, cells } of rows) {
    const id = cleanCell(cells[idColumn] ?? '').toLowerCase();
    const score = cells[scoreColumn] ?? '';
    if (score !== '' && parseScore(score) === null)
      throw new RangeError(`scores, line ${line}: "${asLabel(score)}"; expected a number, true or false`);
    if (table.has(id))
      throw new RangeError(`scores, line ${line}: "${asLabel(id)}" again; expected each trace once`);
    const others = header.flatMap((name, column) =>
      column === idColumn || column === scoreColumn || !cells[column]
        ? []
        : [[asLabel(name), asLabel(cells[column])]],
    );
    table.set(id, { ...Object.fromEntries(others), [TABLE_SCORE]: score });
  }
  return table;
}

/** The rows of both tables. Where both have a trace, the later table's cells win, unless they are empty. */
export function joinScoreTables(earlier: ScoreTable | undefined, later: ScoreTable): ScoreTable {
  const joined = new Map(earlier);
  for (const [id, row] of later) {
    const before = joined.get(id);
    joined.set(id, { ...before, ...row, [TABLE_SCORE]: row[TABLE_SCORE] || (before?.[TABLE_SCORE] ?? '') });
  }
  return joined;
}
