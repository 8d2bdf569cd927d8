/** The agents' notebooks, and the three rules by which outcomes change them. */
import { MISSING_NOTE, RIGHT_NOTE, WRONG_NOTE } from '../../../../contract/flowPicture.ts';
import type { Values } from './params.ts';

export const KINDS = 24;
export const METHODS = 6;
export const NO_METHOD = -1;

/** A method's score starts as if it had been tried once, with this many successes. */
const PRIOR_SUCCESSES = 0.3;
/** A method needs a higher score to be the note. */
const MIN_SCORE = 0.4;

/** What came of one task. It is frozen, and is the body of the item that reports it to other agents. */
export interface Outcome {
  readonly kind: number;
  readonly method: number;
  readonly isSuccess: boolean;
  /** A liar has made it up. */
  readonly isWrong: boolean;
}

export interface Notes {
  /** By page, which is agent × KINDS + kind: the method that the agent follows, or `NO_METHOD`. */
  methods: Int8Array;
  /** For Keep score: fading counts, at page × METHODS + method. */
  successes: Float32Array;
  tries: Float32Array;
}

export const createNotes = (n: number): Notes => ({
  methods: new Int8Array(n * KINDS).fill(NO_METHOD),
  successes: new Float32Array(n * KINDS * METHODS),
  tries: new Float32Array(n * KINDS * METHODS),
});

export const noteOn = ({ methods }: Notes, agent: number, kind: number): number =>
  methods[agent * KINDS + kind];

export function gradeNote(note: number, rightMethod: number): number {
  if (note === NO_METHOD) return MISSING_NOTE;
  return note === rightMethod ? RIGHT_NOTE : WRONG_NOTE;
}

export function eraseNotes({ methods, successes, tries }: Notes, agent: number): void {
  const [first, end] = [agent * KINDS, (agent + 1) * KINDS];
  methods.fill(NO_METHOD, first, end);
  successes.fill(0, first * METHODS, end * METHODS);
  tries.fill(0, first * METHODS, end * METHODS);
}

/** Applies an outcome, the agent's own or a reported one. Returns whether its note has changed. */
export function learn(
  notes: Notes,
  { rule, fading }: Pick<Values, 'rule' | 'fading'>,
  agent: number,
  outcome: Outcome,
): boolean {
  const { methods } = notes;
  const { kind, method, isSuccess } = outcome;
  const page = agent * KINDS + kind;
  const before = methods[page];
  if (rule === 'score') methods[page] = keepScore(notes, page, outcome, 1 - fading);
  else if (isSuccess && before === NO_METHOD) methods[page] = method;
  else if (rule === 'switch' && !isSuccess && before === method) methods[page] = NO_METHOD;
  return methods[page] !== before;
}

/** Counts an outcome, and returns the method with the best score if that is good enough. `retention` of the earlier counts survives. */
function keepScore({ successes, tries }: Notes, page: number, outcome: Outcome, retention: number): number {
  let best = NO_METHOD;
  let bestScore = MIN_SCORE;
  const gain = outcome.isSuccess ? 1 : 0;
  for (let method = 0; method < METHODS; method++) {
    const cell = page * METHODS + method;
    const tried = +(method === outcome.method);
    const won = Math.fround(retention * successes[cell] + tried * gain);
    const played = Math.fround(retention * tries[cell] + tried);
    successes[cell] = won;
    tries[cell] = played;
    const score = (won + PRIOR_SUCCESSES) / (played + 1);
    if (score > bestScore) {
      best = method;
      bestScore = score;
    }
  }
  return best;
}
