/** The rules in words, and an agent's latest task as pictures for its card. */
import { RIGHT_NOTE, WRONG_NOTE } from '../../../../contract/flowPicture.ts';
import { type InsideHooks, type Part, tile } from '../../../../contract/inside.ts';
import { findCarriedSlot } from '../../../../contract/items.ts';
import { counted } from '../../../../contract/wording.ts';
import { NOTE_STYLES } from '../notebook/noteStyles.ts';
import { KINDS, NO_METHOD, type Outcome } from './notes.ts';
import type { Values } from './params.ts';
import { findLead } from './roles.ts';
import { gradeNotebook, type TeamState } from './state.ts';
import type { Use } from './time.ts';

export const RULES = {
  brief: {
    when: 'You lead, and a worker is idle',
    action: 'Brief it on the next task.',
    onlyIf: { key: 'roles', is: ['orchestrator'] },
  },
  guess: { when: 'You have no note on your task’s kind', action: 'Guess one of the six methods.' },
  follow: { when: 'You have a note on it', action: 'Use the method in the note.' },
  report: { when: 'You have learned from a task', action: 'Report its method, and whether it succeeded.' },
  learn: { when: 'A report arrives', action: 'Learn from it as from a task of your own.' },
};

/** The kind of decision whose facts are a `FinishedTask`. Its inputs are the reports that changed a note. */
export const TASK = 'task';

export interface FinishedTask {
  note: number;
  outcome: Outcome;
  /** How its work was booked. */
  use: Use;
}

const CONDITIONS: Partial<Record<Use, string>> = {
  reading: 'Its next task waits while it reads its messages.',
  waiting: 'It is waiting for a task.',
};

export const insideHooks: InsideHooks<TeamState, Values> = {
  inside(state, host, values, agent, recall) {
    if (agent === findLead(state, host, values))
      return { sentence: 'It briefs one worker at a time, and solves no task itself.' };
    const has = drawNotebook(gradeNotebook(state, agent));
    const condition = CONDITIONS[state.time.doing[agent]];
    const task = recall<FinishedTask>(agent, TASK);
    if (!task) return { has, condition, sentence: 'It has not finished a task yet.' };
    const { at, facts, inputs } = task;
    const hears = inputs.map(({ from, serial, content }) => ({
      ...drawReport(content as Outcome, from),
      serial,
      effect: 'It changes the receiver’s note on that kind of task.',
    }));
    const { kind, isSuccess } = facts.outcome;
    const does = {
      label: isSuccess ? 'Solves' : 'Fails',
      note: `a task of kind ${kind + 1}`,
      picture: tile(NOTE_STYLES[isSuccess ? RIGHT_NOTE : WRONG_NOTE], String(kind + 1)),
    };
    const hearsNote = hears.length > 0 ? counted(hears.length, 'report') : 'nothing new';
    return { at, has, hears, hearsNote, does, condition, sentence: explainTask(facts) };
  },

  insideMessage(_state, { items }, _values, message) {
    const slot = findCarriedSlot(items, message);
    const report = items.bodies[slot] as Outcome | null | undefined;
    return report ? drawReport(report, items.origin[slot]) : undefined;
  },
};

function drawNotebook(grades: number[]): Part {
  const right = grades.filter((grade) => grade === RIGHT_NOTE).length;
  const tiles = grades.map((grade) => ({ style: NOTE_STYLES[grade] }));
  return { label: 'Knows', note: `${right} of ${KINDS}`, picture: { kind: 'tiles', tiles } };
}

function drawReport({ kind, method, isSuccess, isWrong }: Outcome, from: number): Part {
  const claim = `method ${method + 1} ${isSuccess ? 'solved' : 'failed'} kind ${kind + 1}`;
  const picture = tile(NOTE_STYLES[isWrong ? WRONG_NOTE : RIGHT_NOTE], String(kind + 1));
  return { label: `A ${isWrong ? 'lie' : 'report'} that ${claim}`, picture, from };
}

function explainTask({ note, outcome, use }: FinishedTask): string {
  const choice = note === NO_METHOD ? 'It has no note, and guesses' : 'It follows its note, and uses';
  const failure = use === 'slips' ? 'That is the right one, but it slips.' : 'That is a wrong one.';
  return `${choice} method ${outcome.method + 1}. ${outcome.isSuccess ? 'That works.' : failure}`;
}
