/** Resolves each row of a table of scores to one run, so that runs that are opened later cannot change its meaning. */
import { relativePaths } from '../../../input/paths.ts';
import { listSome, quote } from '../../../input/report.ts';
import { getOrCreate } from '../values.ts';
import { hasCalls, type RunRow } from './runs.ts';
import {
  type MatchedScores,
  normalizeName,
  runKey,
  type ScoreFile,
  scoresDisagree,
  withoutExtension,
} from './scores.ts';

/** A row fits several runs. `folders` are those within each of which every row fits at most one. */
export class AmbiguousScores extends RangeError {
  readonly folders: readonly string[];

  constructor(message: string, folders: readonly string[]) {
    super(message);
    this.folders = folders;
  }
}

/** With its closing slash. Empty for a bare name. */
export const folderOfPath = (path: string): string => path.slice(0, path.lastIndexOf('/') + 1);

export const runsIn = (rows: readonly RunRow[], folder: string): RunRow[] =>
  rows.filter(({ file }) => (file ?? '').startsWith(folder));

const spellPath = (parts: readonly string[]): string[] =>
  parts.length > 0 ? [parts.join('/'), withoutExtension(parts.join('/'))] : [];

/**
 * Returns a function that finds the runs of a name. An id, or a whole path below the folder that all runs share, takes
 * precedence over any other end of a path.
 */
function indexRuns(rows: readonly RunRow[]): (name: string) => RunRow[] {
  const [whole, ends] = [new Map<string, Set<RunRow>>(), new Map<string, Set<RunRow>>()];
  const paths = relativePaths(rows.map(({ file }) => file ?? undefined));
  for (const [index, row] of rows.entries()) {
    const enter = (runs: typeof whole, names: readonly string[]): void => {
      for (const name of names) getOrCreate(runs, normalizeName(name), () => new Set()).add(row);
    };
    const parts = row.file?.split('/') ?? [];
    enter(whole, [row.recordedId, ...spellPath(paths[index] ?? [])]);
    for (const start of parts.keys()) enter(ends, spellPath(parts.slice(start)));
  }
  return (name) => {
    const found = [...(whole.get(name) ?? ends.get(name) ?? [])];
    // A health check in a run's file is no second run.
    return found.some(hasCalls) ? found.filter(hasCalls) : found;
  };
}

/** Whether any row of a table names one of the runs. */
export function namesAnyRun({ table }: ScoreFile, rows: readonly RunRow[]): boolean {
  const findRuns = indexRuns(rows);
  return [...table.keys()].some((name) => findRuns(name).length > 0);
}

function refuseAmbiguity(
  { name: file, table }: ScoreFile,
  name: string,
  fitting: readonly RunRow[],
  rows: readonly RunRow[],
): never {
  const paths = relativePaths(fitting.map((row) => row.file ?? undefined));
  const isOneFile = fitting.every((row) => row.file === fitting[0].file);
  // Each run's folder at the depth at which the paths begin to differ, such as a system's.
  const candidates = fitting.flatMap((row, index) => {
    const below = paths[index]?.slice(1).join('/');
    return below && row.file ? row.file.slice(0, -below.length) : [];
  });
  const folders = [...new Set(candidates)].filter((folder) => {
    const findRuns = indexRuns(runsIn(rows, folder));
    return [...table.keys()].every((other) => findRuns(other).length <= 1);
  });
  const choices = fitting.map((row, index) => (isOneFile ? row.recordedId : (paths[index] ?? []).join('/')));
  throw new AmbiguousScores(
    `${file}: ${quote(name)} fits ${fitting.length} runs; expected the name of one, such as ${listSome(choices.map(quote), 3)}`,
    folders,
  );
}

/** Throws a RangeError if a row fits several runs, or two rows give one run different scores. */
export function matchScores(file: ScoreFile, rows: readonly RunRow[]): MatchedScores {
  const findRuns = indexRuns(rows);
  const byRun = new Map<string, Record<string, string>>();
  const unmatched: string[] = [];
  for (const [name, cells] of file.table) {
    const fitting = findRuns(name);
    if (fitting.length > 1) refuseAmbiguity(file, name, fitting, rows);
    if (fitting.length === 0) {
      unmatched.push(name);
      continue;
    }
    const key = runKey(fitting[0]);
    if (scoresDisagree(byRun.get(key), cells))
      throw new RangeError(
        `${file.name}: ${quote(name)} has another score in an earlier row; expected each trace once`,
      );
    byRun.set(key, { ...byRun.get(key), ...cells });
  }
  return { name: file.name, byRun, unmatched };
}

/** For files that were given in no order: throws a RangeError if two disagree, since neither is the later one. */
export function checkAgreement(scores: MatchedScores, others: readonly MatchedScores[]): void {
  const rival = others.find(({ byRun }) =>
    [...scores.byRun].some(([key, cells]) => scoresDisagree(byRun.get(key), cells)),
  );
  if (rival)
    throw new RangeError(
      `${scores.name}: ${rival.name} gives one of its runs another score; add them one after the other, so that the later one counts`,
    );
}
