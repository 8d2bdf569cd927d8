/**
 * Operations on an agent's active and passive views, and the invariant that they keep. `values.active` and
 * `values.passive` are their capacities. `lastMessageAt[agent]` is parallel to the active view.
 */
import { type Host, NO_AGENT } from '../../../../contract/host.ts';
import { DISCONNECT, MESSAGE_BYTES } from './messages.ts';
import type { Values } from './params.ts';
import type { HyParViewState } from './state.ts';

/** A random member, or NO_AGENT if the list is empty. */
export const pickRandom = (host: Host, agent: number, list: readonly number[]): number =>
  list.length === 0 ? NO_AGENT : list[host.chance.at(agent).below(list.length)];

/** Up to `count` distinct elements in random order. */
export function sampleMembers(host: Host, agent: number, list: readonly number[], count: number): number[] {
  const size = Math.min(count, list.length);
  return size === 0
    ? []
    : Array.from(host.chance.at(agent).sample(list.length, size), (index) => list[index]);
}

/** Returns the index that the member had, or -1. */
function remove(list: number[], member: number): number {
  const index = list.indexOf(member);
  if (index >= 0) list.splice(index, 1);
  return index;
}

/** Adds a member to the active view. A full view disconnects a random member first. */
export function addActive(
  state: HyParViewState,
  host: Host,
  values: Values,
  agent: number,
  member: number,
): void {
  const view = state.active[agent];
  if (member === agent || view.includes(member)) return;
  state.lastChanged = agent;
  if (view.length >= values.active) {
    const dropped = pickRandom(host, agent, view);
    host.route(agent, dropped, DISCONNECT, 0, undefined, MESSAGE_BYTES);
    dropActive(state, agent, dropped);
    addPassive(state, host, values, agent, dropped);
  }
  remove(state.passive[agent], member);
  view.push(member);
  state.lastMessageAt[agent].push(host.now);
}

export function dropActive(state: HyParViewState, agent: number, member: number): boolean {
  const index = remove(state.active[agent], member);
  if (index < 0) return false;
  state.lastMessageAt[agent].splice(index, 1);
  state.lastChanged = agent;
  return true;
}

/** Adds a member to the passive view. A full view evicts one of `evictFirst`, or else a random member. */
export function addPassive(
  state: HyParViewState,
  host: Host,
  values: Values,
  agent: number,
  member: number,
  evictFirst: readonly number[] = [],
): void {
  const view = state.passive[agent];
  if (member === agent || view.includes(member) || state.active[agent].includes(member)) return;
  state.lastChanged = agent;
  if (view.length >= values.passive) {
    const evicted = evictFirst.find((candidate) => view.includes(candidate)) ?? pickRandom(host, agent, view);
    remove(view, evicted);
  }
  view.push(member);
}

export const dropPassive = (state: HyParViewState, agent: number, member: number): number =>
  remove(state.passive[agent], member);

/** Describes a violated view invariant, or returns an empty string. */
export function findViolation({ active, passive }: HyParViewState, values: Values, agent: number): string {
  const activeView = active[agent];
  const passiveView = passive[agent];
  if (activeView.length > values.active)
    return `agent ${agent} has ${activeView.length} active neighbours of ${values.active}`;
  if (passiveView.length > values.passive)
    return `agent ${agent} knows ${passiveView.length} passive members of ${values.passive}`;
  if (activeView.includes(agent) || passiveView.includes(agent))
    return `agent ${agent} has itself in its views`;
  if (new Set(activeView).size < activeView.length || new Set(passiveView).size < passiveView.length)
    return `agent ${agent} has a duplicate member`;
  if (activeView.some((member) => passiveView.includes(member)))
    return `agent ${agent} has a member in both views`;
  return '';
}
