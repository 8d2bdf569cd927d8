/** Sends an event to a user's program in the sandbox (the guest), and reads back its effects. `abi.ts` has the format. */
import { LIMITS } from '../limits.ts';
import { EFFECT, EFFECT_SIZE, HEADER } from './abi.ts';
import type { ImageOwner, Machine } from './machine.ts';
import { lineInStack, ProgramError } from './programError.ts';

export interface GuestEvent {
  /** One of `EVENT`. */
  event: number;
  agent: number;
  /** The message type, timer, hook or observation. */
  index?: number;
  from?: number;
  text?: string;
}

/** One call that the program made, such as `me.send`. `EFFECT` lists the kinds and their operands. All are untrusted. */
export interface Effect {
  kind: number;
  a: number;
  b: number;
  text: string;
}

const NO_EFFECTS: readonly Effect[] = [];
const DAMAGED = 'The program has damaged the runtime, probably by changing a built-in object.';

/** Copies the effects out of the shared buffer, because applying them can call another program. */
function readEffects({ numbers }: Machine, texts: string): readonly Effect[] {
  const count = numbers[HEADER.effects];
  if (count === 0) return NO_EFFECTS;
  // An error may follow the last allowed effect. The negation also rejects NaN.
  if (!(count <= LIMITS.effectsPerHandler + 1)) throw new ProgramError(DAMAGED);
  const lines = texts.split('\n', count);
  const effects: Effect[] = [];
  for (let at = HEADER.size, line = 0; effects.length < count; at += EFFECT_SIZE) {
    const kind = numbers[at];
    const hasText = kind >= EFFECT.send;
    const text = hasText ? (lines[line++] ?? '') : '';
    effects.push({ kind, a: numbers[at + 1], b: numbers[at + 2], text });
  }
  return effects;
}

function writeHeader({ numbers }: Machine, event: GuestEvent, time: number, seed: number): void {
  numbers[HEADER.event] = event.event;
  numbers[HEADER.agent] = event.agent;
  numbers[HEADER.time] = time;
  numbers[HEADER.seed] = seed;
  numbers[HEADER.index] = event.index ?? 0;
  numbers[HEADER.from] = event.from ?? -1;
}

export function sendEvent(
  machine: Machine,
  owner: ImageOwner,
  event: GuestEvent,
  time: number,
  seed: number,
): readonly Effect[] {
  writeHeader(machine, event, time, seed);
  return readEffects(machine, machine.call(owner, event.text));
}

/** Loads a program into a fresh image, and returns the effect that holds its declaration or its error. */
export function loadProgram(machine: Machine, owner: ImageOwner, code: string): Effect {
  // Loading is no event, so this only resets what the previous call left in the header.
  writeHeader(machine, { event: 0, agent: 0 }, 0, 0);
  const effect = readEffects(machine, machine.load(owner, code)).at(-1);
  if (!effect) throw new ProgramError(DAMAGED);
  return effect;
}

export function parseText(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    throw new ProgramError(DAMAGED);
  }
}

export function parsePair(text: string): readonly unknown[] {
  const pair = parseText(text);
  if (!Array.isArray(pair)) throw new ProgramError(DAMAGED);
  return pair;
}

/** Text from the guest, cut to the length of a log line. */
export const toLine = (value: unknown): string =>
  typeof value === 'string' ? value.slice(0, LIMITS.logCharacters) : '';

/** The exception that an `error` effect reports. */
export function readError({ text }: Effect): ProgramError {
  const [problem, stack] = parsePair(text);
  const message = toLine(problem).replace(
    /^InternalError: stack overflow$/,
    'The calls are nested too deeply. Is there an endless recursion?',
  );
  return new ProgramError(message, typeof stack === 'string' ? lineInStack(stack) : undefined);
}
