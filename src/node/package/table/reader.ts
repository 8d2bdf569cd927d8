/**
 * Reads a study's result table from a file. The first line holds the header as JSON. In CSV, a line of column names
 * follows. A spreadsheet may have added titles above both, and changed the delimiter and the decimal mark.
 *
 *   # {"murmuration":"…","engine":"…","study":{…},"runs":40}
 *   run,seed,design,agents,ended,world.sent
 */
import { statSync } from 'node:fs';
import { detectDelimiter, splitRecord } from '../../../input/delimited.ts';
import { detectDecimalMark } from '../../../input/numbers.ts';
import { listSome, quote, withContext } from '../../../input/report.ts';
import type { Row, Study } from '../../../analysis/studies/study.ts';
import type { Header } from './header.ts';
import { type Line, readHead, readLines } from './lines.ts';
import { isHeaderPrefix, parseHeader, tryParseJson } from './parseHeader.ts';
import { createCsvParser, createJsonParser, type RowParser } from './parseRow.ts';

const SAMPLE_LINES = 1000;
const MAX_TITLE_LINES = 10;

/** The start of the JSON header, whose quotes a spreadsheet may have doubled. */
const HEADER_START = /^["# ]*\{"+murmuration"/;
const FIRST_COLUMNS = /^\W*run\W+seed\W+design\b/;

/** A spreadsheet writes an empty row as delimiters and quotes. */
const isBlank = ({ text }: Pick<Line, 'text'>): boolean => !/[^\s,;"]/.test(text);

const hasColumnNames = ({ text }: Line): boolean =>
  ['run', 'seed', 'design'].every((name) => text.toLowerCase().includes(name));

function readSample(path: string): Line[] {
  if (!statSync(path, { throwIfNoEntry: false })?.isFile())
    throw new RangeError(`${path}: no such file; expected a results table`);
  const sample: Line[] = [];
  for (const line of readLines(path)) {
    if (!isBlank(line)) sample.push(line);
    if (sample.length === SAMPLE_LINES) break;
  }
  return sample;
}

/** Whether a file has the header or the columns of a results table. */
export function looksLikeTable(path: string): boolean {
  try {
    if (!statSync(path).isFile()) return false;
    return readHead(path)
      .split(/[\r\n]+/)
      .filter((text) => !isBlank({ text }))
      .slice(0, MAX_TITLE_LINES)
      .some((text) => HEADER_START.test(text) || FIRST_COLUMNS.test(text));
  } catch {
    return false;
  }
}

/** The line of column names gives the delimiter, and the first lines below it the decimal mark. */
function openCsv(path: string, study: Study, columnLine: Line, body: readonly Line[]): RowParser {
  const delimiter = detectDelimiter([columnLine.text]);
  const cells = body.map(({ text }) => ({ cells: splitRecord(text, delimiter) ?? [] }));
  // In our own comma-separated files, a design named "1,5" must not turn 1.234 into 1234.
  const mark = delimiter === ',' ? 'unknown' : detectDecimalMark(cells, delimiter);
  return withContext(`${path}, line ${columnLine.number}`, () =>
    createCsvParser(study, columnLine.text, delimiter, mark),
  );
}

/** Streams the rows of a results table. The format is recognized from the contents. */
export class TableReader {
  /** Null if the file is empty or was cut off inside its header. */
  readonly header: Header | null = null;
  /** Complete once `rows` has been read to the end. */
  readonly warnings: string[] = [];
  private readonly path: string;
  private readonly parser: RowParser | null = null;
  private readonly lastHeaderLine: number = 0;

  /** Throws a RangeError if the file is not a results table. */
  constructor(path: string) {
    this.path = path;
    const sample = readSample(path);
    if (sample.length === 0 || (!sample[0].isTerminated && isHeaderPrefix(sample[0].text))) return;
    // If either line is not found, the first candidate is used, so that the error can quote it.
    const start = sample.slice(0, MAX_TITLE_LINES).findIndex(({ text }) => text.includes('murmuration'));
    const [headerLine, ...rest] = sample.slice(Math.max(0, start));
    const [columnLine, ...body] = rest.slice(Math.max(0, rest.findIndex(hasColumnNames)));
    this.header = parseHeader(headerLine.text);
    if (!this.header)
      throw new RangeError(
        `${path}, line ${headerLine.number}: ${quote(headerLine.text)}; expected the JSON header that "murmuration study" writes as the first line`,
      );
    const { study } = this.header;
    // Only JSON Lines has a bare header. A CSV file that was cut off before its rows gets no parser.
    if (headerLine.text.trimStart().startsWith('{')) {
      this.parser = createJsonParser(study);
      this.lastHeaderLine = headerLine.number;
    } else if (columnLine?.isTerminated) {
      this.parser = openCsv(path, study, columnLine, body);
      this.lastHeaderLine = columnLine.number;
    }
  }

  get extraColumns(): string[] {
    return [...(this.parser?.extraColumns ?? [])];
  }

  *rows(): Generator<Row> {
    const { path, parser } = this;
    if (!parser) return;
    for (const line of readLines(path)) {
      if (line.number <= this.lastHeaderLine || isBlank(line)) continue;
      const where = `${path}, line ${line.number}`;
      // A JSON object shows that it is complete; a CSV row could have lost digits.
      if (line.isTerminated || typeof tryParseJson(line.text) === 'object')
        yield withContext(where, () => parser.parse(line.text));
      else
        this.warnings.push(
          `${where} was ignored because it has no line end and may be truncated. Add a line end if it is complete.`,
        );
    }
    if (parser.extraColumns.size > 0)
      this.warnings.push(`${path}: ignored columns ${listSome(this.extraColumns.map(quote))}.`);
  }
}
