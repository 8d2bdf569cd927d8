/**
 * The few words that say what went wrong. A `Draft` holds the script, the list of timed marks, while it is being
 * built (see script.ts). `when` converts a simulated time to seconds of the animation.
 */
import type { CauseKind } from '../../../../engine/contract/causes.ts';
import { PROPAGATED } from '../../../../engine/contract/results.ts';
import type { ReplayAttempt, TaskReplay } from '../../../../engine/contract/replay.ts';
import { RIGHT } from '../../../../engine/contract/work.ts';
import type { Point } from '../../drawing/draw/surface.ts';
import { type Draft, type Note, showsOneItem, skillLetter, stepText, type Tray } from './script.ts';
import { type Ends, planningEnd } from './trays.ts';

/** What an agent did, where that was more than a plain error. */
const ORIGINS: Partial<Record<CauseKind, string>> = {
  lie: 'lied',
  stateLost: 'lost at the handoff',
  misreadInput: 'misread its input',
  missingFact: 'was not told a fact',
};

/** Why a step was not finished in time. */
const LIMITS: Partial<Record<CauseKind, string>> = {
  deadline: 'out of time',
  budget: 'out of tokens',
  crash: 'left undone by a crash',
  late: 'right, but late',
};

/** How a wrong result without a right rival got into the answer, by the first of these that its chain of causes has. */
const FATES: readonly [CauseKind, string][] = [
  ['reviewMissed', 'check missed it'],
  ['testsMissed', 'tests missed it'],
  ['reviewRejected', 'caught, not repaired'],
  ['testsRejected', 'caught, not repaired'],
];

const UNCHECKED = 'no check ran';

/** The start of a note about a step, with its space. A task of one step needs none. */
export const namePart = ({ replay }: Draft, step: number): string =>
  replay.steps.length === 1 ? '' : `part ${stepText(replay, step)} `;

/** Why a result lost to the submitted one: a check failed it and passed the winner, or fewer agents ended with it. */
export function explainLoss(
  { attempts, steps }: TaskReplay,
  step: number,
  loser: number,
): 'rejected' | 'outvoted' | 'not chosen' {
  const ofStep = attempts.filter((attempt) => attempt.step === step);
  const latest = [...new Map(ofStep.map((attempt) => [attempt.agent, attempt])).values()];
  const [losers, winners] = [loser, steps[step].result].map((wanted) =>
    latest.filter(({ result }) => result === wanted),
  );
  const hasFailed = ({ hasPassedTests }: ReplayAttempt): boolean => hasPassedTests === false;
  if (losers.length > 0 && losers.every(hasFailed) && !winners.every(hasFailed)) return 'rejected';
  return winners.length > losers.length ? 'outvoted' : 'not chosen';
}

/** How a wrong result got into the answer, by why the right one lost. */
const WINS = {
  rejected: 'right one rejected',
  outvoted: 'outvotes the right one',
  'not chosen': 'chosen over the right one',
};

function describeFate({ replay }: Draft, step: number): string {
  const hasCause = (kind: CauseKind): boolean =>
    replay.causes.some((cause) => cause.kind === kind && cause.step === step);
  if (hasCause('spoiled')) return 'spoils the right one';
  if (hasCause('outvoted')) return WINS[explainLoss(replay, step, RIGHT)];
  const fate = FATES.find(([kind]) => hasCause(kind));
  if (fate) return fate[1];
  if (replay.reviews.some((review) => review.step === step)) return 'redo not checked';
  const hasRivals = replay.attempts.filter((attempt) => attempt.step === step).length > 1;
  return hasRivals ? 'nobody had it right' : UNCHECKED;
}

export function addCrashNote({ replay, when, notes }: Draft, placeOf: (agent: number) => Point): void {
  const crash = replay.crashes.findLast(({ at }) => at > replay.startedAt) ?? replay.crashes.at(0);
  if (crash) notes.push({ text: 'crashed', tone: 'ink', from: when(crash.at), at: placeOf(crash.agent) });
}

/** Notes on a failed task's first cause, on a part that only another row overlooks, and on a crash. `arrivals` has when each step reaches the answer. */
export function addFailureNotes(
  draft: Draft,
  ends: Ends,
  arrivals: ReadonlyMap<number, number>,
  placeOf: (agent: number) => Point,
): void {
  draft.notes.push(
    ...explainRootCause(draft, ends, arrivals, placeOf).map((note): Note => ({ ...note, tone: 'wrong' })),
  );
  const { replay, compared, notes } = draft;
  const step = compared.find(
    ({ serial, causes }) => serial === replay.serial && causes.at(0)?.kind === 'overlooked',
  )?.causes[0].step;
  if (step !== undefined && replay.causes.length === 0 && replay.steps.at(step)?.result === RIGHT) {
    const text = `${replay.agents > 1 ? 'the team' : 'it'} noticed part ${stepText(replay, step)}`;
    notes.push({ text, tone: 'right', from: arrivals.get(step) ?? 0, at: ends.answer.cells[step] });
  }
  addCrashNote(draft, placeOf);
}

function explainRootCause(
  draft: Draft,
  { task, answer }: Ends,
  arrivals: ReadonlyMap<number, number>,
  placeOf: (agent: number) => Point,
): Omit<Note, 'tone'>[] {
  const { replay, when } = draft;
  const root = replay.causes.at(0);
  if (!root) return [];
  const { kind, step, agent } = root;
  const answerCell = answer.cells[step];
  if (kind === 'overlooked') {
    const text = `nobody noticed part ${stepText(replay, step)}`;
    return [{ text, from: planningEnd(draft), at: task.cells[step], orAt: answerCell }];
  }
  const limit = LIMITS[kind];
  if (limit) return [{ text: limit, from: when(replay.endedAt), at: answerCell }];

  if (showsOneItem(replay))
    return [{ text: 'lost in this rewrite', from: when(root.to), at: placeOf(agent) }];

  // A wrong result gets up to two notes: its origin at the agent, and its fate at the answer.
  const notes = [];
  const part = namePart(draft, step);
  const origin = ORIGINS[kind];
  if (origin)
    notes.push({
      text: part ? `${part.trimEnd()}: ${origin}` : origin,
      shortText: origin,
      from: when(root.to),
      at: placeOf(agent),
    });
  const fate = describeFate(draft, step);
  // An origin, or a difference in skills, explains the error better than the lack of a check does.
  const hasBetterReason = fate === UNCHECKED && (origin || replay.specialties);
  if (!hasBetterReason)
    notes.push({
      text: `${part}wrong: ${fate}`,
      shortText: fate,
      from: arrivals.get(step) ?? when(replay.endedAt),
      at: answerCell,
    });
  return notes;
}

/** Names the parts that are wrong only because they use a wrong one. */
export function addSpreadNote({ replay, notes }: Draft, answer: Tray, from: number): void {
  const spoiled = [...replay.steps.keys()].filter((step) => replay.steps[step].code === PROPAGATED);
  const last = spoiled.at(-1);
  if (last === undefined) return;
  const subject =
    spoiled.length > 1 ? `${spoiled.length} later parts build` : `part ${stepText(replay, last)} builds`;
  notes.push({
    text: `${subject} on an error`,
    tone: 'wrong',
    from,
    at: answer.cells[last],
  });
}

/** Notes one step that went to a specialist in something else, by preference one that failed. */
export function addMismatchNote(
  { replay, when, notes }: Draft,
  answer: Tray,
  placeOf: (agent: number) => Point,
): void {
  const { attempts, specialties, steps } = replay;
  const mismatches = attempts.filter(({ agent, step }) => {
    const specialty = specialties?.[agent] ?? -1;
    return specialty >= 0 && specialty !== steps[step].skill;
  });
  const shown = mismatches.find(({ result }) => result !== RIGHT) ?? mismatches.at(0);
  if (!shown || !specialties) return;
  const text = `expert in ${skillLetter(specialties[shown.agent])} gets part ${skillLetter(steps[shown.step].skill)}`;
  notes.push({
    text,
    tone: 'ink',
    from: when(shown.from),
    at: placeOf(shown.agent),
    orAt: answer.cells[shown.step],
  });
}
