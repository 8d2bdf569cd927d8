/** Scores from the tables that are opened together with traces, as in a folder of results. */
import { decodeText } from '../../../input/decode.ts';
import { MAX_SCORE_BYTES } from '../../../input/traceLimits.ts';
import type { Trace } from '../model.ts';
import { asLabel } from '../values.ts';
import type { Warnings } from '../warnings.ts';
import { declaresScores, lookUpScore, parseScoreTable, type ScoreTable, TABLE_SCORE } from './scores.ts';

export interface ScoreFile {
  path: string;
  scores: ScoreTable;
}

const baseName = (path: string): string => path.slice(path.lastIndexOf('/') + 1);

/** Throws a RangeError that says why a table is not used. */
export function readScoreFile(name: string, content: string | Uint8Array): ScoreFile {
  if (content.length > MAX_SCORE_BYTES)
    throw new RangeError(`too large for a table of scores; expected at most ${MAX_SCORE_BYTES / 1e6} MB`);
  const path = name.replaceAll('\\', '/');
  const text = typeof content === 'string' ? content : decodeText(content);
  if (!declaresScores(baseName(path), text))
    throw new RangeError('a table without a score column; expected a header such as "trace_id,score"');
  return { path, scores: parseScoreTable(text) };
}

/**
 * Adds a table's scores to the traces as the attribute "score.FILE". A table covers the traces in and below its
 * folder, so that each group can have its own, or all traces if there are none there.
 */
export function applyScoreFile(
  { path, scores }: ScoreFile,
  traces: readonly Trace[],
  warnings: Warnings,
): void {
  const name = baseName(path);
  const folder = path.slice(0, -name.length);
  const inFolder = traces.filter(({ file }) => file?.startsWith(folder));
  const scope = inFolder.length > 0 ? { traces: inFolder, folder } : { traces, folder: '' };
  const matched = new Set<object>();
  for (const trace of scope.traces) {
    const relativePath = trace.file?.slice(scope.folder.length);
    const entry = lookUpScore(scores, trace, relativePath?.split('/'));
    if (!entry) continue;
    matched.add(entry);
    const { [TABLE_SCORE]: score, ...others } = entry;
    // The table's score goes first, because `runs.ts` prefers the first of the scores that equally many traces have.
    trace.attributes = { [`score.${asLabel(name)}`]: score, ...trace.attributes, ...others };
  }
  if (matched.size < scores.size)
    warnings.add(
      `${path}: ${scores.size - matched.size} of ${scores.size} scores match no trace id or file name.`,
    );
}
