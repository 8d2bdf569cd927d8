/**
 * Adds what a table of attempts only implies: whether an attempt was correct (its mark) from counts of passed tests,
 * the right answer (the key) from the position of a multiple-choice option, or its tokens from their parts.
 */

import { columnKey } from '../delimited.ts';
import { quote } from '../report.ts';
import { type CellTable, cellsOf, withColumn } from '../tables/cells.ts';
import { hasBinaryMark } from './expansion.ts';
import { parseList } from './listCells.ts';
import { canCompare } from './answers.ts';
import { type AttemptColumns, findCandidates, leafOf } from './names.ts';

const LETTERS = 'ABCDEFGHIJ'.split('');
const OPTION_LIST = /^(?:choices|options)$/i;
/** As in "option_a", "ans0" or "B". */
const OPTION_COLUMN = /^(?:(?:option|choice|ans)[ _]?[a-j\d]|[A-J])$/i;

// Names such as "num_tests_passed" and "total_cases", in lower case and without separators.
const TESTS = '(?:tests?|(?:test)?cases)';
const TESTS_PASSED = new RegExp(`^(?:n|num)?(?:${TESTS}passed|passed${TESTS}|passed)$`);
const TESTS_RUN = new RegExp(`^(?:(?:n|num|total)${TESTS}|${TESTS}total)$`);

/** Adds a column "correct" that says whether all tests passed, if the table counts tests and has no mark. */
export function withTestMarks(table: CellTable, chosen: AttemptColumns): CellTable {
  const { names, rows, warnings } = table;
  const passedColumn = names.findIndex((name) => TESTS_PASSED.test(columnKey(name)));
  const totalColumn = names.findIndex((name) => TESTS_RUN.test(columnKey(name)));
  if (passedColumn < 0 || totalColumn < 0 || chosen.correct !== undefined || hasBinaryMark(table))
    return table;
  const counts = rows.map(({ cells }) => ({
    passed: Number(cells[passedColumn] || Number.NaN),
    total: Number(cells[totalColumn] || Number.NaN),
  }));
  if (!counts.every(({ passed, total }) => Number.isInteger(passed) && passed <= total)) return table;
  const note = `An attempt counts as correct if ${quote(names[passedColumn])} equals ${quote(names[totalColumn])}.`;
  return withColumn({ ...table, warnings: [...warnings, note] }, 'correct', (row) => {
    const { passed, total } = counts[row];
    return String(total > 0 && passed === total);
  });
}

/** The texts of each row's options, from one list or from a column for each. */
function listOptions({ names, rows }: CellTable): string[][] {
  const list = names.findIndex((name) => OPTION_LIST.test(name));
  const columns = [...names.keys()].filter((column) => OPTION_COLUMN.test(names[column]));
  return rows.map(
    ({ cells }) => parseList(cells[list] ?? '') ?? columns.map((column) => cells[column] ?? ''),
  );
}

/**
 * Rewrites keys that give an option's position ("C", or 2 counting from 0) as its letter or its text, whichever the
 * answers use. Returns the table itself if no rewriting is needed or none helps.
 */
export function withOptionKeys(table: CellTable, chosen: AttemptColumns): CellTable {
  const { names, rows } = table;
  const [key] = findCandidates(names, 'key');
  if (key === undefined || chosen.key !== undefined || hasBinaryMark(table)) return table;
  const keys = cellsOf(table, key);
  const positions = keys.map((cell) => (/^\d$/.test(cell) ? Number(cell) : LETTERS.indexOf(cell)));
  // Every key must be a position. If none is the first option, digits may count from 1 or be the answers themselves.
  if (positions.includes(-1) || !positions.includes(0)) return table;
  const answers = findCandidates(names, 'answer').flatMap((column) =>
    column === key ? [] : [cellsOf(table, column)],
  );
  const matchesAnswers = (spelled: readonly string[]): boolean =>
    answers.some((cells) => canCompare(cells, spelled));
  if (matchesAnswers(keys)) return table;
  const options = listOptions(table);
  const asLetters = positions.map((at) => LETTERS[at]);
  const asTexts = positions.map((at, row) => options[row][at] ?? '');
  const spelled = [asLetters, asTexts].find(matchesAnswers);
  if (!spelled) return table;
  return {
    ...table,
    rows: rows.map((row, i) => ({ ...row, cells: row.cells.with(key, spelled[i]) })),
    warnings: [
      ...table.warnings,
      `${quote(names[key])} was read as the position of the right option, so that ${quote(keys[0])} is ${quote(spelled[0])} in the first row.`,
    ],
  };
}

/** Adds the column "total tokens" to a table that counts input and output tokens only separately. */
export function withTotalTokens(table: CellTable): CellTable {
  const { names, rows, warnings } = table;
  const keyOf = (name = ''): string => columnKey(leafOf(name));
  const [output] = findCandidates(names, 'tokens');
  const input = names.findIndex((name) => /^(?:total|num)?(?:input|prompt)tokens$/.test(keyOf(name)));
  if (input < 0 || !/output|completion|generated/.test(keyOf(names[output]))) return table;
  const countIn = (cell = ''): number => Number(cell.replace(/[.,\s'](?=\d{3}(?!\d))/g, '') || Number.NaN);
  const totals = rows.map(({ cells }) => countIn(cells[input]) + countIn(cells[output]));
  if (totals.every(Number.isNaN)) return table;
  return {
    ...table,
    names: [...names, 'total tokens'],
    rows: rows.map(({ line, cells }, row) => ({
      line,
      cells: [...names.map((_, column) => cells[column] ?? ''), String(totals[row] || '')],
    })),
    warnings: [
      ...warnings,
      `"total tokens" is the sum of ${quote(names[input])} and ${quote(names[output])}.`,
    ],
  };
}
