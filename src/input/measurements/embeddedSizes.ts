/** Takes sizes out of names such as "BM_Queue/threads:4" or "./pack -j 4", so that the rest names a curve. */
import { type CellTable, cellsOf, checkWidth } from '../tables/cells.ts';
import { AGENT_COUNT_NAME_SCORE, isLabelName, isOneAgentName, kindFromName, sizeNameScore } from './names.ts';
import { parseQuantity } from '../tables/quantity.ts';

const MAX_NAME_LENGTH = 500;
/** A column with fewer values gives no curve. */
const MIN_SIZES = 3;
/** Including its separator. */
const MAX_WORD_LENGTH = 32;
/** A whole or decimal number that is not part of a longer one. */
const NUMBER = /(?<![\d.])\d{1,15}(?:\.\d{1,15})?(?![\d])/g;
/** Captures a word, and the separator after it. */
const WORD_AT_END = /([A-Za-z][A-Za-z_]{0,30}?)([ :=_-]?)$/;
const WORD_AT_START = /^[ _-]?([A-Za-z]+)/;
/** Captures the number of "serial (1)", "all [16 cores]" or "auto = 16". */
const SIZE_AFTER_WORDS =
  /^\p{L}[\p{L} -]{0,30}(?:[([](?:\p{L}{1,12} ?= ?)?|[=:] ?)(\d+)(?: \p{L}{1,12})?[)\]]?$/u;
const UNNAMED = 'argument';
const NOUN_AFTER_ONE = /(?<=(?<![\d.])1[ _-]?)[a-z]+/gi;
const NUMBER_WORDS: Readonly<Record<string, number>> = {
  single: 1,
  one: 1,
  two: 2,
  three: 3,
  four: 4,
  five: 5,
  six: 6,
  seven: 7,
  eight: 8,
  ten: 10,
  twelve: 12,
  sixteen: 16,
  thirtytwo: 32,
  sixtyfour: 64,
};
/** Captures the number and the noun of "two_threads" or of the end of "lockTwoThreads". */
const NUMBER_IN_WORDS = new RegExp(`(${Object.keys(NUMBER_WORDS).join('|')})([ _-]?[a-z]+)`, 'gi');

/** A number inside a name. For "threads:4", `name` is "threads", and `at` is the position of the "4". */
interface EmbeddedNumber {
  name: string;
  digits: string;
  at: number;
}

/** Whether the number at this position follows a flag, as in "-T4" or "-T 4". */
const followsFlag = (text: string, at: number): boolean =>
  /(?:^|\s)-[A-Za-z] ?$/.test(text.slice(Math.max(0, at - 4), at));

/** What a number is called after the words beside it. Null if its digits belong to a word, as in "Sha256". */
function nameNumber(text: string, digits: string, at: number): string | null {
  const [, wordBefore = '', separator = ''] =
    WORD_AT_END.exec(text.slice(Math.max(0, at - MAX_WORD_LENGTH), at)) ?? [];
  const wordAfter = WORD_AT_START.exec(text.slice(at + digits.length))?.[1] ?? '';
  const lastPart = wordBefore.split('_').at(-1) ?? '';
  const sizeWord = [wordBefore, lastPart, wordAfter].find((word) => sizeNameScore(word) > 0);
  if (sizeWord !== undefined) return sizeWord;
  if (wordBefore && !separator && !followsFlag(text, at)) return null;
  // "depth=4" is named "depth". A number without a name of its own, as in "BM_Sort/1024", is an "argument".
  return /[:= ]/.test(separator) ? wordBefore : UNNAMED;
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

/** Turns "lockTwoThreads" into "lock2Threads". Only a number that counts agents is changed. */
export const withDigits = (text: string): string =>
  text.replace(NUMBER_IN_WORDS, (whole, word: string, noun: string, at: number) => {
    const startsWord = /[A-Z]/.test(word[0]) || !/[a-z]/i.test(text.charAt(at - 1));
    const countsAgents = startsWord && sizeNameScore(noun) === AGENT_COUNT_NAME_SCORE;
    return countsAgents ? NUMBER_WORDS[word.toLowerCase()] + noun : whole;
  });

/** Spells the sizes in each column alike, so that "one thread" and "2 threads" are two sizes of one curve. */
function unifySizeWords(table: CellTable): CellTable {
  const columns = table.names.map((_, column) => {
    const written = cellsOf(table, column);
    const spelled = written.map(withDigits);
    // On its own, a name such as "single thread" is that of a design.
    const isSweep = new Set(spelled.filter((cell, row) => cell !== written[row] || /\d/.test(cell))).size > 1;
    const cells = isSweep ? spelled : written;
    const words = new Set(cells.flatMap((cell) => cell.match(/[a-z]+/gi) ?? []));
    const pluralOf = (noun: string): string =>
      [`${noun}s`, `${noun}es`].find((word) => words.has(word)) ?? noun;
    return cells.map((cell) =>
      cell.replace(NOUN_AFTER_ONE, (noun) => (isOneAgentName(noun) ? pluralOf(noun) : noun)),
    );
  });
  return {
    ...table,
    rows: table.rows.map(({ line }, row) => ({ line, cells: columns.map((cells) => cells[row]) })),
  };
}

/** In a column of sizes that has plain numbers too, reads "serial (1)" or "auto = 16" as its number. */
function dropWordsBeforeSizes(table: CellTable): CellTable {
  const holdsSizes = table.names.map(
    (name, column) => sizeNameScore(name) > 0 && cellsOf(table, column).some((cell) => parseQuantity(cell)),
  );
  const rows = table.rows.map(({ line, cells }) => ({
    line,
    cells: cells.map((cell, column) => (holdsSizes[column] && SIZE_AFTER_WORDS.exec(cell)?.[1]) || cell),
  }));
  return { ...table, rows };
}

/**
 * Whether the text calls the number a size, as "-t 4", "n=4" and "4-node" do, but not "trial-4" or "node-4". "C4" is
 * one unless it merely counts the rows.
 */
function isStatedSize(text: string, { name, at }: EmbeddedNumber, countsRows: boolean): boolean {
  if (followsFlag(text, at)) return true;
  const followsName = text
    .slice(0, at)
    .replace(/[ _-]$/, '')
    .endsWith(name);
  const isSerialNumber = followsName && (isOneAgentName(name) || (name.length === 1 && countsRows));
  return name !== UNNAMED && sizeNameScore(name) > 0 && !isSerialNumber;
}

/** The number of different sizes, if most texts state one and are otherwise alike, which random ids are not. Else 0. */
function countStatedSizes(texts: readonly string[]): number {
  const numbers = texts.map(findNumbers);
  const countsRows = numbers.every((own, row) => own.some(({ digits }) => Number(digits) === row + 1));
  const sizes = texts.flatMap(
    (text, row) => numbers[row].find((number) => isStatedSize(text, number, countsRows)) ?? [],
  );
  const patterns = new Set(texts.map((text, row) => mask(text, numbers[row])));
  const holdsSizes = 2 * sizes.length > texts.length && 2 * patterns.size <= new Set(texts).size;
  return holdsSizes ? new Set(sizes.map(({ digits }) => digits)).size : 0;
}

/** Moves sizes from the rows' names into columns, or only masks them if a column already holds the size. */
export function separateEmbeddedSizes(written: CellTable): CellTable {
  // A tool's format may say which column has sizes in its text.
  if (written.sizesIn !== undefined) return extractSizes(written, written.names.indexOf(written.sizesIn));
  const table = dropWordsBeforeSizes(unifySizeWords(written));
  const { names, rows } = table;
  const columns = [...names.keys()];
  const isMostly = (column: number, test: (cell: string) => boolean): boolean =>
    2 * cellsOf(table, column).filter(test).length > rows.length;
  // The columns of names with numbers in them. A cell such as "850 ms" is a measurement, not a name.
  const withNumbers = columns.filter((column) =>
    isMostly(column, (cell) => /\p{L}/u.test(cell) && /\d/.test(cell) && !parseQuantity(cell)),
  );
  const nameColumns = withNumbers.filter((column) => !isLabelName(names[column]));
  const holdsWholeNumbers = (column: number): boolean => isMostly(column, (cell) => /^\d+$/.test(cell));
  const sizes = columns.filter((column) => sizeNameScore(names[column]) > 0 && holdsWholeNumbers(column));
  const countValues = (column: number): number => new Set(cellsOf(table, column).filter(Boolean)).size;
  const sizeCount = Math.max(1, ...sizes.map(countValues));
  if (sizeCount < MIN_SIZES) {
    const mayBeSize = (column: number): boolean =>
      countValues(column) > 1 && !kindFromName(names[column]) && holdsWholeNumbers(column);
    // Beside a fixed size, another setting is likelier to be the swept one than a name's number, which may be a date.
    const guess = sizes.length > 0 && columns.some(mayBeSize) ? undefined : nameColumns.at(0);
    // A column such as "run" or "id" counts only if its texts say that they hold a size.
    const source =
      withNumbers.find((column) => countStatedSizes(cellsOf(table, column)) > sizeCount) ?? guess;
    if (source !== undefined) return extractSizes(table, source);
  }
  let masked = table;
  for (const column of nameColumns) for (const size of sizes) masked = maskSize(masked, column, size);
  return masked;
}
