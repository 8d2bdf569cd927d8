/**
 * Reads the first line of a study's results table: a `Header` as JSON, after "# " in a CSV file. A spreadsheet that
 * opens and saves the file damages this line, so the damage is undone first if necessary.
 */
import { DELIMITERS, splitRecord } from '../../../input/delimited.ts';
import { type Header, isHeader } from './header.ts';

/** Undefined if the text is not valid JSON. */
export function tryParseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** A cell that has lost no quotes: it starts with #, a quote or a bracket, or is a number, true, false or null. */
const INTACT_CELL = /^(?:[#"[{]|(?:-?\d[\d.e+-]*|true|false|null)[\]}]*$)/;
/** The key or string at the start of a cell, which ends at a colon or a closing bracket. */
const LEADING_TEXT = /^[^:\]}]*/;

/** Returns null if the line is not a header. */
export function parseHeader(line: string): Header | null {
  const intact = findHeaderIn(line);
  if (intact) return intact;
  for (const delimiter of DELIMITERS) {
    const repaired = findHeaderIn(rejoinCells(splitRecord(line, delimiter) ?? []));
    if (repaired) return repaired;
  }
  return null;
}

/** Ignores whatever stands before and after the outermost braces. */
function findHeaderIn(text: string): Header | null {
  const json = tryParseJson(text.slice(text.indexOf('{'), text.lastIndexOf('}') + 1));
  return isHeader(json) ? json : null;
}

/**
 * A spreadsheet splits the JSON at commas, drops the quotes that open a cell, and pads the row with empty cells:
 * `{"a":1,"b":2}` becomes the cells `{"a":1` and `b:2}`. This returns the original JSON.
 */
function rejoinCells(cells: readonly string[]): string {
  const withoutPadding = cells.slice(0, cells.findLastIndex(Boolean) + 1);
  const restored: string[] = [];
  // True if the comma before the cell was inside a JSON string, so that the cell had no opening quote.
  let isInString = false;
  for (const cell of withoutPadding) {
    const hasLostQuotes = !isInString && !INTACT_CELL.test(cell);
    const text = hasLostQuotes ? cell.replace(LEADING_TEXT, (leading) => `"${leading}"`) : cell;
    restored.push(text);
    if (countUnescapedQuotes(text) % 2 === 1) isInString = !isInString;
  }
  return restored.join(',');
}

function countUnescapedQuotes(text: string): number {
  const withoutEscapes = text.replace(/\\./g, '');
  return withoutEscapes.split('"').length - 1;
}

/** Whether the text could be a header that an interrupted write cut off. */
export const isHeaderPrefix = (text: string): boolean =>
  ['{"murmuration":', '# {"murmuration":'].some((start) => start.startsWith(text.slice(0, start.length)));
