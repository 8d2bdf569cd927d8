// The safety properties of Paxos, checked with global knowledge at every acceptance, choice and execution.
// The checks count majorities themselves, because a mutation test may have broken `paxos.rules`. A slot's chosen
// value is in `state.chosenValues` until that is pruned, and in `state.history` once any agent has executed it.

import { historyAt } from '../../shared/replicatedLog/history.ts';
import type { Paxos } from './rules.ts';
import { type Entry, MIN_PRUNE_THRESHOLD, type State } from './state.ts';

/** A value accepted by a majority in one ballot is chosen, and a slot must not have two chosen values. */
export function recordAcceptance(
  paxos: Paxos,
  agent: number,
  slot: number,
  ballot: number,
  entry: Entry,
): void {
  const { state, host } = paxos;
  const known = state.chosenValues.get(slot) ?? historyAt(state.history, slot);
  const tally = getTally(state, slot, ballot, entry);
  if (!isSameValue(tally.entry, entry))
    host.violate('One value per ballot', `two values were proposed for slot ${slot} in ballot ${ballot}.`);
  if (tally.voters.includes(agent)) return;
  tally.voters.push(agent);
  const hasMajority = 2 * tally.voters.length > state.acceptors;
  if (!hasMajority) return;
  if (known === undefined) state.chosenValues.set(slot, entry);
  else if (!isSameValue(known, entry))
    host.violate(
      'Agreement',
      `slot ${slot} has two chosen values; agent ${agent}’s vote in ballot ${ballot} chose the second.`,
    );
  if (state.acceptances.size > state.pruneThreshold) pruneExecutedSlots(paxos);
}

/** Finds or creates the record of who has accepted a slot's value in one ballot. */
function getTally(
  { acceptances }: State,
  slot: number,
  ballot: number,
  entry: Entry,
): { entry: Entry; voters: number[] } {
  const tallies = acceptances.get(slot) ?? [];
  if (tallies.length === 0) acceptances.set(slot, tallies);
  const existing = tallies.find((tally) => tally.ballot === ballot);
  if (existing) return existing;
  const tally = { ballot, entry, voters: [] };
  tallies.push(tally);
  return tally;
}

/** Forgets the slots that every agent has executed. `slotOut` is the next slot that an agent will execute. */
function pruneExecutedSlots({ state }: Paxos): void {
  let lowestSlotOut = Infinity;
  for (const { slotOut } of state.servers) lowestSlotOut = Math.min(lowestSlotOut, slotOut);
  for (const slot of state.acceptances.keys()) if (slot < lowestSlotOut) state.acceptances.delete(slot);
  for (const slot of state.chosenValues.keys()) if (slot < lowestSlotOut) state.chosenValues.delete(slot);
  state.pruneThreshold = Math.max(MIN_PRUNE_THRESHOLD, 2 * state.acceptances.size);
}

/** A leader may treat a value as chosen only if a majority has accepted it in one ballot. */
export function checkChosen({ state, host }: Paxos, agent: number, slot: number, entry: Entry): void {
  const chosen = state.chosenValues.get(slot) ?? historyAt(state.history, slot);
  if (chosen === undefined)
    host.violate(
      'Chosen by a majority',
      `agent ${agent} learns a value for slot ${slot} that no majority has accepted.`,
    );
  else if (!isSameValue(chosen, entry))
    host.violate(
      'Agreement',
      `agent ${agent} learns a value for slot ${slot} that differs from the chosen one.`,
    );
}

/** All agents execute the same value in a slot (agreement), and a client submitted it (validity). */
export function checkExecution({ state, host }: Paxos, agent: number, slot: number, entry: Entry): void {
  const known = historyAt(state.history, slot);
  if (known !== undefined && !isSameValue(known, entry))
    host.violate('Agreement', `agent ${agent} executes a conflicting value in slot ${slot}.`);
  const wasSubmitted = entry.sequence <= (state.highestSubmitted.get(entry.client) ?? -1);
  if (!entry.isNoOp && !wasSubmitted)
    host.violate('Validity', `agent ${agent} executes a command in slot ${slot} that no client asked for.`);
}

const isSameValue = (a: Entry, b: Entry): boolean =>
  a === b || (a.isNoOp === b.isNoOp && a.client === b.client && a.sequence === b.sequence);
