import type { Host } from '../../../../contract/host.ts';
import { lowestBit } from '../../../../math/bits.ts';
import { createSeenSet, type SeenSet } from '../../shared/seenSet.ts';
import { RULES } from './explanation.ts';
import type { Values } from './params.ts';

/** A message is assumed to have arrived or been lost after this many mean latencies. */
const MAX_FLIGHT_LATENCIES = 8;

/**
 * For each rumour, an agent is susceptible (has not seen it), infective (is spreading it; the paper calls the
 * rumour hot) or removed (has seen it, but stopped). A rumour is identified by its slot in `host.items`. Each
 * bit set has one bit per agent and slot, in the layout of `seen.bits`.
 */
export interface RumourState {
  seen: SeenSet;
  /** Bit set of the rumours received in the current round. Unused with asynchronous timing. */
  newThisRound: Int32Array;
  /** Bit set of the rumours that each agent is spreading. */
  hot: Int32Array;
  /** The counter of the stopping rule, at `counterIndex`. */
  unnecessaryContacts: Uint16Array;
  /** Bit sets of the rumours for which a pull reply in the current round was needed, or was not. */
  pullNeeded: Int32Array;
  pullUnneeded: Int32Array;
  /** Connections that each agent has accepted in the current round. */
  connections: Int32Array;
  /** The number of infective agents, by slot. */
  infective: Int32Array;
  /** When the last infective agent was removed, in seconds, by slot. */
  quiescentAt: Float64Array;
  /** When the rumour was last sent, in seconds, by slot. */
  lastSentAt: Float64Array;
  /** Messages that carried a rumour. */
  rumoursSent: number;
  rejectedConnections: number;
  failedContacts: number;
}

export function createRumourState(host: Host): RumourState {
  const seen = createSeenSet(host);
  const createBitSet = () => new Int32Array(seen.bits.length);
  const { capacity } = host.items;
  return {
    seen,
    newThisRound: createBitSet(),
    hot: createBitSet(),
    unnecessaryContacts: new Uint16Array(host.n * capacity),
    pullNeeded: createBitSet(),
    pullUnneeded: createBitSet(),
    connections: new Int32Array(host.n),
    infective: new Int32Array(capacity),
    quiescentAt: new Float64Array(capacity),
    lastSentAt: new Float64Array(capacity),
    rumoursSent: 0,
    rejectedConnections: 0,
    failedContacts: 0,
  };
}

export const counterIndex = ({ items }: Host, agent: number, slot: number): number =>
  agent * items.capacity + slot;

/** The word of a bit set that holds an agent's bit for a rumour. `slotMask` selects the bit. */
export const wordIndex = ({ seen }: RumourState, agent: number, slot: number): number =>
  agent * seen.words + (slot >> 5);

export const slotMask = (slot: number): number => 1 << (slot & 31);

export const isHot = (state: RumourState, agent: number, slot: number): boolean =>
  (state.hot[wordIndex(state, agent, slot)] & slotMask(slot)) !== 0;

export const isNewThisRound = (state: RumourState, agent: number, slot: number): boolean =>
  (state.newThisRound[wordIndex(state, agent, slot)] & slotMask(slot)) !== 0;

export function hasHotRumour({ seen, hot }: RumourState, agent: number): boolean {
  for (let i = agent * seen.words; i < (agent + 1) * seen.words; i++) if (hot[i] !== 0) return true;
  return false;
}

/** Visits the set bits of the agent's words, lowest first. `rest & (rest - 1)` clears the lowest. */
export function forEachHotRumour(
  { seen, hot }: RumourState,
  agent: number,
  visit: (slot: number) => void,
): void {
  for (let w = 0; w < seen.words; w++)
    for (let rest = hot[agent * seen.words + w]; rest !== 0; rest &= rest - 1)
      visit((w << 5) + lowestBit(rest));
}

/** Susceptible → infective. */
export function infect(state: RumourState, host: Host, agent: number, slot: number, from: number): void {
  const index = wordIndex(state, agent, slot);
  state.seen.bits[index] |= slotMask(slot);
  state.newThisRound[index] |= slotMask(slot);
  state.hot[index] |= slotMask(slot);
  state.unnecessaryContacts[counterIndex(host, agent, slot)] = 0;
  state.infective[slot] += 1;
  host.log?.followed(agent, RULES.infect);
  host.learned(agent, slot, from);
}

/** Infective → removed. */
export function loseInterest(state: RumourState, host: Host, agent: number, slot: number): void {
  if (!isHot(state, agent, slot)) return;
  state.hot[wordIndex(state, agent, slot)] &= ~slotMask(slot);
  state.infective[slot] -= 1;
  if (state.infective[slot] === 0) state.quiescentAt[slot] = host.now;
}

/** Whether no agent is infective and the last message with the rumour has had time to arrive. */
export function hasDiedOut(state: RumourState, host: Host, values: Values, slot: number): boolean {
  if (state.infective[slot] > 0) return false;
  const longestFlight = Math.max(values.periodSeconds, MAX_FLIGHT_LATENCIES * host.expectedLatencySeconds);
  return host.now > state.lastSentAt[slot] + longestFlight;
}
