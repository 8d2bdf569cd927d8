/**
 * The few words that say what went wrong. A `Draft` holds the script, the list of timed marks, while it is being
 * built (see script.ts). `when` converts a simulated time to seconds of the animation.
 */
import type { CauseKind } from '../../../../engine/contract/causes.ts';
import { PROPAGATED } from '../../../../engine/contract/results.ts';
import { RIGHT } from '../../../../engine/contract/work.ts';
import type { Point } from '../../drawing/draw/surface.ts';
import { type Draft, skillLetter, stepText, type Tray } from './script.ts';
import { type Ends, planningEnd } from './trays.ts';

/** What an agent did, where that was more than a plain error. */
const ORIGINS: Partial<Record<CauseKind, string>> = {
  lie: 'lied',
  stateLost: 'input lost at the handoff',
  misreadInput: 'misread its input',
  missingFact: 'was not told a fact',
};

const LIMITS: Partial<Record<CauseKind, string>> = {
  deadline: 'out of time',
  budget: 'out of tokens',
  crash: 'left undone by a crash',
  late: 'right, but late',
};

/** How a wrong result got into the answer, by the first of these that its chain of causes has. */
const FATES: readonly [CauseKind, string][] = [
  ['spoiled', 'spoils the right one'],
  ['outvoted', 'outvotes the right one'],
  ['reviewMissed', 'check missed it'],
  ['testsMissed', 'tests missed it'],
  ['reviewRejected', 'caught, not repaired'],
  ['testsRejected', 'caught, not repaired'],
];

const UNCHECKED = 'nobody checks';

/** The start of a note about a step, with its space. A task of one step needs none. */
export const namePart = ({ replay }: Draft, step: number): string =>
  replay.steps.length === 1 ? '' : `part ${stepText(replay, step)} `;

function describeFate({ replay }: Draft, step: number): string {
  const fate = FATES.find(([kind]) =>
    replay.causes.some((cause) => cause.kind === kind && cause.step === step),
  );
  if (fate) return fate[1];
  if (replay.reviews.some((review) => review.step === step)) return 'redo not checked';
  const hasRivals = replay.attempts.filter((attempt) => attempt.step === step).length > 1;
  return hasRivals ? 'nobody had it right' : UNCHECKED;
}

export function addCrashNote({ replay, when, notes }: Draft, placeOf: (agent: number) => Point): void {
  const crash = replay.crashes.findLast(({ at }) => at > replay.startedAt) ?? replay.crashes.at(0);
  if (crash) notes.push({ text: 'crashed', tone: 'ink', from: when(crash.at), at: placeOf(crash.agent) });
}

/** Notes on a failed task's first cause, then on a crash. `arrivals` has when each step reaches the answer. */
export function addFailureNotes(
  draft: Draft,
  { task, answer }: Pick<Ends, 'task' | 'answer'>,
  arrivals: ReadonlyMap<number, number>,
  placeOf: (agent: number) => Point,
): void {
  const { replay, when, notes } = draft;
  const root = replay.causes.at(0);
  const add = (text: string, from: number, at: Point, orAt?: Point): void =>
    void notes.push({ text, tone: 'wrong', from, at, orAt });
  if (root) {
    const { kind, step, agent } = root;
    const [origin, limit] = [ORIGINS[kind], LIMITS[kind]];
    if (kind === 'overlooked')
      add(
        `nobody noticed part ${stepText(replay, step)}`,
        planningEnd(draft),
        task.cells[step],
        answer.cells[step],
      );
    else if (limit) add(limit, when(replay.endedAt), answer.cells[step]);
    else {
      if (origin) add(`${namePart(draft, step).replace(/ $/, ': ')}${origin}`, when(root.to), placeOf(agent));
      const from = arrivals.get(step) ?? when(replay.endedAt);
      const fate = describeFate(draft, step);
      // Where skills differ, the missing check is not why a part is wrong.
      if (fate !== UNCHECKED || !(origin || replay.specialties))
        add(`${namePart(draft, step)}wrong: ${fate}`, from, answer.cells[step]);
    }
  }
  addCrashNote(draft, placeOf);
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
export function addMismatchNote({ replay, when, notes }: Draft, placeOf: (agent: number) => Point): void {
  const { attempts, specialties, steps } = replay;
  const mismatches = attempts.filter(({ agent, step }) => {
    const specialty = specialties?.[agent] ?? -1;
    return specialty >= 0 && specialty !== steps[step].skill;
  });
  const shown = mismatches.find(({ result }) => result !== RIGHT) ?? mismatches.at(0);
  if (!shown || !specialties) return;
  const text = `expert in ${skillLetter(specialties[shown.agent])} gets part ${skillLetter(steps[shown.step].skill)}`;
  notes.push({ text, tone: 'ink', from: when(shown.from), at: placeOf(shown.agent) });
}
