/** What the user has typed, saved on every keystroke and therefore before it runs. */
import { isProgramFamily, type Program } from '../../../../engine/contract/program.ts';
import { fileNameOf } from '../../../common/download.ts';
import type { WorkFile } from '../../../common/store/work/archive.ts';
import { readInTab, writeInTab } from '../../../common/store/tabStorage.ts';
import { openCollection } from '../../../common/store/work/collection.ts';
import { findItem, newWorkId } from '../../../common/store/work/items.ts';

export interface Draft extends Program {
  /** The source from which the edits started, or which was last run. */
  base: string;
  /** Milliseconds since 1970. */
  savedAt: number;
}

/** Finds the program's declared name, as in `name: 'Gossip'`. */
export const declaredNameOf = (source: string): string =>
  /\bname: ?['"]([^'"]{1,40})/.exec(source)?.[1] ?? 'Program';

export const draftLink = (id: string): string => `playground?draft=${encodeURIComponent(id)}`;

/** A program without its scenario. */
export const sourceFile = (source: string, id: string): Required<WorkFile> => ({
  name: findItem('program', id)?.name || fileNameOf(declaredNameOf(source)),
  extension: '.js',
  text: source,
});

export const programWork = openCollection<Draft>('program', {
  isValid: ({ family, source, base, savedAt }) =>
    isProgramFamily(String(family)) &&
    typeof source === 'string' &&
    typeof base === 'string' &&
    Number.isFinite(savedAt),
  summarize: ({ source }) => ({ title: declaredNameOf(source) }),
  linkOf: draftLink,
  toFile: ({ source }, id) => sourceFile(source, id),
});

export const draftStore = programWork.store;

/** Start from does not list the programs of exercises. */
export const isExercise = (id: string): boolean => findItem('program', id)?.owner !== undefined;

/** The Playground's drafts with their ids, newest first. */
const recentDrafts = (drafts: ReadonlyMap<string, Draft>): [string, Draft][] =>
  [...drafts].filter(([id]) => !isExercise(id)).sort(([, a], [, b]) => b.savedAt - a.savedAt);

/** The draft that this tab last had in its editor. */
const TAB_KEY = 'murmuration.open-draft';

export const rememberDraft = (id: string, base: string): void => writeInTab(TAB_KEY, `${id} ${base}`);

/** This tab's own draft of a program, or else the newest one. */
export function findDraft(base: string): [string, Draft] | undefined {
  const drafts = recentDrafts(draftStore.getState());
  const own = readInTab(TAB_KEY);
  return (
    [...draftStore.getState()].find(([id]) => own === `${id} ${base}`) ??
    drafts.find(([, draft]) => draft.base === base)
  );
}

/** Keeps a draft that is about to be replaced as a program of its own. */
export const keepAsEarlier = (id: string, draft: Draft): void =>
  programWork.save(newWorkId(), draft, {
    title: declaredNameOf(draft.source),
    earlierOf: id,
    owner: findItem('program', id)?.owner,
  });

/** The latest program that Start again or a solution has replaced in a draft. */
export const findEarlierSource = (drafts: ReadonlyMap<string, Draft>, id: string): string | undefined =>
  [...drafts]
    .filter(([other]) => findItem('program', other)?.earlierOf === id)
    .sort(([, a], [, b]) => b.savedAt - a.savedAt)
    .at(0)?.[1].source;

/** `owner` is the learner whose exercise it is. Without one, a draft keeps the owner that it has. */
export const saveDraft = (id: string, draft: Omit<Draft, 'savedAt'>, owner?: string): void =>
  programWork.save(
    id,
    { ...draft, savedAt: Date.now() },
    { title: declaredNameOf(draft.source), ...(owner && { owner }) },
  );
