/**
 * Splits a large text into its top-level JSON values, and parses them one at a time. A broken value, such as a line
 * that was cut off, is reported and skipped. `jsonValues` is the entry point.
 */
import { SPAN_LIST_DEPTH, SpanLists } from './largeRequests.ts';
import { LimitError, MAX_BROKEN_LINES, MAX_JSON_DEPTH } from './limits.ts';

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

/** Python writes ids as bare 64- and 128-bit integers, which JSON.parse would round. */
const INTEGER_ID = /("(?:trace|span|parent|parent_span)_id": ?)(\d{16,40})(?=[\s,}])/g;
const ID_SAMPLE_LENGTH = 5e6;
/** Python also writes NaN and Infinity, which are not JSON. */
const NON_FINITE = /([^\\]": ?)(?:NaN|-?Infinity)(?=[\s,}])/g;
/** Recovering from broken values may scan a text at most this many times. */
const MAX_RESCANS = 8;
const OTLP_REQUEST = /^\{\s*"resourceSpans"/;
/** Shorter requests are parsed whole. */
const MIN_SPLIT_LENGTH = 1e6;

function lineEnd(text: string, from: number): number {
  const end = text.indexOf('\n', from);
  return end < 0 ? text.length : end;
}

/** The position of the next quote that is not escaped, or one beyond the end of the text. */
function closingQuote(text: string, opening: number): number {
  for (let at = text.indexOf('"', opening + 1); at >= 0; at = text.indexOf('"', at + 1)) {
    let before = at - 1;
    while (text.charCodeAt(before) === BACKSLASH) before -= 1;
    if ((at - before) % 2 === 1) return at;
  }
  return text.length + 1;
}

/**
 * Finds where the object or list at `start` closes, or where it breaks off. Enforces the nesting limit. `spanLists`
 * is told where the spans of an OTLP request lie, so that a huge request can be parsed in parts.
 */
export function scanValue(
  text: string,
  start: number,
  firstLineEnd = lineEnd(text, start),
  spanLists?: SpanLists,
): { end: number; closed: boolean } {
  let endOfLine = firstLineEnd;
  let depth = 0;
  let previous = COMMA;
  for (let at = start; at < text.length; at++) {
    const code = text.charCodeAt(at);
    if (code === QUOTE) {
      at = closingQuote(text, at);
      // A JSON string cannot contain a line break.
      if (at > endOfLine) return { end: endOfLine, closed: false };
    } else if (code === OPEN_OBJECT || code === OPEN_LIST) {
      // A value cannot start here, so the previous one was cut off and this is the next.
      if (previous !== COMMA && previous !== COLON && previous !== OPEN_LIST)
        return { end: at, closed: false };
      if (++depth > MAX_JSON_DEPTH)
        throw new LimitError(`the JSON is nested too deeply; expected at most ${MAX_JSON_DEPTH} levels`);
      if (depth === SPAN_LIST_DEPTH) spanLists?.visit(at);
    } else if (code === CLOSE_OBJECT || code === CLOSE_LIST) {
      if (depth === SPAN_LIST_DEPTH) spanLists?.visit(at);
      if (--depth === 0) return { end: at + 1, closed: true };
    } else if (code === COMMA && depth === SPAN_LIST_DEPTH) spanLists?.visit(at);
    else if (code === NEWLINE) endOfLine = lineEnd(text, at + 1);
    if (code > SPACE) previous = code;
  }
  return { end: text.length, closed: false };
}

/** Undefined if the text is not valid JSON. */
function parse(json: string): unknown {
  try {
    return JSON.parse(json);
  } catch {
    const repaired = json.replace(NON_FINITE, '$1null');
    return repaired === json ? undefined : parse(repaired);
  }
}

/** The start of the next line that does not belong to the broken value at `start`, judging by indentation. */
function skipBrokenValue(text: string, start: number): number {
  const indentation = /[ \t]*/y;
  const indentAt = (at: number): number => {
    indentation.lastIndex = at;
    return indentation.exec(text)?.[0].length ?? 0;
  };
  const own = indentAt(text.lastIndexOf('\n', start) + 1);
  let at = lineEnd(text, start) + 1;
  // The complete items of a broken list can still be read.
  if (text[start] !== '{') return at;
  while (at < text.length && (indentAt(at) > own || text[at + own] === '}')) at = lineEnd(text, at) + 1;
  return at;
}

export interface JsonEvents {
  onBroken(line: number): void;
  onProgress?(characters: number): void;
}

/** Yields the objects and lists of a text: one document, JSON Lines, or indented values in a row. */
export function* jsonValues(source: string, { onBroken, onProgress }: JsonEvents): Generator {
  const text = source.slice(0, ID_SAMPLE_LENGTH).includes('span_id"')
    ? source.replace(INTEGER_ID, '$1"$2"')
    : source;
  let line = 1;
  let endOfLine = lineEnd(text, 0);
  let broken = 0;
  let rescanned = 0;
  let at = 0;
  while (at < text.length) {
    const code = text.charCodeAt(at);
    if (code <= SPACE || code === COMMA || code === CLOSE_LIST) {
      at += 1;
      continue;
    }
    for (; endOfLine < at; line++) endOfLine = lineEnd(text, endOfLine + 1);
    const spanLists = OTLP_REQUEST.test(text.slice(at, at + 40)) ? new SpanLists(text) : undefined;
    const { end, closed } =
      code === OPEN_OBJECT || code === OPEN_LIST
        ? scanValue(text, at, endOfLine, spanLists)
        : { end: at, closed: false };
    if (closed && spanLists && end - at > MIN_SPLIT_LENGTH) {
      for (const [request, length] of spanLists.split(at, end, parse)) {
        onProgress?.(length);
        if (request === undefined) onBroken(line);
        else yield request;
      }
      at = end;
      continue;
    }
    const value = closed ? parse(text.slice(at, end)) : undefined;
    if (value === undefined) {
      onBroken(line);
      rescanned += end - at;
      if (++broken > MAX_BROKEN_LINES || rescanned > MAX_RESCANS * text.length)
        throw new RangeError(`too many lines are not valid JSON (stopped at line ${line})`);
      at = skipBrokenValue(text, at);
    } else {
      onProgress?.(end - at);
      yield value;
      at = end;
    }
  }
}
