/**
 * The state that is shared while the columns of a table of attempts get their roles. Each uncertain choice is recorded
 * as a `Doubt`, which the user can correct. Columns are given by their position from 0.
 */

import { columnKey, findColumn, splitColumnNames } from '../delimited.ts';
import { quote } from '../report.ts';
import { cellsOf, type CellTable } from '../tables/cells.ts';
import { combine, type Levels, levelsOf } from './levels.ts';
import { isMeasurementName, isOutcomeName, isRepeatName, isReplyName, isSettingName } from './columnKinds.ts';
import { ADDED, type AttemptColumns, type AttemptRole, findCandidates, NO_COLUMN } from './names.ts';

/** In place of a position: no column has the role. Its cells all read as empty. */
export const ABSENT = -1;

/** One column, or several that have a role together. An empty list leaves the role unused. */
type Alternative = number | readonly number[];

/** A guess about a column, and the values of its option that would change it. */
export interface Doubt {
  reason: string;
  role: AttemptRole;
  alternatives: string[];
}

/** A table whose columns are being given their roles, with the user's choices and the doubts recorded so far. */
export class ColumnFinder {
  readonly doubts: Doubt[] = [];
  /** The columns that may tell systems apart, or may be results of an attempt. Only the user can say which. */
  readonly unclear: number[] = [];
  readonly table: CellTable;
  readonly chosen: AttemptColumns;
  private readonly levelsByColumn = new Map<number, Levels>();

  constructor(table: CellTable, chosen: AttemptColumns) {
    this.table = table;
    this.chosen = chosen;
  }

  /** Numbers the rows by their combination of values in these columns. Without columns, all rows get one number. */
  levels(...columns: readonly number[]): Levels {
    const [first, ...others] = (columns.length > 0 ? columns : [ABSENT]).map((column) => {
      const levels = this.levelsByColumn.get(column) ?? levelsOf(cellsOf(this.table, column));
      this.levelsByColumn.set(column, levels);
      return levels;
    });
    return combine(first, ...others);
  }

  /** The number of distinct combinations of values in these columns. */
  countDistinct(...columns: readonly number[]): number {
    return this.levels(...columns).count;
  }

  /** Whether no two rows agree in all of these columns. */
  tellsRowsApart(...columns: readonly number[]): boolean {
    return this.countDistinct(...columns) === this.table.rows.length;
  }

  /** The columns that the user chose, or undefined. Throws a RangeError if one does not exist. */
  chosenFor(role: AttemptRole): number[] | undefined {
    const { names } = this.table;
    const value = this.chosen[role];
    if (value === undefined) return undefined;
    if (value === NO_COLUMN) return [];
    // Commas separate several columns, unless one column has the whole text as its name.
    const isList = (role === 'task' || role === 'group') && !names.includes(value);
    return (isList ? splitColumnNames(value) : [value]).map((name) => findColumn(names, name, role));
  }

  /** The columns with a suitable name and any value. */
  namedLike(role: AttemptRole): number[] {
    const { names, rows } = this.table;
    return findCandidates(names, role).filter((column) => rows.some(({ cells }) => cells[column]));
  }

  /** The columns as the user would write them in an option: "model,temperature", or "none". */
  name(...columns: readonly number[]): string {
    return columns.map((column) => this.table.names[column] || String(column + 1)).join() || NO_COLUMN;
  }

  quoted(...columns: readonly number[]): string {
    return quote(this.name(...columns));
  }

  /** Tells the user of a guess, and offers other columns for the role. */
  doubt(role: AttemptRole, reason: string, alternatives: readonly Alternative[] = []): void {
    const names = alternatives.map((columns) => this.name(...[columns].flat()));
    this.doubts.push({ role, reason, alternatives: names });
  }
}

const isDebate = (names: readonly string[]): boolean =>
  ['agent', 'round'].every((key) => names.map(columnKey).includes(key));

/** The columns that number the attempts at a task. In a debate, each agent's answer is an attempt. */
export function findRepeatColumns(finder: ColumnFinder): number[] {
  const { names } = finder.table;
  return [...names.keys()].filter(
    (column) =>
      names[column] === ADDED.file ||
      (isDebate(names) && columnKey(names[column]) === 'agent') ||
      (isRepeatName(names[column]) && !isReplyName(names[column])),
  );
}

/** The columns that vary, and whose names do not say that they hold a run, a setting or a result. */
export function listUndescribed(finder: ColumnFinder, taken: readonly number[]): number[] {
  const { names } = finder.table;
  const describes = (name: string): boolean =>
    [isRepeatName, isSettingName, isReplyName, isOutcomeName].some((suits) => suits(name)) ||
    (isMeasurementName(name) && !/id$/i.test(name));
  return [...names.keys()].filter(
    (column) => !taken.includes(column) && !describes(names[column]) && finder.countDistinct(column) > 1,
  );
}
