/** Fills the table of steps with cells that were copied from a spreadsheet. */
import { MAX_STEPS } from '../../../../engine/contract/processSteps.ts';
import { errorText } from '../../../../engine/contract/values.ts';
import { UnclearEntry } from '../../../../app/common/store/typedNumber.ts';
import { isTimeUnit, quote } from './steps/phrases.ts';
import { parsePrice } from './steps/prices.ts';
import {
  createRow,
  readLimit,
  type Row,
  shareTokens,
  type Table,
  tokensOfLimit,
  withPrice,
  withTime,
  workOf,
} from './steps/table.ts';
import { parseName, parseStepTime, type RangeOf } from './steps/typing.ts';

const COLUMNS = ['name', 'time', 'limit', 'price'] as const;
export type Column = (typeof COLUMNS)[number];

const HEADINGS: Record<Column, RegExp> = {
  name: /^(steps?|stage|phase|task|name|step name)$/,
  time: /^((mean|average|avg) )?(takes|time|duration|)$/,
  limit: /^(limit|at once|concurrency|capacity|parallel|slots)$/,
  price: /^(cost|price)( each| per (pass|task|step|call))?( usd| dollars)?$/,
};

interface Heading {
  column?: Column;
  /** That of the times, as in "Time (min)" or "Minutes". */
  unit?: string;
}

function readHeading(cell: string): Heading {
  const words: string[] = cell.toLowerCase().match(/[\p{L}\d]+/gu) ?? [];
  if (words.length === 0 || /[€£¥¢]/.test(cell)) return {};
  const unit = words.find(isTimeUnit);
  const name = words.filter((word) => word !== unit && word !== 'in').join(' ');
  const candidates = unit ? (['time'] as const) : COLUMNS;
  return { column: candidates.find((column) => HEADINGS[column].test(name)), unit };
}

export const hasSeveralCells = (text: string): boolean => /[\t\n]/.test(text.trim());

function fillCell(
  row: Row,
  cell: string,
  { column, unit = '' }: Heading,
  table: Table,
  rangeOf: RangeOf,
): Row {
  if (column === 'name') return { ...row, name: parseName(cell, rangeOf('name')) };
  if (column === 'limit') return shareTokens({ ...row, ...readLimit(cell, row, rangeOf) });
  if (column === 'price') return withPrice(row, parsePrice(cell, tokensOfLimit(row), rangeOf('price')));
  if (column === 'time') {
    if (!unit && /^[\d.,]+$/.test(cell))
      throw new RangeError(
        `The time ${quote(cell)} has no unit. Add one, or a heading such as “Time (min)”.`,
      );
    return withTime(row, parseStepTime(cell, unit, rangeOf('seconds')), workOf(table));
  }
  if (cell === '') return row;
  throw new RangeError(`${quote(cell)} is in none of the columns Step, Takes, Limit and Cost.`);
}

interface Place {
  index: number;
  column: Column;
}

function readPasted(text: string, at: Place) {
  const lines = text
    .split('\n')
    .filter((line) => line.trim() !== '')
    .map((line) => line.split('\t').map((cell) => cell.trim()));
  const named = lines[0].map(readHeading);
  const hasHeadings = lines.length > 1 && named.some(({ column }) => column) && !/\d/.test(lines[0].join());
  // The table shows no column of prices, so only a heading makes one.
  const byPlace = COLUMNS.slice(COLUMNS.indexOf(at.column), COLUMNS.indexOf('price')).map((column) => ({
    column,
  }));
  const [headings, rows]: [Heading[], string[][]] = hasHeadings ? [named, lines.slice(1)] : [byPlace, lines];
  const filled = headings.slice(0, rows[0].length).map(({ column }) => column);
  const areNew = filled.includes('name') && filled.includes('time');
  const replacesAll = areNew && at.index === 0 && lines.length > 1;
  return { headings, rows, filled, areNew, replacesAll };
}

/** Whether the text is a whole pipeline, which takes the place of all steps. */
export const replacesSteps = (text: string, at: Place): boolean => readPasted(text, at).replacesAll;

/**
 * Pastes from a cell on, down and to the right, or by the headings if there are any. Rows with a name and a time are
 * new steps, and several of them at the top replace the table. Throws a RangeError that names the row at fault.
 */
export function pasteRows(table: Table, text: string, at: Place, rangeOf: RangeOf): Table {
  const { headings, rows, filled, areNew, replacesAll } = readPasted(text, at);
  if (at.index + rows.length > MAX_STEPS)
    throw new RangeError(
      `Nothing was pasted: that makes ${at.index + rows.length} steps; expected at most ${MAX_STEPS}.`,
    );
  const steps = replacesAll ? [] : [...table.steps];
  for (const [offset, cells] of rows.entries()) {
    const index = at.index + offset;
    try {
      if (areNew && cells.length <= filled.indexOf('time')) throw new RangeError('It has no time.');
      steps[index] = cells.reduce(
        (row, cell, place) => fillCell(row, cell, headings.at(place) ?? {}, table, rangeOf),
        (!areNew && steps.at(index)) || createRow(table, index),
      );
    } catch (error) {
      const advice = error instanceof UnclearEntry ? ` Write ${error.readings.join(' or ')}.` : '';
      throw new RangeError(`Nothing was pasted, because of row ${offset + 1}. ${errorText(error)}${advice}`, {
        cause: error,
      });
    }
  }
  return { ...table, steps, handOffAfter: replacesAll ? 0 : table.handOffAfter };
}
