import { integer } from '../../contract/params.ts';
import { EdgeList, checkEdgeCount, checkAgentCount } from './build/edges.ts';
import type { Topology } from '../../contract/topology.ts';
import { isPauseDue } from '../../contract/resumable.ts';

const params = {
  links: integer({
    label: 'Edges per new node m',
    help: 'Edges that each new node adds by preferential attachment. The mean degree is about 2m.',
    default: 3,
    min: 1,
    max: 50,
  }),
};

/**
 * Preferential attachment: each new node links to m distinct nodes, chosen with probability proportional to
 * their degree. Degrees follow a power law with exponent 3. Growth starts from a clique of m + 1 nodes.
 */
export const barabasiAlbert: Topology<typeof params> = {
  id: 'barabasi-albert',
  label: 'Scale-free (Barabási–Albert)',
  summary: 'Preferential attachment produces a power-law degree distribution with a few large hubs.',
  listing: { topic: 'realistic', tagline: 'A few large hubs, grown by preferential attachment' },
  words:
    'BA, Barabasi-Albert, scale-free, preferential attachment, power law, hubs, internet, web, influencers, social network',
  source:
    'Barabási & Albert, Science 286 (1999) 509; Batagelj & Brandes, Phys. Rev. E 71 (2005) 036113, algorithm 5.',
  params,
  *build(n, values, chance) {
    checkAgentCount(n);
    const m = values.links;
    const cliqueSize = Math.min(n, m + 1);
    const edgeTotal = (cliqueSize * (cliqueSize - 1)) / 2 + (n - cliqueSize) * m;
    checkEdgeCount('topology.links', edgeTotal);
    const edges = new EdgeList(edgeTotal);
    // Each node appears once per incident edge, so a uniform draw is proportional to degree.
    const endpoints = new Int32Array(2 * edgeTotal);
    let filled = 0;
    const addEdge = (a: number, b: number) => {
      edges.push(a, b);
      endpoints[filled++] = a;
      endpoints[filled++] = b;
    };
    for (let a = 1; a < cliqueSize; a++) {
      for (let b = 0; b < a; b++) addEdge(a, b);
    }
    const chosenBy = new Int32Array(n).fill(-1);
    for (let node = cliqueSize; node < n; node++) {
      if (isPauseDue(node, 256)) yield;
      // All m draws use the degrees from before this node was added.
      const candidates = filled;
      for (let link = 0; link < m; link++) {
        let target = endpoints[chance.below(candidates)];
        while (chosenBy[target] === node) target = endpoints[chance.below(candidates)];
        chosenBy[target] = node;
        addEdge(node, target);
      }
    }
    return yield* edges.graph(n);
  },
};
