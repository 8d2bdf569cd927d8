/**
 * Flow control for what learners share. The simulator keeps each shared item (a transition, table or
 * observation) in a ring buffer of slots, and discards a message that arrives after its slot was reused. To
 * prevent that, a learner requests enough slots for everything that can be in transit. If they still run out,
 * because latency was raised during the run or the slot limit was reached, agents wait to send.
 */
import type { Graph } from '../../../contract/graph.ts';
import type { Host } from '../../../contract/host.ts';
import type { LatencyInfo } from '../../../contract/module.ts';
import type { Scenario } from '../../../contract/scenario.ts';
import { BreadthFirst } from '../../../math/graphs/breadthFirst.ts';
import { log2 } from '../../../math/index.ts';

const MAX_SLOTS = 4096;
const MIN_SLOTS_PER_AGENT = 4;
/** With random latency, an item is allowed twice the mean transit time, plus this many mean latencies. */
const TAIL_MARGIN = 10;

export interface SendWindow {
  /** An upper bound on the hops between two agents. */
  maxHops: number;
  /** The slot that the next item will take, which holds the oldest item once all are in use. */
  nextSlot: number;
  /** The agent that sends first in a round. It moves to an agent that had to wait, so that none starves. */
  firstSender: number;
}

/**
 * Any two agents are joined by a path through agent 0, so twice the distance from agent 0 to the farthest agent
 * bounds the hops between them. It also allows for a detour around one failure.
 */
function estimateMaxHops(graph: Graph): number {
  if (graph.complete) return 1;
  return Math.max(1, 2 * new BreadthFirst(graph).from(0).farthest);
}

export const createSendWindow = ({ graph }: LatencyInfo): SendWindow => ({
  maxHops: estimateMaxHops(graph),
  nextSlot: 0,
  firstSender: 0,
});

/** How long an item can be in transit. With random latency, this is a far tail of the sum over all hops. */
function maxTransitSeconds(host: LatencyInfo, hops: number): number {
  const worstCase = hops * host.longestLatencySeconds;
  const farTail = (2 * hops + TAIL_MARGIN) * host.expectedLatencySeconds;
  return Math.min(worstCase, farTail);
}

/**
 * The time for a periodic protocol, such as gossip, to forward an item to all agents. 0 for other protocols.
 */
export function forwardingSeconds(n: number, host?: LatencyInfo, scenario?: Scenario): number {
  const period = scenario?.protocol.periodSeconds;
  if (!host || typeof period !== 'number') return 0;
  // Gossip needs about one period per hop, plus a number that grows with log n.
  const periods = estimateMaxHops(host.graph) + 2 * log2(n);
  return period * periods;
}

/**
 * The slots needed if each of `n` agents creates an item every `intervalSeconds`. An item needs its slot for the
 * transit time, which counts as 0 without a `host`, plus the `extraSeconds` for which a protocol may hold it.
 */
export function requiredSlots(
  n: number,
  intervalSeconds: number,
  host?: LatencyInfo,
  extraSeconds = 0,
): number {
  const transit = host ? maxTransitSeconds(host, estimateMaxHops(host.graph)) : 0;
  const perAgent = Math.ceil((transit + extraSeconds) / intervalSeconds) + 1;
  return Math.min(MAX_SLOTS, n * Math.max(MIN_SLOTS_PER_AGENT, perAgent));
}

/** False if a new item would replace one that may still be in transit. */
export function canSend({ maxHops, nextSlot }: SendWindow, host: Host): boolean {
  const { live, reached, bornAt } = host.items;
  const hasReachedAll = reached[nextSlot] >= host.n;
  if (!live[nextSlot] || hasReachedAll) return true;
  return host.now - bornAt[nextSlot] > maxTransitSeconds(host, maxHops);
}

/** Creates an item and passes it to the protocol. Check `canSend` first. */
export function sendItem(window: SendWindow, host: Host, agent: number, body: object, bytes: number): void {
  const slot = host.items.create(agent, Object.freeze(body), bytes);
  window.nextSlot = (slot + 1) % host.items.capacity;
  host.share(agent, slot);
}
