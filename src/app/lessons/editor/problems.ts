/** Rewords the errors of a lesson's file, which name fields by their paths, for someone who sees the editor's form. */
import { MAX_OPTIONS, MAX_TITLE_LENGTH } from '../../../teaching/lessons/lesson.ts';

export interface Problem {
  text: string;
  /** The index of the step. Absent for the lesson's own fields. */
  step?: number;
  /** The start of the label of the field to correct, and the index of its goal, if it is in one. */
  field?: { label: string; goal?: number };
}

const EMPTY = 'Fill it in.';
const ADDRESS = 'Start it with https://, or name a page of the app such as #examples.';
const ABOVE_ZERO = 'Enter a number above 0.';
const NOT_NEGATIVE = 'Enter 0 or more.';

/** By path, in which N stands for a position in a list. In a label, N is that position counted from 1. */
const fields: Record<string, [label: string, advice: string] | undefined> = {
  title: ['Step title', EMPTY],
  minutes: ['Length', ABOVE_ZERO],
  explain: ['Ask for a written reason', `Write 1 to ${MAX_TITLE_LENGTH} characters.`],
  'links.N.label': ['Link N', EMPTY],
  'links.N.url': ['Link N: address', ADDRESS],
  'prediction.prompt': ['Question', EMPTY],
  'prediction.options.N': ['Option N', 'Fill it in, or remove it.'],
  'prediction.verdictAt': ['Verdict at', ABOVE_ZERO],
  'challenge.seconds': ['Checked at', ABOVE_ZERO],
  'challenge.goals': ['Add a goal', 'A challenge needs at least one goal.'],
  'challenge.goals.N': ['At least', 'Give the goal a bound: At least, At most or both.'],
  'challenge.goals.N.label': ['Label', EMPTY],
  'challenge.goals.N.atMost': ['At most', 'It must not be below At least.'],
  'challenge.goals.N.since': ['Increase since', 'Enter a time from 0 to before the check.'],
  'action.label': ['Action label', EMPTY],
  'action.after': ['The effect shows after', NOT_NEGATIVE],
  'action.holdsFrom': ['It is already true from', 'Enter a value between the step’s own and the action’s.'],
  'action.guesses': ['Guesses', `Write 2 to ${MAX_OPTIONS} guesses.`],
  'action.guesses.N': ['Guesses', `Each line needs 1 to ${MAX_TITLE_LENGTH} characters.`],
  'action.rightGuess': ['Right guess', 'Choose one of the guesses.'],
  'real.text': ['Finding', EMPTY],
  'real.source.label': ['Source', EMPTY],
  'real.source.url': ['Source: address', ADDRESS],
};

/** An error that no field of the form can cause keeps its words, and leads to its step. */
export function describeProblem(message: string): Problem {
  const [, number, path = ''] =
    /^(?:Step (\d+): )?([\w.]+):/.exec(message) ?? /^Step (\d+)/.exec(message) ?? [];
  const step = number ? Number(number) - 1 : undefined;
  const known = path === 'title' && !number ? ['Lesson title', EMPTY] : fields[path.replace(/\d+/, 'N')];
  if (!known) return { text: message, step };
  const position = Number(/\d+/.exec(path)?.[0] ?? 0);
  const label = known[0].replace(/\bN\b/, String(position + 1));
  const isInGoal = path.startsWith('challenge.goals.');
  const place = [number && `Step ${number}`, isInGoal && `goal ${position + 1}`, `“${label}”`].filter(
    Boolean,
  );
  return {
    text: `${place.join(', ')}: ${known[1]}`,
    step,
    field: { label, goal: isInGoal ? position : undefined },
  };
}

export function focusField(form: Element, { label, goal }: NonNullable<Problem['field']>): void {
  const group = goal === undefined ? form : form.querySelectorAll('.lesson-editor-goal')[goal];
  const controls = [...group.querySelectorAll<HTMLInputElement>('input, select, textarea')];
  controls
    .find(({ ariaLabel, labels }) => (ariaLabel ?? labels?.[0]?.textContent)?.startsWith(label))
    ?.focus();
}
