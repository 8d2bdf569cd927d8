/**
 * Reads trace files in two steps. `readRecords` detects each file's format and passes it to that format's reader.
 * `buildTraces` then turns the records into traces, and can be repeated with other options. `parseTraces` does
 * both.
 */
import { errorText } from '../../engine/contract/values.ts';
import { decodeVerbatim, normalizeText } from '../../input/decode.ts';
import { adoptLoneTwins } from './build/counting.ts';
import { buildTrace } from './build/trace.ts';
import { formatLabels } from './formats.ts';
import { applyScoreFiles, type FolderScores, readScoreFile } from './groups/folderScores.ts';
import { jsonValues } from './jsonValues.ts';
import {
  checkSize,
  checkSpanCount,
  isTableFileName,
  LimitError,
  MAX_TRACE_BYTES,
} from '../../input/traceLimits.ts';
import type { TraceFormat, TraceRecord, TraceSet } from './model.ts';
import { isZip, readEvalArchive } from './readers/evalArchive.ts';
import { detectReader } from './readers/index.ts';
import { dropTrialCopies } from './readers/logs/atif.ts';
import type { JsonFile, Reader } from './readers/reader.ts';
import { asLabel, getOrCreate } from './values.ts';
import { Warnings } from './warnings.ts';

export interface TraceFile {
  name: string;
  /** Bytes may be gzipped. They are UTF-8, unless a byte order mark says UTF-16. */
  content: string | Uint8Array;
  /** Its place in the list means nothing, as in a folder's listing. Otherwise a later table of scores wins. */
  isUnordered?: boolean;
}

export interface ReadOptions {
  /** The attribute that names a span's agent, in place of the built-in rules. */
  agentKey?: string;
}

/** What the readers found, before the counting rules are applied. */
export interface RecordSet {
  records: [TraceFormat, TraceRecord][];
  scoreFiles?: FolderScores[];
  warnings: string[];
}

/** A format must show within this many values from the start of a file. */
const MAX_VALUES_TO_DETECT = 10_000;
const UNKNOWN_FORMAT = 'unknown trace format';
const SUPPORTED = `Supported formats: ${Object.values(formatLabels).join(', ')}.`;

function withFileName(name: string, error: unknown): RangeError {
  const message = `${asLabel(name)}: ${errorText(error)}`;
  return error instanceof LimitError ? new LimitError(message) : new RangeError(message);
}

function decode(content: TraceFile['content']): string {
  if (typeof content !== 'string' && isZip(content)) return readEvalArchive(content);
  const text = typeof content === 'string' ? content : decodeVerbatim(content, MAX_TRACE_BYTES);
  return text.includes('\r') || text.includes('\uFEFF') ? normalizeText(text) : text;
}

/** Parses just enough to detect the format. The rest is parsed as the reader asks for it. */
function openFile(
  name: string,
  text: string,
  warnings: Warnings,
  onProgress: (characters: number) => void,
): [Reader, JsonFile] {
  // Every format has a line that starts an object or a list, although log lines may come first.
  if (text.trim() !== '' && !/^[ \t]*[[{]/m.test(text)) throw new RangeError(UNKNOWN_FORMAT);
  const brokenLines: number[] = [];
  const rest = jsonValues(text, { onBroken: (line) => brokenLines.push(line), onProgress });
  // The values that detection has consumed. The reader gets them first, and then the rest.
  const head: unknown[] = [];
  function* values(): Generator {
    try {
      yield* head.splice(0);
      yield* rest;
    } catch (error) {
      throw withFileName(name, error);
    }
    for (const line of brokenLines) warnings.add(`${name}: skipped line ${line}, which is not valid JSON.`);
  }
  for (let next = rest.next(); !next.done && head.length < MAX_VALUES_TO_DETECT; next = rest.next()) {
    head.push(next.value);
    const reader = detectReader(next.value);
    if (reader)
      return [
        reader,
        { name: name.split(/[\\/]/).at(-1) ?? name, path: name.replaceAll('\\', '/'), values: values() },
      ];
  }
  if (brokenLines.length > 0)
    throw new RangeError(`the text from line ${brokenLines[0]} is not valid JSON or is cut off`);
  throw new RangeError(head.length > 0 ? UNKNOWN_FORMAT : 'the file is empty');
}

/** Sorts the files by the reader that they need. A file that cannot be opened becomes a warning. */
function openFiles(
  files: readonly TraceFile[],
  warnings: Warnings,
  onProgress?: (fraction: number) => void,
): { filesByReader: Map<Reader, JsonFile[]>; scoreFiles: FolderScores[] } {
  const packedSize = files.reduce((sum, { content }) => sum + content.length, 0);
  checkSize(packedSize, files.length);
  const filesByReader = new Map<Reader, JsonFile[]>();
  const texts = new Set<string>();
  const scoreFiles: FolderScores[] = [];
  // Beside traces, a table holds their scores. Without any, it is tried as a trace, so that the error says why not.
  const hasOnlyTables = files.every(({ name }) => isTableFileName(name));
  let firstProblem: string | undefined;
  let decodedSize = 0;
  let parsed = 0;
  const advance = (characters: number): void => {
    parsed += characters;
    onProgress?.(Math.min(1, parsed / Math.max(decodedSize, packedSize)));
  };
  for (const { name, content, isUnordered } of dropTrialCopies(files, warnings)) {
    try {
      if (!hasOnlyTables && isTableFileName(name)) {
        scoreFiles.push({ ...readScoreFile(name, content), isUnordered });
        continue;
      }
      const text = decode(content);
      decodedSize += text.length;
      checkSize(decodedSize);
      if (texts.has(text)) throw new RangeError('identical to an earlier file');
      texts.add(text);
      const [reader, file] = openFile(name, text, warnings, advance);
      getOrCreate(filesByReader, reader, () => []).push(file);
    } catch (cause) {
      const error = withFileName(name, cause);
      if (error instanceof LimitError) throw error;
      firstProblem ??= error.message;
      warnings.add(`Skipped ${error.message}.`);
    }
  }
  if (filesByReader.size === 0)
    throw new RangeError(`${firstProblem ?? 'no trace files found'}. ${SUPPORTED}`);
  return { filesByReader, scoreFiles };
}

export function readRecords(files: readonly TraceFile[], onProgress?: (fraction: number) => void): RecordSet {
  const warnings = new Warnings();
  const { filesByReader, scoreFiles } = openFiles(files, warnings, onProgress);
  const records: RecordSet['records'] = [];
  let spanCount = 0;
  for (const [reader, group] of filesByReader)
    for (const record of reader.read(group, warnings)) {
      spanCount += record.spans.length;
      checkSpanCount(spanCount);
      if (record.spans.length > 0) records.push([reader.format, record]);
    }
  if (records.length === 0) throw withFileName(files[0].name, 'the trace contains no spans or messages');
  return { records, scoreFiles, warnings: warnings.list() };
}

export function buildTraces(
  { records, scoreFiles = [], warnings: earlier }: RecordSet,
  { agentKey }: ReadOptions = {},
): TraceSet {
  const warnings = new Warnings();
  const deduplicated = adoptLoneTwins(
    records.map(([, record]) => record),
    warnings,
  );
  const traces = records.flatMap(([format], index) => {
    const record = deduplicated[index];
    return record.spans.length > 0 ? buildTrace(record, format, warnings, agentKey) : [];
  });
  applyScoreFiles(scoreFiles, traces, warnings);
  const [format = 'otlp', secondFormat] = new Set(records.map(([name]) => name));
  return { format: secondFormat ? 'mixed' : format, traces, warnings: [...earlier, ...warnings.list()] };
}

/**
 * Reads agent traces, detecting each file's format from its content. Unreadable files and lines become warnings.
 * Throws a RangeError if nothing can be read or a limit is exceeded. `onProgress` receives the fraction parsed.
 */
export function parseTraces(
  files: readonly TraceFile[],
  onProgress?: (fraction: number) => void,
  options?: ReadOptions,
): TraceSet {
  return buildTraces(readRecords(files, onProgress), options);
}
