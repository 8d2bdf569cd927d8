/**
 * Merges the result tables of a study's shards. The rows may not fit in memory, so they are first copied to a
 * temporary file, and then read back from it in the order of their run numbers. `merge` is the entry point.
 */
import { closeSync, existsSync, openSync, readSync, rmSync } from 'node:fs';
import { listSome } from '../../../input/report.ts';
import { describeCutShort } from '../warnings.ts';
import { checkOutputPath, createRowFormatter, formatHeader, formatOf, type TableFormat } from './format.ts';
import { differInImports, findStudyDifference, type Header, shardCount, shardOfRun } from './header.ts';
import { replaceFile, writeLines } from './lines.ts';
import { TableReader } from './reader.ts';

export interface MergeOptions {
  /** Overwrite the output file even if it holds something else. */
  force?: boolean;
  /** Receives each warning. Default: `process.emitWarning`. */
  onWarning?: (warning: string) => void;
}

const MISSING = -1;
const MAX_SHARDS_LISTED = 64;

interface Input {
  path: string;
  header: Header;
  reader: TableReader;
}

/** By run number: where the row is in the temporary file. Only these 16 bytes per run stay in memory. */
interface RowIndex {
  /** The index of the input that the row came from, or MISSING. */
  input: Int32Array;
  /** In bytes, like `length`. */
  offset: Float64Array;
  length: Uint32Array;
  /** The number of runs that the work limit ended. */
  cutShort: number;
}

function openInput(path: string): Input {
  const reader = new TableReader(path);
  if (!reader.header) throw new RangeError(`${path} is empty or truncated; run its shard again`);
  return { path, header: reader.header, reader };
}

function mergeHeaders(inputs: readonly Input[]): Header {
  const [first] = inputs;
  for (const { path, header } of inputs.slice(1)) {
    const sizeDifference =
      header.runs === first.header.runs ? null : `${first.header.runs} vs ${header.runs} runs`;
    const difference = findStudyDifference(first.header, header) ?? sizeDifference;
    if (difference !== null)
      throw new RangeError(`${first.path} and ${path} hold different studies (${difference})`);
    if (header.engine !== first.header.engine)
      throw new RangeError(
        `${first.path} and ${path} were written by different engines (${first.header.engine} vs ${header.engine}); repeat the older shard's study command to verify and update it`,
      );
    if (differInImports(first.header, header))
      throw new RangeError(
        `${first.path} and ${path} were written with different versions of a file that a custom module imports; repeat the older shard's study command to verify and update it`,
      );
  }
  const engines = [...new Set(inputs.flatMap(({ header }) => header.previousEngines ?? []))].sort();
  return { ...first.header, shard: undefined, previousEngines: engines.length > 0 ? engines : undefined };
}

/** True if the merged table contains everything that the existing file does. */
function isSafeToReplace(path: string, merged: Header): boolean {
  try {
    const reader = new TableReader(path);
    if (!reader.header) return true;
    if (findStudyDifference(reader.header, merged) !== null) return false;
    if (![merged.engine, ...(merged.previousEngines ?? [])].includes(reader.header.engine)) return false;
    if (reader.header.engine === merged.engine && differInImports(reader.header, merged)) return false;
    for (const { run } of reader.rows()) if (run >= merged.runs) return false;
    return reader.extraColumns.length === 0;
  } catch {
    return false;
  }
}

/** Yields every row as an output line, in input order, and records its position in the index. */
function* indexRows(inputs: readonly Input[], format: TableFormat, index: RowIndex): Generator<string> {
  let offset = 0;
  for (const [i, { path, header, reader }] of inputs.entries()) {
    const formatRow = createRowFormatter(header.study, format);
    for (const row of reader.rows()) {
      const { run } = row;
      if (run >= header.runs)
        throw new RangeError(
          `${path}: run ${run} is beyond the ${header.runs} runs in its header; repeat the study command to repair the table`,
        );
      if (index.input[run] !== MISSING)
        throw new RangeError(`duplicate run ${run} in ${inputs[index.input[run]].path} and ${path}`);
      const line = formatRow(row);
      index.input[run] = i;
      index.offset[run] = offset;
      index.length[run] = Buffer.byteLength(line);
      const hitWorkLimit = row.ended === 'events';
      if (hitWorkLimit) index.cutShort += 1;
      // The extra byte is the line break.
      offset += index.length[run] + 1;
      yield line;
    }
  }
}

function checkComplete(inputs: readonly Input[], index: RowIndex): void {
  const [{ header }] = inputs;
  const count = shardCount(header);
  const incompleteShards = new Set<number>();
  let missing = 0;
  for (let run = 0; run < header.runs; run++) {
    if (index.input[run] !== MISSING) continue;
    missing += 1;
    incompleteShards.add(shardOfRun(header, run, count));
  }
  if (missing === 0) return;
  const problems = [...incompleteShards]
    .sort((a, b) => a - b)
    .map((part) => {
      if (count === 1) return `${inputs[0].path} is incomplete`;
      const shard = `${part}/${count}`;
      const input = inputs.find((one) => one.header.shard === shard);
      return input ? `shard ${shard} (${input.path}) is incomplete` : `shard ${shard} is missing`;
    });
  throw new RangeError(
    `${missing} of ${header.runs} runs are missing: ${listSome(problems, MAX_SHARDS_LISTED)}. Repeat the study command to resume.`,
  );
}

function* sortedLines(
  headerLines: readonly string[],
  file: number,
  { offset, length }: RowIndex,
): Generator<string> {
  yield* headerLines;
  const buffer = Buffer.allocUnsafe(length.reduce((a, b) => Math.max(a, b), 0));
  for (let run = 0; run < offset.length; run++) {
    const bytesRead = readSync(file, buffer, 0, length[run], offset[run]);
    yield buffer.toString('utf8', 0, bytesRead);
  }
}

/**
 * Merges the tables of a study's shards into one table sorted by run number, and returns the number of runs.
 * The order of the files and of their rows does not affect the output. Throws a RangeError and writes nothing
 * if runs are missing or duplicated, if the tables come from different studies or engines, or if `out` holds other data.
 */
export function merge(paths: readonly string[], out: string, options: MergeOptions = {}): number {
  const { force = false, onWarning = (warning) => process.emitWarning(warning) } = options;
  if (paths.length === 0) throw new RangeError('no tables to merge; expected at least one');
  checkOutputPath(out);
  const format = formatOf(out);
  const inputs = paths.map(openInput);
  const header = mergeHeaders(inputs);
  if (!force && existsSync(out) && !isSafeToReplace(out, header))
    throw new RangeError(`${out} already exists and holds other data; choose another name or use --force`);
  const { runs } = header;
  const index: RowIndex = {
    input: new Int32Array(runs).fill(MISSING),
    offset: new Float64Array(runs),
    length: new Uint32Array(runs),
    cutShort: 0,
  };
  const temporary = `${out}.${process.pid}.unsorted`;
  const file = openSync(temporary, 'w+');
  try {
    writeLines(file, indexRows(inputs, format, index));
    for (const warning of inputs.flatMap(({ reader }) => reader.warnings)) onWarning(warning);
    checkComplete(inputs, index);
    replaceFile(out, sortedLines(formatHeader(header, format), file, index));
  } finally {
    closeSync(file);
    rmSync(temporary);
  }
  if (index.cutShort > 0) onWarning(describeCutShort(index.cutShort, runs));
  return runs;
}
