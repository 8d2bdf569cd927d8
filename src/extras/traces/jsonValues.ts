/**
 * Splits a large text into its top-level JSON values, and parses them one at a time. A broken value, such as a line
 * that was cut off, is reported and skipped.
 */
import { SpanLists } from './largeRequests.ts';
import { MAX_BROKEN_LINES } from '../../input/traceLimits.ts';
import { type Extent, lineEnd, scanValue } from './scanJson.ts';

/** Python writes ids as bare 64- and 128-bit integers, which JSON.parse would round. */
const INTEGER_ID = /("(?:trace|span|parent|parent_span)_id": ?)(\d{16,40})(?=[\s,}])/g;
/** A text is searched for such ids only if a span id appears within this many characters. */
const ID_SAMPLE_LENGTH = 5e6;
/** Python also writes NaN and Infinity, which are not JSON. */
const NON_FINITE = /([^\\]": ?)(?:NaN|-?Infinity)(?=[\s,}])/g;
/** Recovering from broken values may scan a text at most this many times. */
const MAX_RESCANS = 8;
/** The start of an OpenTelemetry export request, which can be as large as the whole file. */
const OTLP_REQUEST = /^\{\s*"resourceSpans"/;
const OTLP_PREFIX_LENGTH = 40;
/** Requests with fewer characters are parsed whole. */
const MIN_SPLIT_LENGTH = 1e6;

export interface JsonEvents {
  /** Called for each value that is skipped, with the number of the line on which it starts. */
  onBroken(line: number): void;
  /** Called with the number of characters that were read since the last call. */
  onProgress?(characters: number): void;
}

/** Yields the objects and lists of a text: one document, JSON Lines, or indented values in a row. */
export function* jsonValues(source: string, { onBroken, onProgress }: JsonEvents): Generator {
  const text = quoteIntegerIds(source);
  let line = 1;
  let endOfLine = lineEnd(text, 0);
  let brokenValues = 0;
  let rescannedCharacters = 0;
  let at = skipSeparators(text, 0);
  while (at < text.length) {
    while (endOfLine < at) {
      endOfLine = lineEnd(text, endOfLine + 1);
      line += 1;
    }
    // `closed` is false if the value breaks off before its closing bracket.
    const { end, closed, spanLists } = scanTopLevelValue(text, at, endOfLine);
    // A large OpenTelemetry request is yielded as many small ones, which saves memory.
    if (closed && spanLists && end - at > MIN_SPLIT_LENGTH) {
      for (const { request, length } of spanLists.split(at, end, parse)) {
        onProgress?.(length);
        if (request === undefined) onBroken(line);
        else yield request;
      }
      at = skipSeparators(text, end);
      continue;
    }
    const value = closed ? parse(text.slice(at, end)) : undefined;
    if (value !== undefined) {
      onProgress?.(end - at);
      yield value;
      at = skipSeparators(text, end);
      continue;
    }
    onBroken(line);
    brokenValues += 1;
    rescannedCharacters += end - at;
    if (brokenValues > MAX_BROKEN_LINES || rescannedCharacters > MAX_RESCANS * text.length)
      throw new RangeError(`too many lines are not valid JSON (stopped at line ${line})`);
    at = skipSeparators(text, skipBrokenValue(text, at));
  }
}

function quoteIntegerIds(text: string): string {
  const hasSpanIds = text.slice(0, ID_SAMPLE_LENGTH).includes('span_id"');
  return hasSpanIds ? text.replace(INTEGER_ID, '$1"$2"') : text;
}

/** Skips white space, and the commas and closing bracket that remain of a broken list. */
function skipSeparators(text: string, from: number): number {
  let at = from;
  while (at < text.length && (text[at] <= ' ' || text[at] === ',' || text[at] === ']')) at += 1;
  return at;
}

/** Anything but an object or a list counts as broken. `spanLists` is set for an OpenTelemetry request. */
function scanTopLevelValue(
  text: string,
  start: number,
  endOfLine: number,
): Extent & { spanLists?: SpanLists } {
  if (text[start] !== '{' && text[start] !== '[') return { end: start, closed: false };
  const isRequest = OTLP_REQUEST.test(text.slice(start, start + OTLP_PREFIX_LENGTH));
  if (!isRequest) return scanValue(text, start, endOfLine);
  const spanLists = new SpanLists(text);
  return { ...scanValue(text, start, endOfLine, spanLists), spanLists };
}

/** Undefined if the text is not valid JSON, even with null in place of NaN and Infinity. */
function parse(json: string): unknown {
  try {
    return JSON.parse(json);
  } catch {
    const repaired = json.replace(NON_FINITE, '$1null');
    return repaired === json ? undefined : parse(repaired);
  }
}

function indentationAt(text: string, lineStart: number): number {
  let at = lineStart;
  while (text[at] === ' ' || text[at] === '\t') at += 1;
  return at - lineStart;
}

/** The start of the next line that does not belong to the broken value at `start`, judging by indentation. */
function skipBrokenValue(text: string, start: number): number {
  let lineStart = lineEnd(text, start) + 1;
  // Only an object is skipped whole. The complete items of a broken list can still be read.
  if (text[start] !== '{') return lineStart;
  const objectIndentation = indentationAt(text, text.lastIndexOf('\n', start) + 1);
  while (lineStart < text.length) {
    const isInside = indentationAt(text, lineStart) > objectIndentation;
    const isClosingBrace = text[lineStart + objectIndentation] === '}';
    if (!isInside && !isClosingBrace) break;
    lineStart = lineEnd(text, lineStart) + 1;
  }
  return lineStart;
}
