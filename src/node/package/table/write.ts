import { closeSync, existsSync, fstatSync, ftruncateSync, openSync, readSync, truncateSync } from 'node:fs';
import type { Row } from '../../../analysis/studies/study.ts';
import { createRowFormatter, formatHeader, formatOf } from './format.ts';
import type { Header } from './header.ts';
import { encodeLines, openFile, replaceFile, writeLines } from './lines.ts';

/** The length of the lines in bytes if the file starts with exactly these lines, otherwise null. */
function matchPrefix(path: string, lines: readonly string[]): number | null {
  if (!existsSync(path)) return null;
  using file = openFile(path, 'r');
  let length = 0;
  for (const expected of encodeLines(lines)) {
    const actual = Buffer.alloc(expected.length);
    length += readSync(file.fd, actual, 0, actual.length, length);
    if (!actual.equals(expected)) return null;
  }
  return length;
}

/** Appends runs to a results table. A crash or a failed write never damages earlier rows. */
export class TableWriter {
  private readonly path: string;
  private readonly formatRow: (row: Row) => string;
  private readonly file: number;
  /** Bytes up to the end of the last complete line. */
  private length: number;

  /** Makes the file hold exactly this header and these rows, rewriting it only if it differs. */
  constructor(path: string, header: Header, rows: readonly Row[]) {
    const format = formatOf(path);
    this.path = path;
    this.formatRow = createRowFormatter(header.study, format);
    const lines = formatHeader(header, format).concat(rows.map(this.formatRow));
    try {
      const length = matchPrefix(path, lines);
      if (length === null) replaceFile(path, lines);
      else truncateSync(path, length);
      this.file = openSync(path, 'r+');
    } catch (error) {
      throw this.explain(error);
    }
    this.length = fstatSync(this.file).size;
  }

  append(rows: readonly Row[]): void {
    try {
      this.length = writeLines(this.file, rows.map(this.formatRow), this.length);
    } catch (error) {
      try {
        ftruncateSync(this.file, this.length);
      } catch {
        // Readers ignore the partial line that remains.
      }
      throw this.explain(error);
    }
  }

  close(): void {
    closeSync(this.file);
  }

  private explain(error: unknown): Error {
    const { code, message } = error as NodeJS.ErrnoException;
    const reason = code === 'ENOSPC' ? 'the disk is full' : message;
    return new Error(
      `cannot write ${this.path}: ${reason}. Earlier rows are intact; run the same command to resume.`,
      { cause: error },
    );
  }
}
