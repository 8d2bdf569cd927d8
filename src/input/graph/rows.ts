/**
 * Splits the text of an edge list, adjacency list or matrix into rows of cells. It may be delimited like CSV, or
 * free-form as people type it: names separated by spaces or arrows, with comments. `readGraphRows` is the entry
 * point.
 */
import {
  cleanCell,
  type Delimiter,
  DELIMITERS,
  detectDelimiter,
  dropEmptyColumns,
  readRows,
  sampleLines,
  splitRecord,
  type TextRow,
} from '../delimited.ts';
import { type ImportReport, quote, reportSkipped } from '../report.ts';
import { quoteHashNames } from './hashNames.ts';
import { findEndpointColumns, MAX_EDGE_COLUMNS, MAX_TITLE_ROWS } from './header.ts';

const ARROWS = new Set(['--', '->', '<->', '<-', '—', '–', '-', '→', '-->']);
/** A quoted name, a Python tuple or a bare word. */
const WORD = /"(?:[^"]|""){0,1000}"|\([^()]{0,200}\)(?![^\s,;])|[^\s,;]+/g;
/** A word that starts a comment, a NetworkX attribute dictionary or a Markdown fence. */
const COMMENT_OR_ATTRIBUTES = /^(?:[#%{]|\/\/|```)/;
const ARROW_IN_WORD = /<?--?>|--|→/;
const QUOTED_OR_TUPLE = /"[^"]*"|\([^()]*\)/g;
/** Attributes or a comment, up to the end of the line. */
const TRAILING_REMARK = /(?:\{|\s(?:#|%|\/\/)).*/;
/** A space that neither precedes nor lies within a comment, and precedes no attributes. */
const SPACE_IN_NAME = /^[^#%/]* [^#%/{]*$/;
/** Lines whose cells are separated by spaces, even if they contain commas. */
const SPACE_SEPARATED_LINES = [
  /^[^\s,;]+: /, // a: b, c
  /^\S+ <?-[->] /, // a -> b
  /^\d+ \d+\b/, // 1 2,7
  /^[^\s,;]+ [^\s,;]+ \d+,\d+$/, // a b 0,5
];

/** The patterns see only this many characters, which bounds their time. */
const MAX_SCANNED_LINE = 20_000;
const MAX_SCANNED_CELL = 200;

/** The names on a free-form line, without arrows, comments and NetworkX attribute dictionaries. */
function splitWords(line: string): string[] {
  const words: string[] = [];
  for (const word of line.match(WORD) ?? []) {
    if (COMMENT_OR_ATTRIBUTES.test(word)) break;
    if (/^".*"$/.test(word)) words.push(cleanCell(word.slice(1, -1).replaceAll('""', '"')));
    else if (!ARROWS.has(word)) words.push(cleanCell(word));
  }
  // "a->b" is an edge, not a node.
  return words.length === 1 ? words[0].split(ARROW_IN_WORD).filter(Boolean) : words.slice();
}

/** Removes quoted names, tuples, comments and attributes, whose commas and semicolons do not separate columns. */
const maskLine = (line: string): string =>
  line
    .slice(0, MAX_SCANNED_LINE)
    .replace(QUOTED_OR_TUPLE, 'x')
    .replace(TRAILING_REMARK, '')
    .trimEnd()
    .replace(/[,;]$/, '');

function detectGraphDelimiter(text: string): Delimiter {
  const uncommented = sampleLines(text);
  // In a network of hashtags, every line looks like a comment.
  const lines = uncommented.length > 0 ? uncommented : sampleLines(text.replace(/#(?=[^\s#])/g, ''));
  // A header that names both endpoints settles the delimiter.
  for (const line of lines)
    for (const delimiter of DELIMITERS)
      if (findEndpointColumns(splitRecord(line, delimiter) ?? [])) return delimiter;
  const masked = lines.map(maskLine).filter((line) => /[\s,;|]/.test(line.trim()));
  const isFreeForm = (line: string): boolean => SPACE_SEPARATED_LINES.some((pattern) => pattern.test(line));
  return 2 * masked.filter(isFreeForm).length > masked.length ? ' ' : detectDelimiter(masked);
}

/** A trailing comment, an arrow, or two names that are aligned with several tabs. */
const FREE_FORM_SIGN = /\s(?:#|%|\/\/|<?-[->]\s)|^[^\t]+\t{2,}[^\t]+$/;
/** The start of a trailing comment or of a NetworkX attribute dictionary. */
const LINE_SUFFIX = /\s(?:#|%|\/\/) |[\s,;]\{/;

/** Splits rows again where a hand-written list mixes separators, or ends a line with a comment or attributes. */
function tidyRows(rows: TextRow[], lines: readonly string[], delimiter: Delimiter): TextRow[] {
  const hasSpacedName = ({ cells }: TextRow): boolean =>
    cells.length > 1 && (cells[0].includes(' ') || SPACE_IN_NAME.test(cells[1].slice(0, MAX_SCANNED_CELL)));
  // With a header, or with names that contain spaces, the delimiter is trusted and no line is split into words.
  const hasSpacedNames = rows.some(hasSpacedName);
  const hasHeader = rows.slice(0, MAX_TITLE_ROWS).some(({ cells }) => findEndpointColumns(cells));
  return rows.map((row) => {
    const line = lines[row.line - 1];
    if (line.includes('"')) return row;
    const isFreeForm =
      row.cells.length === 1 || (FREE_FORM_SIGN.test(line) && row.cells.length <= MAX_EDGE_COLUMNS);
    if (isFreeForm && !hasHeader && !hasSpacedNames) {
      const words = splitWords(line);
      // The first row may be a title, so it is split only if that gives an edge.
      if (words.length === 2 || row.line > rows[0].line) return { line: row.line, cells: words };
    }
    const end = line.search(LINE_SUFFIX);
    return end < 0 ? row : { line: row.line, cells: line.slice(0, end).split(delimiter).map(cleanCell) };
  });
}

/** Splits an edge list, adjacency list or adjacency matrix into rows of cells. */
export function readGraphRows(
  written: string,
  report?: ImportReport,
): { rows: TextRow[]; delimiter: Delimiter } {
  const delimiter = detectGraphDelimiter(written);
  const { text, commentedOut, example } = quoteHashNames(written, delimiter);
  if (report) reportSkipped(report, commentedOut, 'commented out with "#"');
  if (example)
    report?.warnings.push(
      `Lines that start with a name such as ${quote(example)} were read as edges. Start a comment with "# ".`,
    );
  const lines = text.split('\n');
  if (delimiter !== ' ')
    return { rows: dropEmptyColumns(tidyRows(readRows(text, delimiter), lines, delimiter)), delimiter };
  const rows: TextRow[] = [];
  for (const [i, line] of lines.entries()) {
    const cells = splitWords(line);
    if (cells.length > 0) rows.push({ line: i + 1, cells });
  }
  return { rows, delimiter };
}
