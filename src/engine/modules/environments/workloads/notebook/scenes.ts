import type { FlowNote } from '../../../../contract/flowPicture.ts';
import { edgeCount } from '../../../../contract/graph.ts';
import type { Host } from '../../../../contract/host.ts';
import { isLiar } from '../../../../contract/liars.ts';
import type { FlowScene, MatrixScene } from '../../../../contract/scene.ts';
import { NOTE_STYLES } from './noteStyles.ts';
import type { Values } from './params.ts';
import { gradeNote, listPages, type NotebookState } from './state.ts';

const MAX_DRAWN_AGENTS = 64;

function nameCause(state: NotebookState, host: Host, values: Values): FlowNote {
  const isShared = edgeCount(host.graph) > 0;
  if (!isShared) return { text: 'Each must learn every lesson itself' };
  if (values.checks) return { text: 'Only notes that pass a check are shared' };
  if (state.notebooks.some((_, agent) => host.alive[agent] && isLiar(host, agent)))
    return { text: 'A liar’s notes reach everyone', isBad: true };
  if (!values.rewrites) {
    const isFull = listPages(state, host).every(Boolean);
    return {
      text: isFull ? 'Together they have already filled the notebook' : 'One agent’s note teaches the rest',
    };
  }
  return nameEffectOfRewrites(values);
}

/** Most notes are usually right, so rewrites may spoil more of them than they mend even if mending is the likelier. */
function nameEffectOfRewrites({ wrongFirst, spoils, mends }: Values): FlowNote {
  const decay = (1 - wrongFirst) * spoils - wrongFirst * mends;
  if (decay < 0) return { text: 'One good rewrite mends the note for everyone' };
  if (decay > 0 && spoils >= mends)
    return { text: 'One bad rewrite spoils the note for everyone', isBad: true };
  return { text: 'A rewrite may spoil or mend the note for everyone' };
}

export function notebooksScene(state: NotebookState, host: Host, values: Values): FlowScene {
  return {
    kind: 'flow',
    layout: 'notebooks',
    label: 'Notebooks',
    main: true,
    isLabelled: true,
    note: nameCause(state, host, values),
    notebooks: state.notebooks.slice(0, MAX_DRAWN_AGENTS).map((notes) => notes.map(gradeNote)),
  };
}

/** A wrong note that all agents share is a whole column, and private ones are scattered. */
export function notesScene({ notebooks }: NotebookState, { n }: Host): MatrixScene {
  return {
    kind: 'matrix',
    label: 'Notes by kind of task',
    ...(n > MAX_DRAWN_AGENTS && { caption: `The first ${MAX_DRAWN_AGENTS} agents` }),
    isDense: true,
    hidesColumns: true,
    columnTitle: 'Kind of task',
    columns: notebooks[0].map((_, kind) => `Kind ${kind + 1}`),
    rows: notebooks.slice(0, MAX_DRAWN_AGENTS).map((notes, agent) => ({
      agent,
      cells: notes.map((note) => ({ style: NOTE_STYLES[gradeNote(note)] })),
    })),
  };
}
