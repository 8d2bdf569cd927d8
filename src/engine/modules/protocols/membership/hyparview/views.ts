import type { Host } from '../../../../contract/host.ts';
import { ratio } from '../../../../math/ratio.ts';
import { createSeenSet, type SeenSet } from '../../shared/seenSet.ts';
import { DISCONNECT, MESSAGE_BYTES } from './messages.ts';
import type { Values } from './params.ts';

export const KEEP_ALIVE_TIMER = 0;
export const SHUFFLE_TIMER = 1;
export const REPLY_TIMER = 2;

export interface HyParViewState {
  /** Members of each agent’s views, unordered. */
  active: number[][];
  passive: number[][];
  /** Time of the last message from each member, parallel to `active`. */
  lastMessageAt: number[][];
  /** 1 once an agent has started to join. */
  joined: Uint8Array;
  /** Target of the outstanding Neighbour request, or -1. */
  pendingPeer: Int32Array;
  /** Members sent in the latest shuffle. They are evicted first when the reply arrives. */
  offered: number[][];
  seen: SeenSet;
  /** The agent whose views changed last, for the invariant check. */
  lastChanged: number;
  counts: { joins: number; failures: number; repairs: number; rejected: number; shuffles: number };
}

export const createHyParViewState = (host: Host): HyParViewState => {
  const lists = (): number[][] => Array.from({ length: host.n }, () => []);
  return {
    active: lists(),
    passive: lists(),
    lastMessageAt: lists(),
    joined: new Uint8Array(host.n),
    pendingPeer: new Int32Array(host.n).fill(-1),
    offered: lists(),
    seen: createSeenSet(host),
    lastChanged: -1,
    counts: { joins: 0, failures: 0, repairs: 0, rejected: 0, shuffles: 0 },
  };
};

/** A random element, or -1 if the list is empty. */
export const pickRandom = (host: Host, agent: number, list: readonly number[]): number =>
  list.length === 0 ? -1 : list[host.chance.at(agent).below(list.length)];

/** Up to `count` distinct elements in random order. */
export function sampleMembers(host: Host, agent: number, list: readonly number[], count: number): number[] {
  const size = Math.min(count, list.length);
  return size === 0
    ? []
    : Array.from(host.chance.at(agent).sample(list.length, size), (index) => list[index]);
}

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

/** Share of running agents in the largest component, share of symmetric links, and mean degree. */
export function measureOverlay(
  { active }: HyParViewState,
  { n, alive }: Host,
): { largest: number; mutual: number; mean: number } {
  const neighbours: number[][] = Array.from({ length: n }, () => []);
  let links = 0;
  let mutual = 0;
  let running = 0;
  for (let agent = 0; agent < n; agent++) {
    if (!alive[agent]) continue;
    running += 1;
    for (const member of active[agent]) {
      if (!alive[member]) continue;
      links += 1;
      if (active[member].includes(agent)) mutual += 1;
      neighbours[agent].push(member);
      neighbours[member].push(agent);
    }
  }
  const visited = new Uint8Array(n);
  let largest = 0;
  for (let agent = 0; agent < n; agent++) {
    if (!alive[agent] || visited[agent]) continue;
    const queue = [agent];
    visited[agent] = 1;
    for (let head = 0; head < queue.length; head++)
      for (const next of neighbours[queue[head]]) {
        if (visited[next]) continue;
        visited[next] = 1;
        queue.push(next);
      }
    largest = Math.max(largest, queue.length);
  }
  return {
    largest: ratio(largest, running),
    mutual: ratio(mutual, links),
    mean: ratio(links, running),
  };
}
