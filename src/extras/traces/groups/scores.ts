/** Reads the scores of runs from a table that the user supplies. `matchScores.ts` finds the run of each row. */
import { isSettingName } from '../../../input/attempts/columnKinds.ts';
import { isLossName, isSeedName, kindFromName } from '../../../input/measurements/names.ts';
import { cleanCell, columnKey } from '../../../input/delimited.ts';
import type { CellTable } from '../../../input/tables/cells.ts';
import { parseQuantity } from '../../../input/tables/quantity.ts';
import { parseNumber } from '../../../input/numbers.ts';
import { readTextTable } from '../../../input/tables/textTable.ts';
import { listSome, quote } from '../../../input/report.ts';
import { asLabel } from '../values.ts';

/** The attribute under which the score of a table is kept. */
export const TABLE_SCORE = 'score';

/** The attribute that keeps the name of the score's column. */
export const TABLE_SCORE_NAME = 'score_column';

/** The cells of a row, which become attributes of its run. Empty ones are left out. */
type Cells = Record<string, string>;

/** The rows by trace id or file name, in lower case. */
export type ScoreTable = ReadonlyMap<string, Cells>;

export interface ScoreFile {
  name: string;
  table: ScoreTable;
}

/** A file whose rows have been resolved to runs. */
export interface MatchedScores {
  name: string;
  /** By `runKey`. */
  byRun: ReadonlyMap<string, Cells>;
  /** The names that fit no run. */
  unmatched: readonly string[];
}

const ID_COLUMNS = ['traceid', 'trace', 'id', 'runid', 'run', 'file'];
/** Those of them that no other kind of table has. */
const TRACE_COLUMNS = ['traceid', 'trace', 'file'];
const SCORE_COLUMNS = ['score', 'reward', 'success', 'passed', 'resolved', 'correct', 'iscorrect', 'outcome'];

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

function findColumn(header: readonly string[], names: readonly string[]): number | undefined {
  const keys = header.map(columnKey);
  return names.map((name) => keys.indexOf(name)).find((index) => index >= 0);
}

/** A table is refused until the user says which of these `columns` holds the scores. */
export class UnclearScoreColumn extends RangeError {
  readonly columns: readonly string[];

  constructor(columns: readonly string[]) {
    super(`no column is named "score"; expected the scores in one of ${listSome(columns.map(quote), 8)}`);
    this.columns = columns;
  }
}

/** Not the number of a repeat, a setting, or a measurement such as a time. A loss or an error rate may be a score. */
const mayNameScore = (name: string): boolean =>
  !isSeedName(name) &&
  !isSettingName(name) &&
  ((kindFromName(name) ?? 'score') === 'score' || isLossName(name));

/** A column with a usual name, or the one that the user `named`, or else the only one that can hold scores. */
function findScoreColumn({ names, rows, hasHeader }: CellTable, idColumn: number, named = ''): number {
  if (!hasHeader) return 1;
  const known = findColumn(names, named ? [...SCORE_COLUMNS, columnKey(named)] : SCORE_COLUMNS);
  if (known !== undefined) return known;
  const others = [...names.keys()].filter((column) => column !== idColumn);
  const numeric = others.filter((column) => rows.some(({ cells }) => parseScore(cells[column]) !== null));
  // Its first cell then gets the error.
  if (numeric.length === 0) return others.at(0) ?? 1;
  const likely = numeric.filter((column) =>
    others.length === 1 ? !isSeedName(names[column]) : mayNameScore(names[column]),
  );
  if (likely.length === 1) return likely[0];
  throw new UnclearScoreColumn(numeric.map((column) => names[column]));
}

export const withoutExtension = (path: string): string =>
  path.replace(/(?:\.(?:jsonl?|ndjson|traj|eval|log|gz))+$/i, '');

/** A trace's id or path as it is compared: in lower case, with forward slashes and without a leading "./". */
export const normalizeName = (name: string): string =>
  name.toLowerCase().replaceAll('\\', '/').replace(/^\.\//, '');

/** Identifies a run, also after other files have joined its import. */
export const runKey = ({ file, recordedId }: { file: string | null; recordedId: string }): string =>
  `${file}\n${recordedId}`;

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

/** Whether a table declares scores, and names traces or has no header that says otherwise. */
export function isAboutTraces(fileName: string, text: string): boolean {
  if (!declaresScores(fileName, text)) return false;
  const { names, hasHeader } = readTable(text);
  return !hasHeader || names.some((name) => TRACE_COLUMNS.includes(columnKey(name)));
}

/**
 * Reads a CSV of trace id and score. The header is optional; with one, further columns become attributes. Throws an
 * UnclearScoreColumn if several columns may hold the scores, and `scoreName` is none of them.
 */
export function parseScoreTable(text: string, scoreName?: string): ScoreTable {
  const written = readTable(text);
  const { names, rows, hasHeader } = written;
  const header = hasHeader ? names : [];
  const idColumn = findColumn(header, ID_COLUMNS) ?? 0;
  const scoreColumn = findScoreColumn(written, idColumn, scoreName);
  const source = { [TABLE_SCORE_NAME]: asLabel(header.at(scoreColumn) ?? '') || TABLE_SCORE };
  const table = new Map<string, Cells>();
  for (const { line, cells } of rows) {
    const id = normalizeName(cleanCell(cells[idColumn] ?? ''));
    const score = cells[scoreColumn] ?? '';
    if (score !== '' && parseScore(score) === null)
      throw new RangeError(`line ${line}: "${asLabel(score)}"; expected a number, true or false`);
    if (table.has(id)) throw new RangeError(`line ${line}: "${asLabel(id)}" again; expected each trace once`);
    const others = header.flatMap((name, column) =>
      column === idColumn || column === scoreColumn || !cells[column]
        ? []
        : [[asLabel(name), asLabel(cells[column])]],
    );
    table.set(id, {
      ...Object.fromEntries(others),
      ...(score !== '' && { [TABLE_SCORE]: score, ...source }),
    });
  }
  return table;
}

export function scoresDisagree(first: Cells | undefined, second: Cells): boolean {
  const [a, b] = [first, second].map((cells) => parseScore(cells?.[TABLE_SCORE]));
  return a !== null && b !== null && a !== b;
}

/** One table, by `runKey`. Where several files have a run, the latest one's cells win. */
export function joinScores(files: readonly MatchedScores[]): Map<string, Cells> {
  const joined = new Map<string, Cells>();
  for (const { byRun } of files)
    for (const [key, cells] of byRun) joined.set(key, { ...joined.get(key), ...cells });
  return joined;
}

export const describeUnmatched = (files: readonly MatchedScores[]): string[] =>
  files.flatMap(({ name, unmatched }) =>
    unmatched.length > 0
      ? `Scores of ${name} that match no trace id or file name: ${unmatched.length} (${listSome(unmatched.map(quote), 2)}).`
      : [],
  );
