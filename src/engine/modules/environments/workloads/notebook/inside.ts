/** An agent's latest task as pictures: its notebook, the notes that arrived meanwhile, and the note that it followed. */
import { MISSING_NOTE } from '../../../../contract/flowPicture.ts';
import { type InsideHooks, type Part, tile } from '../../../../contract/inside.ts';
import { findCarriedSlot } from '../../../../contract/items.ts';
import { counted } from '../../../../contract/wording.ts';
import { NOTE_STYLES } from './noteStyles.ts';
import { countGrades, gradeNote, type Note, type Notebook, type NotebookState } from './state.ts';

/** The kind of decision whose facts are a `FinishedTask`. Its inputs are the notes that the agent kept. */
export const TASK = 'task';

export interface FinishedTask {
  kind: number;
  followed: Note | null;
  isSolved: boolean;
  written: Note | null;
}

export const insideHooks: InsideHooks<NotebookState, unknown> = {
  inside({ notebooks }, _host, _values, agent, recall) {
    const has = drawNotebook(notebooks[agent]);
    const task = recall<FinishedTask>(agent, TASK);
    if (!task) return { has, sentence: 'It is working on its first task.' };
    const { at, facts, inputs } = task;
    const hears = inputs.map(({ from, serial, content }) => ({
      ...drawNote(content as Note, from),
      serial,
      effect: 'It is the newest on its kind of task, so the receiver keeps it.',
    }));
    const does = {
      label: facts.isSolved ? 'Solves' : 'Fails',
      note: `a task of kind ${facts.kind + 1}`,
      picture: tile(NOTE_STYLES[gradeNote(facts.followed)], String(facts.kind + 1)),
    };
    const hearsNote = hears.length > 0 ? counted(hears.length, 'note') : 'nothing new';
    return { at, has, hears, hearsNote, does, sentence: explainTask(facts) };
  },

  insideMessage(_state, { items }, _values, message) {
    const slot = findCarriedSlot(items, message);
    const note = items.bodies[slot] as Note | null | undefined;
    return note ? drawNote(note, items.origin[slot]) : undefined;
  },
};

function drawNotebook(notes: Notebook): Part {
  const known = notes.length - countGrades(notes)[MISSING_NOTE];
  const tiles = notes.map((note) => ({ style: NOTE_STYLES[gradeNote(note)] }));
  return { label: 'Knows', note: `${known} of ${notes.length}`, picture: { kind: 'tiles', tiles } };
}

function drawNote(note: Note, from: number): Part {
  const label = `A ${note.isWrong ? 'wrong' : 'right'} note on kind ${note.kind + 1}`;
  return { label, picture: tile(NOTE_STYLES[gradeNote(note)], String(note.kind + 1)), from };
}

function explainTask({ followed, isSolved, written }: FinishedTask): string {
  if (!followed) {
    if (!written) return 'It has no note on this kind of task, and fails unaided.';
    return `It has no note, but succeeds unaided, and writes a ${written.isWrong ? 'wrong' : 'right'} one.`;
  }
  const use = isSolved ? 'It follows a right note.' : 'It follows a wrong note, and cannot tell.';
  if (!written) return use;
  if (written.isWrong === followed.isWrong)
    return `${use} Its rewrite is ${isSolved ? 'right' : 'wrong'} too.`;
  return `${use} Its rewrite ${written.isWrong ? 'spoils' : 'mends'} the note.`;
}
