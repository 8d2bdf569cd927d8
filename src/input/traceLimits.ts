import { formatNumber } from '../engine/contract/format.ts';

/** For all files together, also after decompression. */
export const MAX_TRACE_BYTES = 250e6;
export const MAX_SCORE_BYTES = 20e6;
export const MAX_FILES = 10_000;
export const MAX_SPANS = 500_000;
export const MAX_JSON_DEPTH = 200;
export const MAX_BROKEN_LINES = 10_000;

export class LimitError extends RangeError {}

export function checkSize(bytes: number, files = 1): void {
  if (files > MAX_FILES) throw new LimitError(`too many files; expected at most ${formatNumber(MAX_FILES)}`);
  if (bytes > MAX_TRACE_BYTES)
    throw new LimitError(
      `too large (${Math.ceil(bytes / 1e6)} MB); expected at most ${MAX_TRACE_BYTES / 1e6} MB in total`,
    );
}

export function checkSpanCount(count: number): void {
  if (count > MAX_SPANS) throw new LimitError(`too many spans; expected at most ${formatNumber(MAX_SPANS)}`);
}

export const isTableFileName = (name: string): boolean => /\.[ct]sv$/i.test(name);

/** Which files of a folder are read: traces, and tables that may hold their scores. A file that is chosen directly may have any name. */
export function isReadFromFolder(name: string, bytes = 0): boolean {
  if (name.startsWith('.') || name.endsWith('.meta.json')) return false;
  if (isTableFileName(name)) return bytes <= MAX_SCORE_BYTES;
  return /\.(?:jsonl?|ndjson|traj|eval|log|gz|zst)$/i.test(name);
}
