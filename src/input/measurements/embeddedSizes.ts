/** Takes sizes out of names such as "BM_Queue/threads:4" or "./pack -j 4", so that the rest names a curve. */
import type { CellTable } from '../tables/cells.ts';
import { checkWidth } from '../tables/cells.ts';
import { isLabelName, sizeNameScore } from './names.ts';
import { parseQuantity } from '../tables/quantity.ts';

const MAX_NAME_LENGTH = 500;
const NUMBER = /(?<![\d.])\d{1,15}(?:\.\d{1,15})?(?![\d])/g;

/** A number inside a name. For "threads:4", `name` is "threads", and `at` is the position of the "4". */
interface Slot {
  name: string;
  digits: string;
  at: number;
}

/** The numbers in a name, each called after the word beside it. */
function findSlots(text: string): Slot[] {
  const slots: Slot[] = [];
  for (const { 0: digits, index: at } of text.slice(0, MAX_NAME_LENGTH).matchAll(NUMBER)) {
    const [, before = '', separator = ''] =
      /([A-Za-z][A-Za-z_]{0,30}?)([ :=_-]?)$/.exec(text.slice(Math.max(0, at - 32), at)) ?? [];
    const after = /^[ _-]?([A-Za-z]+)/.exec(text.slice(at + digits.length))?.[1] ?? '';
    const sizeWord = [before, before.split('_').at(-1) ?? '', after].find((word) => sizeNameScore(word) > 0);
    // The digits of "Sha256" belong to the name, and those of "-T4" to a flag.
    const isFlag = /\s-[A-Za-z]$/.test(text.slice(Math.max(0, at - 3), at));
    if (before && !separator && !sizeWord && !isFlag) continue;
    const base = sizeWord ?? (/[:= ]/.test(separator) ? before : 'argument');
    const earlier = slots.filter(({ name }) => name.replace(/ \d+$/, '') === base).length;
    slots.push({ name: earlier > 0 ? `${base} ${earlier + 1}` : base, digits, at });
  }
  return slots;
}

/** Replaces these numbers with "N". */
const mask = (text: string, slots: readonly Slot[]): string =>
  slots.reduceRight((rest, { at, digits }) => `${rest.slice(0, at)}N${rest.slice(at + digits.length)}`, text);

/** Gives each number that varies between the names in a column a column of its own. */
function extractSizes(table: CellTable, column: number): CellTable {
  const slots = table.rows.map(({ cells }) => findSlots(cells[column] ?? ''));
  const values = new Map<string, Set<string>>();
  for (const { name, digits } of slots.flat()) values.set(name, (values.get(name) ?? new Set()).add(digits));
  const varying = [...values]
    .filter(([name, seen]) => seen.size > 1 && !table.names.includes(name))
    .map(([name]) => name);
  checkWidth(varying.length);
  const rows = table.rows.map(({ line, cells }, i) => {
    const own = slots[i].filter(({ name }) => varying.includes(name));
    const kept = table.names.map((_, at) => (at === column ? mask(cells[at] ?? '', own) : (cells[at] ?? '')));
    return {
      line,
      cells: [...varying.map((name) => own.find((slot) => slot.name === name)?.digits ?? ''), ...kept],
    };
  });
  return { ...table, names: [...varying, ...table.names], rows };
}

/** Removes the size from a column of names that all repeat it, as hyperfine's commands do. */
function maskSize(table: CellTable, column: number, size: number): CellTable {
  const slots = table.rows.map(({ cells }) =>
    findSlots(cells[column] ?? '').filter(({ digits }) => digits === cells[size]),
  );
  if (slots.some((own) => own.length === 0)) return table;
  // "seq 8 | xargs -P 8" has the size twice in one row, but only one of its numbers is the size in all rows.
  const shared = slots[0].filter(({ name }) => slots.every((own) => own.some((slot) => slot.name === name)));
  const isSize = (slot: Slot): boolean =>
    shared.length === 0 || shared.some(({ name }) => name === slot.name);
  const rows = table.rows.map(({ line, cells }, i) => ({
    line,
    cells: cells.with(column, mask(cells[column], slots[i].filter(isSize))),
  }));
  return { ...table, rows };
}

/** Moves sizes from the rows' names into columns, or only masks them if a column already holds the size. */
export function separateEmbeddedSizes(table: CellTable): CellTable {
  const { names, rows, sizesIn } = table;
  if (sizesIn !== undefined) return extractSizes(table, names.indexOf(sizesIn));
  const columns = [...names.keys()];
  const isMostly = (column: number, test: (cell: string) => boolean): boolean =>
    2 * rows.filter(({ cells }) => test(cells[column] ?? '')).length > rows.length;
  const named = columns.filter(
    (column) =>
      !isLabelName(names[column]) &&
      isMostly(column, (cell) => /\p{L}/u.test(cell) && /\d/.test(cell) && !parseQuantity(cell)),
  );
  if (named.length === 0) return table;
  const sizes = columns.filter(
    (column) => sizeNameScore(names[column]) > 0 && isMostly(column, (cell) => /^\d+$/.test(cell)),
  );
  if (sizes.length === 0) return extractSizes(table, named[0]);
  return named.reduce(
    (outer, column) => sizes.reduce((inner, size) => maskSize(inner, column, size), outer),
    table,
  );
}
