/** Refuses a table with too many rows before its text is split or parsed, which takes many times its size in memory. */
import { formatNumber } from '../../engine/contract/format.ts';

const NEWLINE = 0x0a;
const RETURN = 0x0d;
const QUOTE = 0x22;
const COMMA = 0x2c;
const BACKSLASH = 0x5c;
const OPEN_LIST = 0x5b;
const CLOSE_LIST = 0x5d;
const OPEN_OBJECT = 0x7b;
const CLOSE_OBJECT = 0x7d;
/** Titles and headers, which are no rows. */
const SPARE_LINES = 1000;

/** Whether the text starts with an object, or with a list that is empty or holds lists or objects. */
export const isJsonText = (text: string): boolean => /^\s*(?:\{|\[\s*(?:[[{\]]|$))/.test(text);

/** Counts the lines with text, except those inside a quoted cell. */
function hasMoreLines(text: string, limit: number): boolean {
  let lines = 0;
  let previous = NEWLINE;
  for (let at = 0; at < text.length && lines <= limit; at++) {
    const code = text.charCodeAt(at);
    if (code === QUOTE) at = Math.max(at, text.indexOf('"', at + 1));
    else if ((code === NEWLINE || code === RETURN) && previous !== NEWLINE && previous !== RETURN) lines += 1;
    previous = code;
  }
  return lines > limit;
}

/** Whether JSON text has more than `limit` top-level values, items in one list or object, or levels of nesting. */
function hasMoreItems(text: string, limit: number): boolean {
  // The counts of the lists and objects that are open around the current one.
  const outer: number[] = [];
  let items = 0;
  for (let at = 0; at < text.length && items <= limit; at++) {
    const code = text.charCodeAt(at);
    if (code === QUOTE) {
      // Skips to the end of the string.
      for (at += 1; at < text.length && text.charCodeAt(at) !== QUOTE; at++)
        if (text.charCodeAt(at) === BACKSLASH) at += 1;
    } else if (code === COMMA) items += 1;
    else if (code === OPEN_LIST || code === OPEN_OBJECT) {
      // No commas separate the top-level values of JSON Lines, so each is counted as it opens.
      outer.push(outer.length === 0 ? items + 1 : items);
      if (outer.length > limit) return true;
      items = 0;
    } else if (code === CLOSE_LIST || code === CLOSE_OBJECT) items = outer.pop() ?? 0;
  }
  return items > limit;
}

export class TooManyRowsError extends RangeError {
  constructor(limit: number) {
    super(`too many rows; expected at most ${formatNumber(limit)}`);
  }
}

export function checkRowCount(rows: number, limit: number): void {
  if (rows > limit) throw new TooManyRowsError(limit);
}

/** The count is rough, so the reader also calls `checkRowCount` on what it finds. */
export function checkTextRows(text: string, limit: number): void {
  if (text.length <= limit) return;
  const hasMore = isJsonText(text) ? hasMoreItems : hasMoreLines;
  if (hasMore(text, limit + SPARE_LINES)) throw new TooManyRowsError(limit);
}
