/** Scores from the tables that are opened together with traces, as in a folder of results. */
import { decodeText } from '../../../input/decode.ts';
import { MAX_SCORE_BYTES } from '../../../input/traceLimits.ts';
import type { Trace } from '../model.ts';
import type { Warnings } from '../warnings.ts';
import { checkAgreement, folderOfPath, matchScores, runsIn } from './matchScores.ts';
import { type RunRow, runRow } from './runs.ts';
import {
  declaresScores,
  describeUnmatched,
  joinScores,
  parseScoreTable,
  runKey,
  type ScoreFile,
} from './scores.ts';

export interface FolderScores extends ScoreFile {
  isUnordered?: boolean;
}

/** Throws a RangeError that says why a table is not used. */
export function readScoreFile(name: string, content: string | Uint8Array): ScoreFile {
  if (content.length > MAX_SCORE_BYTES)
    throw new RangeError(`too large for a table of scores; expected at most ${MAX_SCORE_BYTES / 1e6} MB`);
  const path = name.replaceAll('\\', '/');
  const text = typeof content === 'string' ? content : decodeText(content);
  if (!declaresScores(path.slice(folderOfPath(path).length), text))
    throw new RangeError('a table without a score column; expected a header such as "trace_id,score"');
  return { name: path, table: parseScoreTable(text) };
}

/** The runs in and below the nearest folder around `path` that has any, so that each group can have its own table. */
function findNearbyRuns(path: string, rows: readonly RunRow[]): RunRow[] {
  const folder = folderOfPath(path);
  const inFolder = runsIn(rows, folder);
  return inFolder.length > 0 || folder === '' ? inFolder : findNearbyRuns(folder.slice(0, -1), rows);
}

/** Sets the traces' attributes from one table of all the files. A file that is refused becomes a warning. */
export function applyScoreFiles(
  files: readonly FolderScores[],
  traces: readonly Trace[],
  warnings: Warnings,
): void {
  if (files.length === 0) return;
  const rows = traces.map(runRow);
  const unlessRefused = <T>(read: () => T): T[] => {
    try {
      return [read()];
    } catch (error) {
      if (!(error instanceof RangeError)) throw error;
      warnings.add(`Skipped ${error.message}.`);
      return [];
    }
  };
  const match = (file: ScoreFile) => unlessRefused(() => matchScores(file, findNearbyRuns(file.name, rows)));
  const unordered = files.filter(({ isUnordered }) => isUnordered).flatMap(match);
  const used = [
    ...unordered.filter((scores) => unlessRefused(() => checkAgreement(scores, unordered)).length > 0),
    ...files.filter(({ isUnordered }) => !isUnordered).flatMap(match),
  ];
  const table = joinScores(used);
  for (const [index, trace] of traces.entries()) {
    const cells = table.get(runKey(rows[index]));
    // The table's score goes first, because `runs.ts` prefers the first of the scores that equally many traces have.
    trace.attributes = { ...cells, ...trace.attributes, ...cells };
  }
  for (const note of describeUnmatched(used)) warnings.add(note);
}
