/** What one section of the app leaves for another: mainly files, which go to the section that can open them. */
import { createStore } from 'zustand/vanilla';
import { findOwnFormat, MAX_SNIFFED_BYTES, type OwnFormat } from '../../../document/links/ownFormats.ts';
import { previewText } from '../../../input/encoding.ts';
import { offerToOpen, requireSamePage } from './openingFile.ts';
import { navigate, placesStore, routeStore, type SectionId, sectionOf } from './route.ts';

/** Opens the files if they belong to its section. Resolves to whether it did. */
export type FileHandler = (files: readonly File[]) => Promise<boolean>;

const handlers = new Map<SectionId | 'work', FileHandler>();

/** A dropped scenario or data file that waits for the Playground to open it. */
export const pendingFileStore = createStore<File | null>(() => null);

/** What the Playground should say about the item that another section is about to open. */
export const pendingNoteStore = createStore<{
  itemId: string;
  report: { title: string; lines: readonly string[]; link: { label: string; hash: string } };
} | null>(() => null);

export function openInPlayground(file: File): void {
  requireSamePage(file);
  const places = placesStore.getState();
  if (sectionOf(location.hash) !== 'playground') navigate(places[places.latest]);
  pendingFileStore.setState(file, true);
}

routeStore.subscribe(() => {
  const file = pendingFileStore.getState();
  pendingFileStore.setState(null, true);
  if (file) offerToOpen(file, () => openInPlayground(file));
});

/** The kinds of table that do not become part of a scenario. */
export type TableKind = 'evaluation' | 'measurements';

/** Files for which the Playground asks what they hold. `tableKind` is the answer to show first. */
export const filesToAskAbout = new WeakMap<File, { tableKind?: TableKind }>();

export function askForKind(file: File, tableKind?: TableKind): void {
  filesToAskAbout.set(file, { tableKind });
  openInPlayground(file);
}

export function registerFileHandler(section: SectionId | 'work', handler: FileHandler): void {
  handlers.set(section, handler);
}

/** Which of the app's own formats a file declares. */
export const readOwnFormat = async (file: File): Promise<OwnFormat | undefined> =>
  findOwnFormat(previewText(new Uint8Array(await file.slice(0, MAX_SNIFFED_BYTES).arrayBuffer())));

/**
 * Opens a saved scenario, a lesson, students' results or items of Your work, wherever they were given. Returns whether the files were such.
 * Call it before anything guesses what they hold. Only the first is read, so that a large folder does not wait.
 */
export async function openOwnFiles(files: readonly File[]): Promise<boolean> {
  const format = files.length > 0 ? await readOwnFormat(files[0]) : undefined;
  if (format === undefined) return false;
  if (format !== 'murmuration-playground')
    return (await handlers.get(format === 'murmuration-work' ? 'work' : 'lessons')?.(files)) ?? false;
  if (files.length === 1) openInPlayground(files[0]);
  return files.length === 1;
}

/** Dropped files that no section has taken. Asking again would read them again. */
export const unclaimedFiles = new WeakSet<File>();

/** Offers the files to each section, in the order of registration. Returns whether one took them. */
export async function offerToSections(files: readonly File[]): Promise<boolean> {
  for (const [section, handler] of handlers) if (section !== 'work' && (await handler(files))) return true;
  return false;
}

/** True once a lesson has been edited in this visit, which brings Add to lesson into the header. */
export const isEditingLessonStore = createStore<boolean>(() => false);
