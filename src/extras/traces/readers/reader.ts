/** The interface that the reader of each trace format implements, and helpers that the readers share. */
import { groups } from 'd3';
import { checkSpanCount } from '../../../input/traceLimits.ts';
import type { Label, SpanRecord, TraceFormat, TraceRecord } from '../model.ts';
import {
  asObject,
  asObjects,
  asString,
  compareNames,
  getOrCreate,
  isObject,
  type JsonObject,
} from '../values.ts';
import type { Warnings } from '../warnings.ts';

export interface JsonFile {
  /** Without its folder. */
  name: string;
  path: string;
  /** The top-level values. They can be iterated only once. */
  values: Iterable<unknown>;
}

export interface Reader {
  format: TraceFormat;
  /** Tests a top-level object, or an item of a top-level list. */
  matches(value: JsonObject): boolean;
  /** Receives all files of its format together, because a trace may span several. */
  read(files: readonly JsonFile[], warnings: Warnings): Iterable<TraceRecord>;
}

export const objectsOf = (value: unknown): JsonObject[] =>
  isObject(value) ? [value] : asObjects(Array.isArray(value) && value.flat());

/** Every top-level object or list item that matches, with its file. */
export function* matchingObjects(
  files: readonly JsonFile[],
  reader: Reader,
  warnings?: Warnings,
): Generator<[JsonObject, JsonFile]> {
  for (const file of files)
    for (const value of file.values)
      for (const object of objectsOf(value)) {
        if (reader.matches(object)) yield [object, file];
        else warnings?.count('Records skipped because they are in another format');
      }
}

/** The text, numbers and booleans among an object's entries. */
export const toLabels = (object: unknown, prefix = ''): Label[] =>
  Object.entries(asObject(object)).flatMap(([key, value]): Label[] => {
    const text = typeof value === 'boolean' ? String(value) : asString(value);
    return text === undefined ? [] : [[prefix + key, text]];
  });

/** Groups spans by trace id. */
export class TraceCollector {
  private readonly traces = new Map<string, TraceRecord>();
  private count = 0;

  trace(id: string): TraceRecord {
    return getOrCreate(this.traces, id, () => ({ id, spans: [] }));
  }

  add(traceId: string, span: SpanRecord, file?: string): SpanRecord {
    checkSpanCount(++this.count);
    const trace = this.trace(traceId);
    trace.file ??= file;
    trace.spans.push(span);
    return span;
  }

  all(): TraceRecord[] {
    return [...this.traces.values()];
  }
}

/**
 * Puts files whose names differ only in numbers into the order of those numbers. Folders and shells list "turn-10"
 * before "turn-2", which would make running totals seem to start again.
 */
export const inNumberOrder = (files: readonly JsonFile[]): JsonFile[] =>
  groups(files, ({ path }) => path.replace(/\d+/g, '0')).flatMap(([, alike]) =>
    alike.toSorted((a, b) => compareNames(a.path, b.path)),
  );
