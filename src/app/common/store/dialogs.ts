import { createStore } from 'zustand/vanilla';
import type { AttemptSet } from '../../../input/attempts/read.ts';

/** A page of the manual, or "legend", "shortcuts" or "glossary". */
export interface HelpLocation {
  page: string;
  anchor?: string;
}

/** An evaluation's attempts, with the name of the file or traces that they come from. */
export interface AttemptsRequest {
  name: string;
  /** Absent: the dialog asks for a file. */
  source?: readonly File[] | AttemptSet;
  /** The file may hold something other than attempts. */
  isKindUnclear?: boolean;
}

/** The dialog that is open over every section. */
export type ShellDialog =
  /** Until something is typed, Search lists the demos of the family `demosOf`. */
  | { name: 'search'; demosOf?: string }
  | { name: 'work' }
  | { name: 'help'; location: HelpLocation }
  /** `opening` counts the requests, so that a file that is dropped on the open dialog starts it afresh. */
  | { name: 'attempts'; request: AttemptsRequest; opening: number }
  | null;

export const dialogStore = createStore<{ dialog: ShellDialog }>(() => ({ dialog: null }));

export const openSearch = (): void => dialogStore.setState({ dialog: { name: 'search' } });

export const searchDemos = (demosOf: string): void =>
  dialogStore.setState({ dialog: { name: 'search', demosOf } });

export const openYourWork = (): void => dialogStore.setState({ dialog: { name: 'work' } });

export const openHelp = (location: HelpLocation = { page: 'introduction' }): void =>
  dialogStore.setState({ dialog: { name: 'help', location } });

let openings = 0;

export const openAttempts = (request: AttemptsRequest): void =>
  dialogStore.setState({ dialog: { name: 'attempts', request, opening: ++openings } });

export const openEvaluation = (files: readonly File[]): void =>
  openAttempts({ name: files.length > 1 ? `${files.length} files` : files[0].name, source: files });

export const askForEvaluation = (): void => openAttempts({ name: 'your own evaluation' });

export const closeDialog = (): void => dialogStore.setState({ dialog: null });
