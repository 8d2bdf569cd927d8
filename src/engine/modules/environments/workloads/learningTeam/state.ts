import type { TeamResult } from '../../../../contract/flowPicture.ts';
import type { Host } from '../../../../contract/host.ts';
import { createNotes, gradeNote, KINDS, METHODS, noteOn, type Notes, type Outcome } from './notes.ts';
import { createTimesheet, type Timesheet } from './time.ts';

export const TIMERS = ['step', 'change'];
export const [STEP_TIMER, CHANGE_TIMER] = [0, 1];

/** A task that an agent has taken. */
export interface Job {
  /** The kind that it seemed to be in its queue, and the kind that it is. */
  label: number;
  kind: number;
  takenAt: number;
  /** The time of the work itself. */
  workSeconds: number;
  /** The note that the agent had when it began that work, and what will come of it. Null until then. */
  attempt: { note: number; outcome: Outcome } | null;
}

export interface TeamState {
  /** By kind of task. */
  rightMethods: Int8Array;
  /** The kind at which surges begin. */
  firstSurge: number;
  /** The waiting tasks, each as its label. Specialists have a queue for each kind, and other teams use the first. */
  queues: number[][];
  /** By agent: its task, the report that it has yet to send, and the number of messages that it has read. */
  jobs: (Job | null)[];
  drafts: (Outcome | null)[];
  messagesRead: Uint32Array;
  notes: Notes;
  time: Timesheet;
  finished: number;
  /** By agent. */
  solved: Uint32Array;
  /** By agent: its latest results, which only the picture reads. */
  results: TeamResult[][];
}

export const createState = ({ n, moduleRandom, messagesReceived }: Host): TeamState => ({
  rightMethods: Int8Array.from({ length: KINDS }, () => moduleRandom.below(METHODS)),
  firstSurge: moduleRandom.below(KINDS),
  queues: Array.from({ length: KINDS }, () => []),
  jobs: new Array<null>(n).fill(null),
  drafts: new Array<null>(n).fill(null),
  messagesRead: messagesReceived.slice(),
  notes: createNotes(n),
  time: createTimesheet(n),
  finished: 0,
  solved: new Uint32Array(n),
  results: Array.from({ length: n }, () => []),
});

/** The grade of an agent's note on each kind. */
export const gradeNotebook = ({ notes, rightMethods }: TeamState, agent: number): number[] =>
  Array.from(rightMethods, (right, kind) => gradeNote(noteOn(notes, agent, kind), right));

/** The percentage of the kinds on which an agent, or else the whole team, has a right note. */
export function percentRight({ notes, rightMethods }: TeamState, agent?: number): number {
  const { methods } = notes;
  const [from, to] = agent === undefined ? [0, methods.length] : [agent * KINDS, (agent + 1) * KINDS];
  let right = 0;
  for (let first = from; first < to; first += KINDS)
    for (let kind = 0; kind < KINDS; kind++) right += Number(methods[first + kind] === rightMethods[kind]);
  return (100 * right) / (to - from);
}
