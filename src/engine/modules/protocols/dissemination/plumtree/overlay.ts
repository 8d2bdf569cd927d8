import { listNeighbours } from '../../../../contract/graph.ts';
import type { Host } from '../../../../contract/host.ts';

/** Symmetric peer lists. Those of agent a are in `targets`, from `offsets[a]` up to `offsets[a + 1]`. */
export interface Overlay {
  offsets: Int32Array;
  targets: Int32Array;
}

/**
 * The topology itself or, on a complete graph, ⌈peers / 2⌉ random rings. Like the output of a peer
 * sampling service, these are connected with low degree and diameter.
 */
export function buildOverlay(host: Host, peers: number): Overlay {
  const { n, graph } = host;
  const usesTopology = !graph.complete || n <= peers + 1;
  const peerLists = usesTopology
    ? Array.from({ length: n }, (_, agent) => listNeighbours(graph, agent))
    : drawRandomRings(host, Math.max(1, Math.ceil(peers / 2)));
  const offsets = new Int32Array(n + 1);
  for (let agent = 0; agent < n; agent++) offsets[agent + 1] = offsets[agent] + peerLists[agent].length;
  const targets = new Int32Array(offsets[n]);
  for (const [agent, list] of peerLists.entries()) {
    list.sort((a, b) => a - b);
    targets.set(list, offsets[agent]);
  }
  return { offsets, targets };
}

/** Each ring links all agents in a random order. Returns each agent's peers, without duplicates. */
function drawRandomRings({ n, moduleRandom: random }: Host, rings: number): number[][] {
  const peerLists: number[][] = Array.from({ length: n }, () => []);
  for (let ring = 0; ring < rings; ring++) {
    const order = random.permutation(n);
    for (let i = 0; i < n; i++) {
      const a = order[i];
      const b = order[(i + 1) % n];
      if (a === b || peerLists[a].includes(b)) continue;
      peerLists[a].push(b);
      peerLists[b].push(a);
    }
  }
  return peerLists;
}

/** Index in `targets` of the link from an agent to a peer, or -1. */
export function linkIndex({ offsets, targets }: Overlay, agent: number, peer: number): number {
  for (let link = offsets[agent]; link < offsets[agent + 1]; link++) if (targets[link] === peer) return link;
  return -1;
}
