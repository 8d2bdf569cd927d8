/** The delimited-text reader shared by graphs, datasets and result tables. */
import { listSome, quote } from './report.ts';

/** A space stands for any run of whitespace. */
export type Delimiter = '\t' | ';' | ',' | '|' | ' ';

export const DELIMITERS = ['\t', ';', ',', '|'] as const;
export const DELIMITER_NAMES: Record<Delimiter, string> = {
  '\t': 'tab-separated',
  ';': 'semicolon-separated',
  ',': 'comma-separated',
  '|': 'pipe-separated',
  ' ': 'space-separated',
};

export interface TextRow {
  /** The line on which the row starts, from 1. */
  line: number;
  cells: string[];
}

const SAMPLE_LINES = 60;
/** A quoted cell with more lines than this is taken for a stray quote, unless a delimiter follows its end. */
const MAX_LOOSE_LINES = 100;

/** The position of the quote that closes the one at `start`, or -1. Two quotes in a row stand for one in the text. */
function findClosingQuote(text: string, start: number): number {
  let close = text.indexOf('"', start + 1);
  while (close >= 0 && text[close + 1] === '"') close = text.indexOf('"', close + 2);
  return close;
}

/** Splits a record as in RFC 4180, allowing spaces before a quote. Returns null if a quote is left open. */
export function splitRecord(record: string, delimiter: Delimiter): string[] | null {
  const text = delimiter === ' ' ? record.trim().replace(/\s+/g, ' ') : record;
  if (!text.includes('"')) return text.split(delimiter);
  const cells: string[] = [];
  for (let position = 0; position <= text.length;) {
    let start = position;
    while (text[start] === ' ') start += 1;
    // A cell is its quoted part, if any, and then whatever stands before the next delimiter.
    let quoted = '';
    if (text[start] === '"') {
      const close = findClosingQuote(text, start);
      if (close < 0) return null;
      quoted = text.slice(start + 1, close).replaceAll('""', '"');
      position = close + 1;
    }
    const next = text.indexOf(delimiter, position);
    const end = next < 0 ? text.length : next;
    cells.push(quoted + text.slice(position, end));
    position = end + 1;
  }
  return cells;
}

/** The most frequent number and its frequency. The larger number wins a tie. */
export function mostFrequent(values: readonly number[]): { value: number; count: number } {
  const counts = new Map<number, number>();
  for (const value of values) counts.set(value, (counts.get(value) ?? 0) + 1);
  let best = { value: 0, count: 0 };
  for (const [value, count] of counts)
    if (count > best.count || (count === best.count && value > best.value)) best = { value, count };
  return best;
}

/** Comments, Markdown fences and the `sep=;` hint for Excel. */
export const isComment = (line: string): boolean => /^\s*(?:#(?!N\/A)|%|\/\/|```|sep=.$)/.test(line);

/** A whole cell in quotes, whichever delimiter the text has. */
const QUOTED_CELL = /(?<=^|[,;\t|] ?)"[^"]*(?:""[^"]*)*"(?=[,;\t|]|$)/gm;

/** The text's lines, of which those within one quoted cell count as one. */
export const splitRecords = (text: string): string[] =>
  text.replace(QUOTED_CELL, (cell) => cell.replaceAll('\n', ' ')).split('\n');

/** The first records that hold data, each on one line. */
export const sampleLines = (text: string): string[] =>
  splitRecords(text.split('\n', 2000).join('\n'))
    .filter((line) => /[^\s,;]/.test(line) && !isComment(line))
    .slice(0, SAMPLE_LINES);

/** Picks the delimiter that splits the most lines into equally many cells, or a space if none splits half of them. */
export function detectDelimiter(lines: readonly string[]): Delimiter {
  let best: Delimiter = ' ';
  let bestCount = 0;
  for (const delimiter of DELIMITERS) {
    const widths = lines
      .map((line) => splitRecord(line, delimiter)?.length ?? 1)
      .filter((width) => width > 1);
    const { count } = mostFrequent(widths);
    const splitsHalf = widths.length >= lines.length / 2;
    if (!splitsHalf || count <= bestCount) continue;
    best = delimiter;
    bestCount = count;
  }
  return best;
}

/** Trims a cell, turns any run of whitespace into one space and removes zero-width spaces. */
export const cleanCell = (cell: string): string =>
  /[\s\u200b]/.test(cell) ? cell.replaceAll('\u200b', '').replace(/\s+/g, ' ').trim() : cell;

/** The position of the line on which an open quote closes, or -1. */
function findClosingLine(lines: readonly string[], from: number, delimiter: Delimiter): number {
  for (let at = from; at < lines.length; at++) {
    const text = lines[at].replaceAll('""', '');
    const close = text.indexOf('"');
    if (close < 0) continue;
    const endsCell = close === text.length - 1 || text[close + 1] === delimiter;
    return endsCell || at - from < MAX_LOOSE_LINES ? at : -1;
  }
  return -1;
}

/** Reads every row that is not blank or a comment. Quoted cells may span lines. */
export function readRows(text: string, delimiter: Delimiter, shouldSkip = isComment): TextRow[] {
  const lines = text.split('\n');
  const rows: TextRow[] = [];
  for (let i = 0; i < lines.length; i++) {
    if (lines[i] === '' || shouldSkip(lines[i])) continue;
    const line = i + 1;
    let record = lines[i];
    let cells = splitRecord(record, delimiter);
    // The cells of this record that span lines. They have the same limit as the lines of one cell.
    let multilineCells = 0;
    // A quote is open, so the record takes in the following lines up to the one that closes it.
    while (cells === null) {
      const end = findClosingLine(lines, i + 1, delimiter);
      multilineCells += 1;
      if (end < 0 || multilineCells > MAX_LOOSE_LINES)
        throw new RangeError(`line ${line}: unclosed quote; expected a matching "`);
      record += `\n${lines.slice(i + 1, end + 1).join('\n')}`;
      i = end;
      cells = splitRecord(record, delimiter);
    }
    cells = cells.map(cleanCell);
    if (cells.some(Boolean)) rows.push({ line, cells });
  }
  return rows;
}

/** Removes the empty columns that spreadsheets leave around and inside a table. */
export function dropEmptyColumns(rows: TextRow[]): TextRow[] {
  const isUsed: boolean[] = [];
  for (const { cells } of rows) for (let i = 0; i < cells.length; i++) isUsed[i] ||= cells[i] !== '';
  if (isUsed.every(Boolean)) return rows;
  return rows.map(({ line, cells }) => ({ line, cells: cells.filter((_, i) => isUsed[i]) }));
}

export const countFilled = ({ cells }: TextRow): number => cells.filter(Boolean).length;

/** The form in which column names are compared: "Source ID" matches "source_id". */
export const columnKey = (name: string): string => name.toLowerCase().replace(/[^\p{L}\p{N}]/gu, '');

/** Splits a comma-separated list of column names, which may be quoted as in CSV. */
export const splitColumnNames = (list: string): string[] =>
  (splitRecord(list, ',') ?? [list]).map(cleanCell).filter(Boolean);

export class UnknownColumnError extends RangeError {}

/** The index of a column that is given by name or by position from 1. `field` names the option in an error. */
export function findColumn(names: readonly string[], wanted: string, field: string): number {
  const byName = names.indexOf(wanted);
  if (byName >= 0) return byName;
  const key = columnKey(wanted);
  const byKey = key === '' ? -1 : names.findIndex((name) => columnKey(name) === key);
  if (byKey >= 0) return byKey;
  const position = Number(wanted);
  if (/^\d+$/.test(wanted) && position >= 1 && position <= names.length) return position - 1;
  throw new UnknownColumnError(
    `${field}: ${quote(wanted)}; expected one of the columns ${listSome(names.map(quote), 20)}, or its position from 1`,
  );
}

/** The names that pandas and R give to a column of row labels. */
export const isIndexName = (name: string): boolean =>
  /^(?:|unnamed: ?[\d.]+|\.\.\.1|row\.?names)$/i.test(name);

/** Adds the header cell that R's `write.table` omits above its row names. */
export function padHeader(header: readonly string[], rows: readonly TextRow[]): string[] {
  const hasRowNames =
    rows.length > 0 &&
    rows.every(({ cells }) => cells.length === header.length + 1 && cells.at(-1) !== '') &&
    new Set(rows.map(({ cells }) => cells[0])).size === rows.length;
  return hasRowNames ? ['', ...header] : [...header];
}
