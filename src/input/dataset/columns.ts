/** Infers what each column of a data table holds, from its name and its cells. */
import {
  CATEGORY_SUFFIX,
  MAX_CLASSES,
} from '../../engine/modules/environments/datasets/dataset/readTable.ts';
import { isMissing, isNumeric } from '../numbers.ts';
import type { ColumnType } from '../report.ts';
import type { DataTable } from '../table.ts';

export interface Column {
  /** The position in the table, from 0. */
  index: number;
  name: string;
  type: ColumnType;
  /** The number of cells that are not missing. */
  filled: number;
  /** The number of distinct values among the first SAMPLE_SIZE. */
  distinct: number;
  /** Whether every value is a whole number or Boolean. */
  isInteger: boolean;
}

const SAMPLE_SIZE = 10_000;
/** A numeric column with more distinct values than this is a quantity, not a class. */
export const MAX_NUMERIC_CLASSES = 20;
/** Up to this many distinct words among numbers are typing errors, unless they repeat like categories. */
const MAX_STRAY_WORDS = 5;
const MIN_ROWS_FOR_COUNTER = 10;
/** A counter ends above the number of rows if some were deleted. */
const MAX_COUNTER_PER_ROW = 1.2;
const MIN_SERIAL_DIGITS = 5;
/** The share of an identifier's values that must be unique. A weaker hint in its name takes more. */
const MIN_UNIQUE_IF_NAMED_ID = 0.5;
const MIN_UNIQUE_OTHERWISE = 0.9;
const ID_WORDS = new Set(['id', 'uuid', 'guid']);
const NUMBERING_WORDS = new Set(['no', 'nr', 'number', 'index', 'idx', 'key', 'serial']);

export const isBoolean = (cell: string): boolean => /^(?:true|false)$/i.test(cell);

/** "None" and dashes can be the names of categories, so they count as missing only among numbers. */
export const isMissingNumber = (cell: string): boolean => isMissing(cell) || /^(?:None|[-–.])$/.test(cell);

/** Whether a column could hold class labels. */
export function isClassLike({ type, distinct, filled, isInteger }: Column): boolean {
  if (distinct <= 1) return false;
  if (type === 'category') return true;
  const maxClasses = Math.min(MAX_NUMERIC_CLASSES, Math.max(2, filled / 2));
  return type === 'number' && isInteger && distinct <= maxClasses;
}

/** The words of a name such as "sample_id" or "PassengerId", in lower case. */
const splitName = (name: string): string[] =>
  name
    .replace(/(\p{Ll})(\p{Lu})/gu, '$1 $2')
    .toLowerCase()
    .match(/[\p{L}\p{N}]+/gu) ?? [];

/** Whether the values count the rows from 0 or 1. */
function isCounter(values: readonly string[]): boolean {
  return (
    values.length >= MIN_ROWS_FOR_COUNTER &&
    [0, 1].includes(Number(values[0])) &&
    Number(values.at(-1)) <= MAX_COUNTER_PER_ROW * values.length &&
    values.every((value, i) => i === 0 || Number(value) > Number(values[i - 1]))
  );
}

/** Whether a column only identifies the samples, so that a model should not learn from it. */
function isIdentifier(column: Column, values: readonly string[], table: DataTable): boolean {
  const { index, name, type, distinct, filled, isInteger } = column;
  // With two columns, the first is the only possible feature.
  if (table.names.length <= 2 || (type === 'number' && !isInteger)) return false;
  const words = splitName(name);
  const uniqueShare = distinct / Math.min(filled, SAMPLE_SIZE);
  const firstWord = words.at(0) ?? '';
  const lastWord = words.at(-1) ?? '';
  if (ID_WORDS.has(firstWord) || ID_WORDS.has(lastWord)) return uniqueShare > MIN_UNIQUE_IF_NAMED_ID;
  if (NUMBERING_WORDS.has(lastWord) && filled >= MIN_ROWS_FOR_COUNTER)
    return uniqueShare > MIN_UNIQUE_OTHERWISE;
  // Without such a name, only a first column of numbers can be one.
  if (index > 0 || type !== 'number') return false;
  const isSerialNumber =
    !table.hasHeader &&
    uniqueShare > MIN_UNIQUE_OTHERWISE &&
    values.every((value) => value.length >= MIN_SERIAL_DIGITS);
  return isCounter(values) || (isSerialNumber && filled >= MIN_ROWS_FOR_COUNTER);
}

function inferType(values: readonly string[], distinct: number): ColumnType {
  if (values.length === 0) return 'empty';
  const words = values.filter((cell) => !isNumeric(cell) && !isBoolean(cell) && !isMissingNumber(cell));
  if (words.length === 0) return values.every(isMissingNumber) ? 'empty' : 'number';
  const hasFewValues = distinct <= Math.min(MAX_CLASSES, Math.max(3, values.length / 2));
  if (words.length >= values.length / 2) return hasFewValues ? 'category' : 'text';
  // Numbers with some words: sizes such as "2, 4, more", codes such as ticket numbers, or typing errors.
  const areWordsRare = words.length < Math.max(2, values.length / 10);
  if (areWordsRare) return 'number';
  if (hasFewValues) return 'category';
  return new Set(words).size > MAX_STRAY_WORDS ? 'text' : 'number';
}

export function describeColumns(table: DataTable): Column[] {
  return table.names.map((header, index) => {
    const values: string[] = [];
    const seen = new Set<string>();
    for (const { cells } of table.rows) {
      if (isMissing(cells[index])) continue;
      values.push(cells[index]);
      if (values.length <= SAMPLE_SIZE) seen.add(cells[index]);
    }
    // A suffix in the header declares a column to be categories, even if its cells are numbers.
    const isDeclaredCategory = header.endsWith(CATEGORY_SUFFIX);
    const name = isDeclaredCategory ? header.slice(0, -CATEGORY_SUFFIX.length) : header;
    const column: Column = {
      index,
      // The engine needs a name that cannot be mistaken for a sample.
      name: name === '' || isNumeric(name) ? `column ${name || index + 1}` : name,
      type: isDeclaredCategory ? 'category' : inferType(values, seen.size),
      filled: values.length,
      distinct: seen.size,
      isInteger: values.every((cell) => /^-?\d+(?:[.,]0+)?$/.test(cell) || isBoolean(cell)),
    };
    if (!isDeclaredCategory && column.type !== 'empty' && isIdentifier(column, values, table))
      column.type = 'identifier';
    return column;
  });
}
