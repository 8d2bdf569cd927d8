import { range } from 'd3';
import { degree, neighbour } from '../../../../engine/contract/graph.ts';
import type { RunData } from '../../../session/runData.ts';

/** The agents with which `anchor` has exchanged messages, the busiest first. */
function rankPeers(data: RunData, anchor: number): number[] {
  const { from, to } = data.recording.messages;
  const exchanged = new Map<number, number>();
  for (let row = 0; row < from.length; row++) {
    if (from[row] !== anchor && to[row] !== anchor) continue;
    const peer = from[row] === anchor ? to[row] : from[row];
    if (peer >= 0) exchanged.set(peer, (exchanged.get(peer) ?? 0) + 1);
  }
  return [...exchanged].sort((a, b) => b[1] - a[1]).map(([peer]) => peer);
}

/**
 * The agents that get a lane in the sequence diagram, at most `count`: the focus (or the first sender, if that is
 * -1), its busiest peers, and then their neighbours.
 */
export function chooseAgents(data: RunData, count: number, focus: number): number[] {
  const { n, graph } = data;
  if (n <= count) return range(n);
  const firstSender = Math.max(0, data.recording.messages.from[0] ?? 0);
  const anchor = focus >= 0 ? focus : firstSender;
  const peers = rankPeers(data, anchor);
  const chosen = new Set([anchor, ...peers.slice(0, count - 1)]);
  // The loop also visits the agents that it adds, which makes it a breadth-first search.
  for (const agent of chosen)
    for (let k = 0; k < degree(graph, agent) && chosen.size < count; k++)
      chosen.add(neighbour(graph, agent, k));
  return [...chosen].sort((a, b) => a - b);
}
