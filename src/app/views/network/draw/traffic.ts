/** Counts recent messages by sender and receiver, for the links that the network view draws besides its topology. */
import { adjacent, type Graph } from '../../../../engine/contract/graph.ts';
import type { RunData } from '../../../session/runData.ts';
import { DROP_PROGRESS } from './messageMarks.ts';

const MAX_COUNTED_MESSAGES = 4000;
const MAX_TRAFFIC_EDGES = 600;
/** With more, the marks on lossy links would hide the graph. */
const MAX_LOSSY_LINKS = 40;

export interface WeightedEdge {
  from: number;
  to: number;
  weight: number;
  /** What the weight counts, in the singular. Default: messages. */
  unit?: string;
  /** Drawn dashed: the link was deduced, not recorded. */
  inferred?: boolean;
}

/** Splits a, b, a, b, … into pairs. */
export const listPairs = (agents: Int32Array): [number, number][] =>
  Array.from({ length: agents.length / 2 }, (_, i) => [agents[2 * i], agents[2 * i + 1]]);

/** `counts` is keyed by `from * n + to`. */
const toEdges = (counts: ReadonlyMap<number, number>, n: number): WeightedEdge[] =>
  Array.from(counts, ([key, weight]) => ({ from: Math.floor(key / n), to: key % n, weight }));

/** The busiest directed pairs of the last `window` seconds that are not already drawn as links of the topology. */
export function recentTraffic(data: RunData, time: number, window: number): WeightedEdge[] {
  const { from, to } = data.recording.messages;
  const { graph, n } = data;
  let remaining = 0;
  data.forEachMessage(time - window, time, () => remaining++);
  const weights = new Map<number, number>();
  const added = new Set(listPairs(data.addedLinks).map(([a, b]) => a * n + b));
  data.forEachMessage(time - window, time, (row) => {
    // Only the last MAX_COUNTED_MESSAGES are counted.
    if (remaining-- > MAX_COUNTED_MESSAGES) return;
    const isBetweenAgents = from[row] >= 0 && to[row] >= 0 && from[row] !== to[row];
    if (!isBetweenAgents) return;
    if (!graph.complete && adjacent(graph, from[row], to[row])) return;
    const key = from[row] * n + to[row];
    if (!added.has(key)) weights.set(key, (weights.get(key) ?? 0) + 1);
  });
  // Reversing breaks ties in favour of the pairs that were seen last.
  return toEdges(weights, n)
    .reverse()
    .sort((a, b) => b.weight - a.weight)
    .slice(0, MAX_TRAFFIC_EDGES);
}

/**
 * The links of the topology that have lost messages in the last `window` seconds, or none if they are too many.
 * The agents' colours are about the latest update, so losses before it appeared do not count.
 */
export function recentLosses(data: RunData, time: number, window: number): WeightedEdge[] {
  const { from, to, lost, sentAt, endedAt } = data.recording.messages;
  const { graph, n } = data;
  const alive = data.aliveAt(time);
  // A note of the kind "fact" marks the creation of an update.
  const update = data.recording.notes.findLast((note) => note.kind === 'fact' && note.time <= time);
  const counts = new Map<number, number>();
  data.forEachMessage(time - window, time, (row) => {
    // A loss counts once the message has been drawn as far as the place where it is dropped.
    const isLost = lost[row] && time >= sentAt[row] + DROP_PROGRESS * (endedAt[row] - sentAt[row]);
    if (update && sentAt[row] < update.time) return;
    if (!isLost || !alive[to[row]] || !adjacent(graph, from[row], to[row])) return;
    const key = from[row] * n + to[row];
    counts.set(key, (counts.get(key) ?? 0) + 1);
  });
  if (counts.size > MAX_LOSSY_LINKS) return [];
  return toEdges(counts, n);
}

/** The links between running agents on which the latest message of the last `window` seconds was lost. */
export function failingLinks(data: RunData, time: number, window: number): WeightedEdge[] {
  const { from, to, lost, endedAt } = data.recording.messages;
  const alive = data.aliveAt(time);
  const latestRows = new Map<number, number>();
  data.forEachMessage(time - window, time, (row) => {
    if (endedAt[row] > time || !alive[from[row]] || !alive[to[row]]) return;
    const link = Math.min(from[row], to[row]) * data.n + Math.max(from[row], to[row]);
    if (endedAt[row] >= endedAt[latestRows.get(link) ?? row]) latestRows.set(link, row);
  });
  return [...latestRows.values()]
    .filter((row) => lost[row])
    .map((row) => ({ from: from[row], to: to[row], weight: 1 }));
}

/** The agent at one end of every edge, such as an orchestrator or a parameter server, or -1. */
export function findHub(edges: readonly WeightedEdge[]): number {
  const agents = new Set(edges.flatMap(({ from, to }) => [from, to]));
  if (agents.size < 4) return -1;
  const touchesEveryEdge = (agent: number): boolean =>
    edges.every(({ from, to }) => from === agent || to === agent);
  return [edges[0].from, edges[0].to].find(touchesEveryEdge) ?? -1;
}

/** The links between running agents, including added ones. A crashed agent keeps one, to stay beside a neighbour. */
export function listRepairedEdges(data: RunData, time: number): WeightedEdge[] {
  const { offsets, targets } = data.graph;
  const alive = data.aliveAt(time);
  const pairs = listPairs(data.addedLinks).filter(([a, b]) => alive[a] && alive[b]);
  for (let agent = 0; agent < data.n; agent++) {
    const running = targets.subarray(offsets[agent], offsets[agent + 1]).filter((other) => alive[other]);
    for (const other of alive[agent] ? running : running.subarray(0, 1)) pairs.push([agent, other]);
  }
  return pairs.map(([from, to]) => ({ from, to, weight: 1 }));
}

/** An undirected graph of the edges, for layouts. */
export function graphOfEdges(n: number, edges: readonly WeightedEdge[]): Graph {
  const neighbours = Array.from({ length: n }, () => new Set<number>());
  for (const { from, to } of edges) {
    if (from === to) continue;
    neighbours[from].add(to);
    neighbours[to].add(from);
  }
  const offsets = new Int32Array(n + 1);
  for (let i = 0; i < n; i++) offsets[i + 1] = offsets[i] + neighbours[i].size;
  const targets = Int32Array.from(neighbours.flatMap((row) => [...row].sort((a, b) => a - b)));
  return { n, offsets, targets, complete: false };
}
