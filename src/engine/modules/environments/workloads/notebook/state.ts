import { MISSING_NOTE, RIGHT_NOTE, WRONG_NOTE } from '../../../../contract/flowPicture.ts';
import type { Host } from '../../../../contract/host.ts';

/** A lesson on one kind of task. It is frozen, and is the body of the item that carries it to other agents. */
export interface Note {
  readonly kind: number;
  readonly isWrong: boolean;
  /** The number of rewrites since the first note on this kind. */
  readonly rewrites: number;
  readonly writtenAt: number;
  /** A random number that orders notes of the same instant, so that all agents keep the same one. */
  readonly rank: number;
}

export type Notebook = (Note | null)[];

export interface NotebookState {
  /** By agent, and then by kind of task. */
  notebooks: Notebook[];
  /** By agent: the note that is being checked. */
  drafts: (Note | null)[];
  /** By agent: the number of tasks that it has finished. */
  finished: Int32Array;
  tasks: number;
  solved: number;
  /** The tasks on which the agent followed a note, and those on which that note was wrong. */
  guided: number;
  misled: number;
  /** The cost of all checks, in tasks. */
  checkCost: number;
}

export function gradeNote(note: Note | null): number {
  if (!note) return MISSING_NOTE;
  return note.isWrong ? WRONG_NOTE : RIGHT_NOTE;
}

/** The numbers of missing, right and wrong notes, indexed by `gradeNote`. */
export function countGrades(notes: Notebook): number[] {
  const counts = [0, 0, 0];
  for (const note of notes) counts[gradeNote(note)] += 1;
  return counts;
}

/** The pages of all running agents' notebooks, including the empty ones. */
export const listPages = ({ notebooks }: NotebookState, { alive }: Host): Notebook =>
  notebooks.filter((_, agent) => alive[agent]).flat();
