import type { CellTable } from '../../tables/cells.ts';

/** Reads the output of one benchmark tool. Each method returns null for any other input. */
export interface Tool {
  readText?(lines: readonly string[]): CellTable | null;
  readJson?(json: unknown): CellTable | null;
  /** Interprets the tool's CSV or Markdown export, once it has been split into cells. */
  readTable?(table: CellTable): CellTable | null;
}
