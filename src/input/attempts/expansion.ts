/** What the ways of reshaping a table to one row per attempt have in common. */

import { cellsOf, type CellTable } from '../tables/cells.ts';
import { profileMarks } from './marks.ts';
import { findCandidates } from './names.ts';

/** How to turn each row of a task into several rows of attempts. */
export interface Expansion {
  /** `values[row]` has one cell for each attempt of that row. */
  columns: { name: string; values: string[][] }[];
  /** The positions of the columns that they replace. */
  replaced: number[];
  /** Tells the user how the table was read. */
  note: string;
}

export const hasBinaryMark = (table: CellTable): boolean =>
  findCandidates(table.names, 'correct').some((column) => profileMarks(cellsOf(table, column)).isBinary);
