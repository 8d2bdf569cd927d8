/**
 * Opens the files and folders that are given to the Traces page. Folders that are opened one after another form one
 * import, with a group of runs for each. A file from a folder has its path as its name.
 */
import { isTableFileName } from '../../../../input/traceLimits.ts';
import { askForKind, openOwnFiles } from '../../../../app/common/store/handover.ts';
import { offerToAttempts } from './handover.ts';
import { withPath } from '../../../../app/common/store/droppedFiles.ts';
import { offerFlowchart } from '../../../../app/common/store/flowcharts.ts';
import { chooseGrouping, groupingStore } from './grouping.ts';
import { closeSource, library, openFiles, type TraceSource } from './library.ts';
import { addScores, claimsToScoreRuns, keepScoresOf, scoresOpenRuns } from './scores.ts';

const folderOf = ({ name }: File): string => name.slice(0, Math.max(0, name.indexOf('/')));

/** The folders that the files came from. Empty if any was chosen on its own. */
export function foldersOf(files: readonly File[] = []): string[] {
  const folders = new Set(files.map(folderOf));
  return folders.has('') ? [] : [...folders];
}

const filesIn = (files: readonly File[], folder: string): File[] =>
  files.filter((file) => folderOf(file) === folder);

const pathInFolder = (file: File): string => file.name.slice(folderOf(file).length);

/** Whether an open folder is another one than `added`: fewer than half of its files recur with the same path and size. */
function isOtherFolder(open: readonly File[], added: readonly File[]): boolean {
  const sizes = new Map(added.map((file) => [pathInFolder(file), file.size]));
  const unchanged = open.filter((file) => sizes.get(pathInFolder(file)) === file.size);
  return 2 * unchanged.length < open.length;
}

/** A folder that is opened again replaces its earlier files. Another folder of the same name gets a number. */
export function joinFolders(earlier: readonly File[], added: readonly File[]): File[] {
  let files = [...earlier];
  for (const folder of foldersOf(added)) {
    const contents = filesIn(added, folder);
    let name = folder;
    for (let number = 2; isOtherFolder(filesIn(files, name), contents); number++)
      name = `${folder} (${number})`;
    const others = files.filter((file) => folderOf(file) !== name);
    files = [...others, ...contents.map((file) => withPath(file, name + pathInFolder(file)))];
  }
  return files;
}

/** Reads `files` in place of an import, and keeps the scores that were added to it. On failure, the import stays. */
async function replaceSource(source: TraceSource, files: readonly File[]): Promise<void> {
  const { addedScores, scoreKey, scoreDirection } =
    groupingStore.getState().choices.get(source.connection) ?? {};
  await openFiles(files);
  const [opened] = library.getState().sources;
  // The newest import comes first. If it is not this one, reading failed or was cancelled.
  if (opened.files !== files) return;
  closeSource(source);
  chooseGrouping(opened, {
    addedScores: addedScores && keepScoresOf(opened.rows, addedScores),
    scoreKey,
    scoreDirection,
  });
}

/** Whether the next folder joins the latest import. */
export const joinsFolders = ({ sources, choosing }: ReturnType<typeof library.getState>): boolean =>
  choosing !== 'compare' && foldersOf(sources.at(0)?.files).length > 0;

/**
 * Opens files that were given to the Traces page. Scores go to the open runs, files of another kind are passed on, and
 * a folder joins the open ones.
 */
export async function openOrJoin(files: readonly File[]): Promise<void> {
  if (await openOwnFiles(files)) return;
  if (await scoresOpenRuns(files)) return addScores(files);
  if ((await offerFlowchart(files)) || (await offerToAttempts(files))) return;
  // These are refused, with the reason.
  if (await claimsToScoreRuns(files)) return addScores(files);
  // A table on its own is never a trace.
  if (files.length === 1 && isTableFileName(files[0].name)) return askForKind(files[0]);
  const state = library.getState();
  if (!joinsFolders(state) || foldersOf(files).length === 0) return openFiles(files);
  const [source] = state.sources;
  return replaceSource(source, joinFolders(source.files ?? [], files));
}

export const openText = (text: string): Promise<void> => openOrJoin([new File([text], 'Pasted text')]);

export const removeFolder = (source: TraceSource, folder: string): Promise<void> =>
  replaceSource(source, source.files?.filter((file) => folderOf(file) !== folder) ?? []);
