import { range } from 'd3';
import { degree, neighbour } from '../../../../engine/contract/graph.ts';
import type { RunData } from '../../../session/runData.ts';

/** At most `count` agents: the focus (or the first sender), its busiest peers, and then their neighbours. */
export function chooseAgents(data: RunData, count: number, focus: number): number[] {
  const { n, graph } = data;
  if (n <= count) return range(n);
  const { from, to } = data.recording.messages;
  const anchor = focus >= 0 ? focus : Math.max(0, from[0] ?? 0);
  const exchanged = new Map<number, number>();
  for (let row = 0; row < from.length; row++) {
    if (from[row] !== anchor && to[row] !== anchor) continue;
    const peer = from[row] === anchor ? to[row] : from[row];
    if (peer >= 0) exchanged.set(peer, (exchanged.get(peer) ?? 0) + 1);
  }
  const peers = [...exchanged].sort((a, b) => b[1] - a[1]).map(([peer]) => peer);
  const chosen = new Set([anchor, ...peers.slice(0, count - 1)]);
  for (const agent of chosen)
    for (let k = 0; k < degree(graph, agent) && chosen.size < count; k++)
      chosen.add(neighbour(graph, agent, k));
  return [...chosen].sort((a, b) => a - b);
}
