/** Takes sizes out of names such as "BM_Queue/threads:4" or "./pack -j 4", so that the rest names a curve. */
import { type CellTable, checkWidth } from '../tables/cells.ts';
import { isLabelName, sizeNameScore } from './names.ts';
import { parseQuantity } from '../tables/quantity.ts';

const MAX_NAME_LENGTH = 500;
/** Including its separator. */
const MAX_WORD_LENGTH = 32;
/** A whole or decimal number that is not part of a longer one. */
const NUMBER = /(?<![\d.])\d{1,15}(?:\.\d{1,15})?(?![\d])/g;
/** Captures a word, and the separator after it. */
const WORD_AT_END = /([A-Za-z][A-Za-z_]{0,30}?)([ :=_-]?)$/;
const WORD_AT_START = /^[ _-]?([A-Za-z]+)/;

/** A number inside a name. For "threads:4", `name` is "threads", and `at` is the position of the "4". */
interface EmbeddedNumber {
  name: string;
  digits: string;
  at: number;
}

/** What a number is called after the words beside it. Null if its digits belong to a word, as in "Sha256". */
function nameNumber(text: string, digits: string, at: number): string | null {
  const [, wordBefore = '', separator = ''] =
    WORD_AT_END.exec(text.slice(Math.max(0, at - MAX_WORD_LENGTH), at)) ?? [];
  const wordAfter = WORD_AT_START.exec(text.slice(at + digits.length))?.[1] ?? '';
  const lastPart = wordBefore.split('_').at(-1) ?? '';
  const sizeWord = [wordBefore, lastPart, wordAfter].find((word) => sizeNameScore(word) > 0);
  if (sizeWord !== undefined) return sizeWord;
  // As in "-T4".
  const followsFlag = /\s-[A-Za-z]$/.test(text.slice(Math.max(0, at - 3), at));
  if (wordBefore && !separator && !followsFlag) return null;
  // "depth=4" is named "depth". A number without a name of its own, as in "BM_Sort/1024", is an "argument".
  return /[:= ]/.test(separator) ? wordBefore : 'argument';
}

/** The numbers in a text. If several get the same name, the later ones are "argument 2", "argument 3" and so on. */
function findNumbers(text: string): EmbeddedNumber[] {
  const numbers: EmbeddedNumber[] = [];
  for (const { 0: digits, index: at } of text.slice(0, MAX_NAME_LENGTH).matchAll(NUMBER)) {
    const base = nameNumber(text, digits, at);
    if (base === null) continue;
    const earlier = numbers.filter(({ name }) => name.replace(/ \d+$/, '') === base).length;
    numbers.push({ name: earlier > 0 ? `${base} ${earlier + 1}` : base, digits, at });
  }
  return numbers;
}

/** Replaces these numbers with "N". */
const mask = (text: string, numbers: readonly EmbeddedNumber[]): string =>
  numbers.reduceRight(
    (rest, { at, digits }) => `${rest.slice(0, at)}N${rest.slice(at + digits.length)}`,
    text,
  );

/** Adds a column for each number that varies between the texts in `column`, and masks it there. */
function extractSizes(table: CellTable, column: number): CellTable {
  const numbers = table.rows.map(({ cells }) => findNumbers(cells[column] ?? ''));
  const values = new Map<string, Set<string>>();
  for (const { name, digits } of numbers.flat())
    values.set(name, (values.get(name) ?? new Set()).add(digits));
  const varying = [...values]
    .filter(([name, seen]) => seen.size > 1 && !table.names.includes(name))
    .map(([name]) => name);
  checkWidth(varying.length);
  const rows = table.rows.map(({ line, cells }, i) => {
    const own = numbers[i].filter(({ name }) => varying.includes(name));
    const kept = table.names.map((_, at) => (at === column ? mask(cells[at] ?? '', own) : (cells[at] ?? '')));
    return {
      line,
      cells: [...varying.map((name) => own.find((number) => number.name === name)?.digits ?? ''), ...kept],
    };
  });
  return { ...table, names: [...varying, ...table.names], rows };
}

/** Removes the size from a column of names that all repeat it, as hyperfine's commands do. */
function maskSize(table: CellTable, column: number, sizeColumn: number): CellTable {
  const numbers = table.rows.map(({ cells }) =>
    findNumbers(cells[column] ?? '').filter(({ digits }) => digits === cells[sizeColumn]),
  );
  if (numbers.some((own) => own.length === 0)) return table;
  // "seq 8 | xargs -P 8" has the size twice in one row, but only one of its numbers is the size in all rows.
  const shared = numbers[0].filter(({ name }) =>
    numbers.every((own) => own.some((number) => number.name === name)),
  );
  const isSize = (number: EmbeddedNumber): boolean =>
    shared.length === 0 || shared.some(({ name }) => name === number.name);
  const rows = table.rows.map(({ line, cells }, i) => ({
    line,
    cells: cells.with(column, mask(cells[column], numbers[i].filter(isSize))),
  }));
  return { ...table, rows };
}

/** Moves sizes from the rows' names into columns, or only masks them if a column already holds the size. */
export function separateEmbeddedSizes(table: CellTable): CellTable {
  const { names, rows, sizesIn } = table;
  // A tool's format may say which column has sizes in its text.
  if (sizesIn !== undefined) return extractSizes(table, names.indexOf(sizesIn));
  const columns = [...names.keys()];
  const isMostly = (column: number, test: (cell: string) => boolean): boolean =>
    2 * rows.filter(({ cells }) => test(cells[column] ?? '')).length > rows.length;
  // The columns of names with numbers in them. A cell such as "850 ms" is a measurement, not a name.
  const nameColumns = columns.filter(
    (column) =>
      !isLabelName(names[column]) &&
      isMostly(column, (cell) => /\p{L}/u.test(cell) && /\d/.test(cell) && !parseQuantity(cell)),
  );
  if (nameColumns.length === 0) return table;
  const sizes = columns.filter(
    (column) => sizeNameScore(names[column]) > 0 && isMostly(column, (cell) => /^\d+$/.test(cell)),
  );
  if (sizes.length === 0) return extractSizes(table, nameColumns[0]);
  let masked = table;
  for (const column of nameColumns) for (const size of sizes) masked = maskSize(masked, column, size);
  return masked;
}
