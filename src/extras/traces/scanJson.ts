/** Finds the end of a JSON object or list in a longer text, without parsing it. */
import { SPAN_LIST_DEPTH, type SpanLists } from './largeRequests.ts';
import { LimitError, MAX_JSON_DEPTH } from '../../input/traceLimits.ts';

const NEWLINE = 0x0a;
const SPACE = 0x20;
const QUOTE = 0x22;
const COMMA = 0x2c;
const COLON = 0x3a;
const BACKSLASH = 0x5c;
const OPEN_LIST = 0x5b;
const CLOSE_LIST = 0x5d;
const OPEN_OBJECT = 0x7b;
const CLOSE_OBJECT = 0x7d;

export interface Extent {
  /** The position after the value's closing bracket, or else where the value breaks off. */
  end: number;
  closed: boolean;
}

/** The position of the next line break, or the end of the text. */
export function lineEnd(text: string, from: number): number {
  const end = text.indexOf('\n', from);
  return end < 0 ? text.length : end;
}

/** The position of the next quote that is not escaped, or one beyond the end of the text. */
function closingQuote(text: string, opening: number): number {
  for (let at = text.indexOf('"', opening + 1); at >= 0; at = text.indexOf('"', at + 1)) {
    let backslashes = 0;
    while (text.charCodeAt(at - 1 - backslashes) === BACKSLASH) backslashes += 1;
    if (backslashes % 2 === 0) return at;
  }
  return text.length + 1;
}

const canPrecedeValue = (code: number): boolean => code === COMMA || code === COLON || code === OPEN_LIST;

/**
 * Scans the object or list at `start`, and throws if it is nested too deeply. A caller that knows `firstLineEnd`
 * saves a search for it. `spanLists` is told where the spans of an OpenTelemetry request lie, so that a huge
 * request can be parsed in parts.
 */
export function scanValue(
  text: string,
  start: number,
  firstLineEnd = lineEnd(text, start),
  spanLists?: SpanLists,
): Extent {
  let endOfLine = firstLineEnd;
  let depth = 0;
  // The last character that was not white space. The initial comma lets the first value start.
  let previous = COMMA;
  for (let at = start; at < text.length; at++) {
    const code = text.charCodeAt(at);
    if (code === QUOTE) {
      at = closingQuote(text, at);
      // A JSON string cannot contain a line break.
      if (at > endOfLine) return { end: endOfLine, closed: false };
    } else if (code === OPEN_OBJECT || code === OPEN_LIST) {
      // If no value can start here, the scanned one was cut off and this is the next.
      if (!canPrecedeValue(previous)) return { end: at, closed: false };
      depth += 1;
      if (depth > MAX_JSON_DEPTH)
        throw new LimitError(`the JSON is nested too deeply; expected at most ${MAX_JSON_DEPTH} levels`);
      if (depth === SPAN_LIST_DEPTH) spanLists?.visit(at);
    } else if (code === CLOSE_OBJECT || code === CLOSE_LIST) {
      if (depth === SPAN_LIST_DEPTH) spanLists?.visit(at);
      depth -= 1;
      if (depth === 0) return { end: at + 1, closed: true };
    } else if (code === COMMA) {
      if (depth === SPAN_LIST_DEPTH) spanLists?.visit(at);
    } else if (code === NEWLINE) {
      endOfLine = lineEnd(text, at + 1);
    }
    if (code > SPACE) previous = code;
  }
  return { end: text.length, closed: false };
}
