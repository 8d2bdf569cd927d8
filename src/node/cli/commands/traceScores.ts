/** Reads traces together with the files of `trace --scores`. */
import { readFile } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';
import { AmbiguousScores, matchScores, runsIn } from '../../../extras/traces/groups/matchScores.ts';
import { type RunRow, runRow } from '../../../extras/traces/groups/runs.ts';
import {
  type MatchedScores,
  parseScoreTable,
  type ScoreFile,
  type ScoreTable,
  UnclearScoreColumn,
} from '../../../extras/traces/groups/scores.ts';
import type { TraceSet } from '../../../extras/traces/model.ts';
import { parseTraces, type ReadOptions } from '../../../extras/traces/read.ts';
import { decodeText } from '../../../input/decode.ts';
import { withContext } from '../../../input/report.ts';
import { readFiles } from '../../package/traces.ts';

function parseScores(bytes: Uint8Array, scoreKey?: string): ScoreTable {
  try {
    return parseScoreTable(decodeText(bytes), scoreKey);
  } catch (error) {
    if (!(error instanceof UnclearScoreColumn)) throw error;
    throw new RangeError(`${error.message}. Say which with --score-key`, { cause: error });
  }
}

async function readScores(path: string, scoreKey?: string): Promise<ScoreFile> {
  const bytes = await readFile(path).catch((error: NodeJS.ErrnoException) => {
    throw new RangeError(`--scores ${path}: ${error.code === 'ENOENT' ? 'no such file' : error.message}`);
  });
  return { name: path, table: withContext(`--scores ${path}`, () => parseScores(bytes, scoreKey)) };
}

/** A file whose rows fit the runs of several folders is for the one that it lies in. */
function matchFile(file: ScoreFile, rows: readonly RunRow[]): MatchedScores {
  try {
    return matchScores(file, rows);
  } catch (error) {
    if (!(error instanceof AmbiguousScores) || error.folders.length === 0) throw error;
    const own = error.folders.find((folder) => resolve(folder) === resolve(dirname(file.name)));
    if (own) return matchScores(file, runsIn(rows, own));
    throw new RangeError(`${error.message}. Or move the file into the folder of its runs`, { cause: error });
  }
}

export async function readScoredTraces(
  paths: readonly string[],
  scorePaths: readonly string[],
  { scoreKey, ...options }: ReadOptions & { scoreKey?: string },
): Promise<{ traces: TraceSet; addedScores: MatchedScores[] }> {
  const scoreFiles = await Promise.all(scorePaths.map((path) => readScores(path, scoreKey)));
  // A file of scores that also lies among the traces counts only once, in its place on the command line.
  const given = new Set(scorePaths.map((path) => resolve(path)));
  const files = (await readFiles(paths)).filter(({ name }) => !given.has(resolve(name)));
  const traces = parseTraces(files, undefined, options);
  const rows = scoreFiles.length > 0 ? traces.traces.map(runRow) : [];
  return { traces, addedScores: scoreFiles.map((file) => matchFile(file, rows)) };
}
