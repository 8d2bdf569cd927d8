// The state and the transitions that the SIR, SIS and Reed–Frost epidemics share.

import { degree, neighbour } from '../../../contract/graph.ts';
import type { Host } from '../../../contract/host.ts';
import {
  clearAgent,
  createSeenSet,
  hasSeen,
  HEADER_BYTES,
  isCurrent,
  markSeen,
  newestSlot,
  type SeenSet,
} from '../shared/seenSet.ts';
import { createInfectionLog, type InfectionLog, observeInfections } from './infectionLog.ts';

export const SUSCEPTIBLE = 0;
export const INFECTIVE = 1;
export const REMOVED = 2;

const NO_SLOT = -1;

export const compartmentChannel = {
  id: 'role',
  label: 'State',
  categories: ['susceptible', 'infected', 'recovered'],
  colours: ['grey', 'ochre', 'blue'],
  read: ({ compartment }: EpidemicState) => compartment,
} as const;

const INFECTION = 0;
/** A contact has almost surely arrived after this many mean latencies. */
export const ARRIVAL_LATENCIES = 8;

/**
 * The state of a compartmental model. There is a single disease: each update from the environment starts an
 * outbreak of it, and immunity applies to all updates.
 */
export interface EpidemicState {
  /** The updates with which each agent has ever been infected. */
  seen: SeenSet;
  compartment: Uint8Array;
  /** The slot of the update that an infective agent transmits, otherwise NO_SLOT. */
  carriedSlot: Int32Array;
  infectionLog: InfectionLog | null;
  infective: number;
  removed: number;
  /** The highest value of `infective` so far. */
  peak: number;
  infections: number;
  /** Infections of an agent that had already had the same outbreak. */
  reinfections: number;
}

export function createEpidemicState(host: Host): EpidemicState {
  return {
    seen: createSeenSet(host),
    compartment: new Uint8Array(host.n),
    carriedSlot: new Int32Array(host.n).fill(NO_SLOT),
    infectionLog: createInfectionLog(host),
    infective: 0,
    removed: 0,
    peak: 0,
    infections: 0,
    reinfections: 0,
  };
}

/** Susceptible → infective. Returns false if the agent was not susceptible. */
export function infect(state: EpidemicState, host: Host, agent: number, slot: number, from: number): boolean {
  if (state.compartment[agent] !== SUSCEPTIBLE) return false;
  state.compartment[agent] = INFECTIVE;
  state.carriedSlot[agent] = slot;
  observeInfections(state.infectionLog)?.infected(agent, from);
  state.infective += 1;
  state.infections += 1;
  if (state.infective > state.peak) state.peak = state.infective;
  if (hasSeen(state.seen, agent, slot)) state.reinfections += 1;
  else {
    markSeen(state.seen, agent, slot);
    host.learned(agent, slot, from);
  }
  return true;
}

/** Moves an infective agent to `nextCompartment`: REMOVED, or SUSCEPTIBLE if it gains no immunity. */
export function recover(state: EpidemicState, agent: number, nextCompartment: number): void {
  if (state.compartment[agent] !== INFECTIVE) return;
  state.compartment[agent] = nextCompartment;
  state.carriedSlot[agent] = NO_SLOT;
  state.infective -= 1;
  if (nextCompartment === REMOVED) state.removed += 1;
}

/** An agent that restarts with an empty disk is a new, susceptible one. Its crash has ended any infection. */
export function loseImmunity(state: EpidemicState, host: Host, agent: number): void {
  clearAgent(state.seen, host, agent);
  if (state.compartment[agent] === REMOVED) state.removed -= 1;
  state.compartment[agent] = SUSCEPTIBLE;
}

export const transmit = (host: Host, from: number, to: number, slot: number): void =>
  host.send(from, to, INFECTION, slot, undefined, HEADER_BYTES);

/** Handles an infection message. Returns whether it infected the agent. */
export function receiveInfection(
  state: EpidemicState,
  host: Host,
  agent: number,
  from: number,
  slot: number,
): boolean {
  if (!isCurrent(host, slot)) return false;
  if (infect(state, host, agent, slot, from)) return true;
  host.redundant();
  return false;
}

/** Reports the final size once no agent is infective and the first infections have had time to arrive. */
export function epidemicVerdict(state: EpidemicState, host: Host): { state: 'done'; text: string } | null {
  if (state.infective > 0 || state.infections === 0) return null;
  if (host.now < ARRIVAL_LATENCIES * host.expectedLatencySeconds) return null;
  const slot = newestSlot(host);
  const reached = slot < 0 ? 0 : host.items.reached[slot];
  const percent = Math.round((100 * reached) / host.n);
  return {
    state: 'done',
    text: `The epidemic ended after reaching ${reached} of ${host.n} agents (${percent}%).`,
  };
}

export const susceptiblePercent = ({ infective, removed }: EpidemicState, { n }: Host): number =>
  (100 * (n - infective - removed)) / n;

/** The probability that an infective agent's contact is susceptible, averaged over them. 0 if there are none. */
export function susceptibleContactShare(
  { compartment, infective, removed }: EpidemicState,
  { graph, n, alive, down }: Host,
): number {
  if (infective === 0 || n === 1) return 0;
  if (graph.complete && down === 0) return (n - infective - removed) / (n - 1);
  const canCatch = (agent: number): boolean => compartment[agent] === SUSCEPTIBLE && alive[agent] === 1;
  if (graph.complete) return compartment.filter((_, agent) => canCatch(agent)).length / (n - 1);
  let sum = 0;
  for (let agent = 0; agent < n; agent++) {
    if (compartment[agent] !== INFECTIVE) continue;
    const count = degree(graph, agent);
    for (let k = 0; k < count; k++) if (canCatch(neighbour(graph, agent, k))) sum += 1 / count;
  }
  return sum / infective;
}

export const infectivePercent = ({ infective }: EpidemicState, { n }: Host): number => (100 * infective) / n;

export const removedPercent = ({ removed }: EpidemicState, { n }: Host): number => (100 * removed) / n;
