/** The world in which the team works: which tasks arrive, and which methods solve them. */
import type { Chance } from '../../../../contract/chance.ts';
import { type Host, NO_AGENT } from '../../../../contract/host.ts';
import { KINDS, METHODS } from './notes.ts';
import type { Values } from './params.ts';
import { CHANGE_TIMER, type TeamState } from './state.ts';

const SURGE_SECONDS = 15;
/** Surges and changes step through the kinds by this number. It is prime to `KINDS`, so that each has its turn. */
const KIND_STRIDE = 7;

/** A random integer below `count` that is not `except`. */
export const drawOther = (chance: Chance, count: number, except: number): number =>
  (except + 1 + chance.below(count - 1)) % count;

/** The kind that a new task seems to be. */
export function drawLabel({ firstSurge }: TeamState, { moduleRandom, now }: Host, values: Values): number {
  if (!values.surges || !moduleRandom.flip(values.surge)) return moduleRandom.below(KINDS);
  return (firstSurge + KIND_STRIDE * Math.floor(now / SURGE_SECONDS)) % KINDS;
}

export function scheduleChange(host: Host, { changes, changeSeconds }: Values, kind: number): void {
  if (changes) host.after(NO_AGENT, CHANGE_TIMER, changeSeconds / KINDS, kind);
}

export function changeMethod({ rightMethods }: TeamState, host: Host, values: Values, kind: number): void {
  rightMethods[kind] = drawOther(host.moduleRandom, METHODS, rightMethods[kind]);
  scheduleChange(host, values, (kind + KIND_STRIDE) % KINDS);
}
