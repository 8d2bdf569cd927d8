/** The files of scores that the user adds to an import. Each is resolved to that import's runs when it is added. */
import { createStore } from 'zustand/vanilla';
import { errorText } from '../../../../engine/contract/values.ts';
import { readFileText } from '../../../../input/decode.ts';
import { withContext } from '../../../../input/report.ts';
import { isTableFileName, MAX_SCORE_BYTES } from '../../../../input/traceLimits.ts';
import {
  AmbiguousScores,
  checkAgreement,
  matchScores,
  namesAnyRun,
  runsIn,
} from '../../groups/matchScores.ts';
import type { RunRow } from '../../groups/runs.ts';
import {
  isAboutTraces,
  type MatchedScores,
  parseScoreTable,
  runKey,
  type ScoreFile,
  UnclearScoreColumn,
} from '../../groups/scores.ts';
import { chooseGrouping, groupingStore } from './grouping.ts';
import { isExample, library, type TraceSource } from './library.ts';

/** What the user has answered about the files that are being added. */
export interface ScoreChoices {
  folder?: string;
  column?: string;
}

/** Why the latest files were not added. `folders` or `columns` are offered if choosing one would settle it. */
interface Refusal {
  message: string;
  files: readonly File[];
  chosen: ScoreChoices;
  folders: readonly string[];
  columns: readonly string[];
}

export const scoreRefusalStore = createStore<Refusal | null>(() => null);

export const dismissRefusal = (): void => scoreRefusalStore.setState(null, true);

// A refusal is about the runs that were open then.
library.subscribe(({ sources }, before) => {
  if (sources.at(0)?.connection !== before.sources.at(0)?.connection) dismissRefusal();
});

/** The import that scores are added to: the latest of the user's own. */
export const findScoredSource = (sources: readonly TraceSource[]): TraceSource | undefined =>
  sources.find(({ origin }) => !isExample(origin));

const scoresOf = ({ connection }: TraceSource): readonly MatchedScores[] =>
  groupingStore.getState().choices.get(connection)?.addedScores ?? [];

const readText = (file: File): Promise<string> => readFileText(file, MAX_SCORE_BYTES);

async function readScores(file: File, column?: string): Promise<ScoreFile> {
  const text = await readText(file);
  return { name: file.name, table: withContext(file.name, () => parseScoreTable(text, column)) };
}

const listUnclearColumns = (error: unknown): readonly string[] =>
  error instanceof RangeError && error.cause instanceof UnclearScoreColumn ? error.cause.columns : [];

function matchToFolder(file: ScoreFile, { rows }: TraceSource, folder: string): MatchedScores {
  const scores = matchScores(file, runsIn(rows, folder));
  if (scores.byRun.size === 0)
    throw new RangeError(`${file.name}: no row matches the trace id or file name of an open run`);
  return scores;
}

/** Adds all of the files to the runs in the chosen folder, or else none and says why. A run gets the score that was added last. */
export async function addScores(files: readonly File[], chosen: ScoreChoices = {}): Promise<void> {
  const { folder = '', column } = chosen;
  try {
    const tables = await Promise.all(files.map((file) => readScores(file, column)));
    const source = findScoredSource(library.getState().sources);
    if (!source) throw new RangeError(`${files[0].name}: no traces of yours are open; open them first`);
    const added = tables.map((table) => matchToFolder(table, source, folder));
    for (const scores of added) checkAgreement(scores, added);
    const addedScores = [...scoresOf(source), ...added];
    chooseGrouping(source, { addedScores, scoreKey: undefined, scoreDirection: undefined });
    dismissRefusal();
  } catch (error) {
    // Several files may each be meant for another folder.
    const folders = error instanceof AmbiguousScores && files.length === 1 ? error.folders : [];
    const columns = listUnclearColumns(error);
    scoreRefusalStore.setState({ message: errorText(error), files, chosen, folders, columns }, true);
  }
}

export function removeScores(source: TraceSource, removed: MatchedScores): void {
  // The removed file may have had the column that the runs are grouped by.
  const columns = new Set([...removed.byRun.values()].flatMap((cells) => Object.keys(cells)));
  const { groupBy } = groupingStore.getState().choices.get(source.connection) ?? {};
  chooseGrouping(source, {
    addedScores: scoresOf(source).filter((scores) => scores !== removed),
    scoreKey: undefined,
    scoreDirection: undefined,
    ...(groupBy && columns.has(groupBy) && { groupBy: undefined, baseline: undefined }),
  });
}

/** The scores of those runs that are still open, so that another run of the same name cannot inherit one. */
export function keepScoresOf(rows: readonly RunRow[], added: readonly MatchedScores[]): MatchedScores[] {
  const open = new Set(rows.map(runKey));
  return added
    .map((scores) => ({ ...scores, byRun: new Map([...scores.byRun].filter(([key]) => open.has(key))) }))
    .filter(({ byRun }) => byRun.size > 0);
}

/** Whether all files are tables, of which one passes `test`. A table that cannot be read does not. */
async function hasTable(files: readonly File[], test: (file: File) => Promise<boolean>): Promise<boolean> {
  if (!files.every(({ name }) => isTableFileName(name))) return false;
  return (await Promise.all(files.map((file) => test(file).catch(() => false)))).includes(true);
}

/** Whether the files are tables of scores with a row for an open run. */
export async function scoresOpenRuns(files: readonly File[]): Promise<boolean> {
  const source = findScoredSource(library.getState().sources);
  // Which runs a table names does not depend on its column of scores, about which the user is asked later.
  const readAnyScores = (file: File): Promise<ScoreFile> =>
    readScores(file).catch((error: unknown) => readScores(file, listUnclearColumns(error).at(0)));
  return (
    source !== undefined &&
    hasTable(files, async (file) => namesAnyRun(await readAnyScores(file), source.rows))
  );
}

/** Whether the files say that they hold the scores of traces, though these may not be open or the rows not valid. */
export const claimsToScoreRuns = (files: readonly File[]): Promise<boolean> =>
  hasTable(files, async (file) => isAboutTraces(file.name, await readText(file)));
