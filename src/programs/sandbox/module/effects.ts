/**
 * Validates and applies the effects that every family of programs has. An effect is a recorded call, such as `me.send`.
 * `EFFECT` in `abi.ts` says what its operands `a` and `b` hold.
 */
import { adjacent } from '../../../engine/contract/graph.ts';
import type { Host } from '../../../engine/contract/host.ts';
import { LIMITS, maxMessagesInFlight } from '../../limits.ts';
import { EFFECT } from '../abi.ts';
import { type Effect, parseText, readError, toLine } from '../exchange.ts';
import { ProgramError } from '../programError.ts';
import type { CompiledProgram, ProgramState } from './state.ts';

/** Bounds the memory of the bodies in flight. */
const MAX_CHARACTERS_IN_FLIGHT = 200e6;
const STORM_ADVICE = 'Do the agents forward or answer the same message again and again?';

export function requireIndex(name: string, index: number, count: number): number {
  if (Number.isInteger(index) && index >= 0 && index < count) return index;
  throw new ProgramError(`${name}: ${index}; expected a whole number from 0 to ${count - 1}.`);
}

export function requireFinite(name: string, value: number): number {
  if (Number.isFinite(value)) return value;
  throw new ProgramError(`${name}: ${value}; expected a number.`);
}

export function requireBody(text: string): string {
  if (text.length <= LIMITS.bodyCharacters) return text;
  throw new ProgramError(`body: ${text.length} characters; expected at most ${LIMITS.bodyCharacters}.`);
}

/** FNV-1a. It is sent as the message's value, so that event digests cover the body. */
function hashMessageBody(text: string): number {
  let hash = 0x811c9dc5;
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
  return hash >>> 0;
}

function send(
  { names }: CompiledProgram,
  state: ProgramState,
  host: Host,
  agent: number,
  effect: Effect,
): void {
  const type = requireIndex('type', effect.b, names.onMessage.length);
  const body = requireBody(effect.text);
  if (effect.kind === EFFECT.broadcast) {
    const skipped = effect.a | 0;
    host.sendAround(agent, skipped, type, hashMessageBody(body), body, body.length);
  } else {
    const to = requireIndex('to', effect.a, host.n);
    if (to !== agent && !adjacent(host.graph, agent, to))
      throw new ProgramError(`Agent ${to} is not a neighbour of agent ${agent}.`);
    host.send(agent, to, type, hashMessageBody(body), body, body.length);
  }
  state.longestBody = Math.max(state.longestBody, body.length);
  const limit = Math.min(maxMessagesInFlight(host.n), MAX_CHARACTERS_IN_FLIGHT / state.longestBody);
  if (host.messagesInFlight > limit)
    throw new ProgramError(`More than ${Math.floor(limit)} messages are in flight. ${STORM_ADVICE}`);
}

function appendLog({ log }: ProgramState, time: number, agent: number, text: string): void {
  // Trimming in batches keeps logging cheap.
  if (log.length === 2 * LIMITS.logLines) log.splice(0, LIMITS.logLines);
  log.push(Object.freeze({ time, agent, text }));
}

/** Returns false for an effect that belongs to one family only. */
export function applyCommonEffect(
  program: CompiledProgram,
  state: ProgramState,
  host: Host,
  agent: number,
  effect: Effect,
): boolean {
  const { names } = program;
  const { a, b } = effect;
  switch (effect.kind) {
    case EFFECT.send:
    case EFFECT.broadcast:
      send(program, state, host, agent, effect);
      return true;
    case EFFECT.after: {
      const timer = requireIndex('timer', a, names.onTimer.length);
      const seconds = requireFinite('seconds', b);
      host.after(agent, timer, Math.max(0, seconds));
      state.timerSeconds[timer] = Math.max(state.timerSeconds[timer], seconds);
      return true;
    }
    case EFFECT.cancel:
      host.cancel(agent, requireIndex('timer', a, names.onTimer.length));
      return true;
    case EFFECT.colour:
      state.colours[agent] = requireIndex('colour', a, names.colours.length);
      return true;
    case EFFECT.count: {
      const metric = requireIndex('metric', a, names.metrics.length);
      const amount = requireFinite('amount', b);
      state.counts[metric] += amount;
      if (amount !== 0) state.countedAt[metric] = host.now;
      return true;
    }
    case EFFECT.log:
      appendLog(state, host.now, agent, toLine(parseText(effect.text)));
      return true;
    case EFFECT.error:
      throw readError(effect);
    default:
      return false;
  }
}
