/** A picture of how an update has branched through a group that is too large for its links to be drawn. */
import type { Host } from '../../../../contract/host.ts';
import type { PlotCrowd, Scene } from '../../../../contract/scene.ts';
import type { SpreadTree } from './spreadTree.ts';

/** A smaller group is clear in the network view. */
const MIN_AGENTS = 100;
/** From this size, the dots of the network view are too small to show how many agents are informed. */
export const CROWD_AGENTS = 2000;
const MILESTONE_FACTOR = 10;
/** Of a larger crowd, an even sample of this size is drawn, with the agents through which the update reached it. */
const SAMPLE_SIZE = 2500;
/** Up to this many crashed agents are drawn whatever the sample. */
const MAX_UNSAMPLED_CRASHES = 20;

/** By node, its direction as a share of a full turn. Each branch gets a sector in proportion to its leaves. */
function assignTurns({ count, parents }: SpreadTree): Float32Array {
  // Entry 0 stands for the parent of all sources, and entry `node + 1` for a node.
  const leaves = new Uint32Array(count + 1);
  for (let node = count - 1; node >= 0; node--) {
    leaves[node + 1] ||= 1;
    leaves[parents[node] + 1] += leaves[node + 1];
  }
  const nextFree = new Uint32Array(count + 1);
  const turns = new Float32Array(count);
  for (let node = 0; node < count; node++) {
    const start = nextFree[parents[node] + 1];
    nextFree[parents[node] + 1] += leaves[node + 1];
    nextFree[node + 1] = start;
    turns[node] = (start + leaves[node + 1] / 2) / leaves[0];
  }
  return turns;
}

/** In ascending order: every `stride`-th node, the last one, a few crashed ones, and their ancestors. */
function sampleNodes({ count, parents, agents }: SpreadTree, stride: number, alive: Host['alive']): number[] {
  let crashes = 0;
  const isAncestor = new Uint8Array(count);
  const nodes: number[] = [];
  for (let node = count - 1; node >= 0; node--) {
    const isKeptCrash = !alive[agents[node]] && crashes++ < MAX_UNSAMPLED_CRASHES;
    const isSampled = isKeptCrash || node % stride === 0 || node === count - 1;
    if (!isSampled && !isAncestor[node]) continue;
    nodes.push(node);
    if (parents[node] >= 0) isAncestor[parents[node]] = 1;
  }
  return nodes.reverse();
}

function describeCrowd(tree: SpreadTree, { n: agents, alive }: Host): PlotCrowd {
  const { count, parents, seconds } = tree;
  const milestones = [];
  for (let informed = MILESTONE_FACTOR; informed < count; informed *= MILESTONE_FACTOR)
    milestones.push({ informed, seconds: seconds[informed - 1] });
  milestones.push({ informed: count, seconds: count > 0 ? seconds[count - 1] : 0 });
  const turns = assignTurns(tree);
  const nodes = sampleNodes(tree, Math.ceil(agents / SAMPLE_SIZE), alive);
  const indexOf = new Map(nodes.map((node, index) => [node, index]));
  return {
    agents,
    milestones,
    ids: Int32Array.from(nodes, (node) => tree.agents[node]),
    parents: Int32Array.from(nodes, (node) => indexOf.get(parents[node]) ?? -1),
    seconds: Float32Array.from(nodes, (node) => seconds[node]),
    turns: Float32Array.from(nodes, (node) => turns[node]),
  };
}

/** `slot` is the update's index in `host.items`, or -1. */
export function crowdScenes(tree: SpreadTree | null, host: Host, slot: number): Scene[] {
  const { n } = host;
  if (!tree || slot < 0 || n < MIN_AGENTS) return [];
  return [
    {
      kind: 'plot',
      label: 'Who knows',
      minor: n < CROWD_AGENTS,
      isLabelled: true,
      x: { range: [0, 1] },
      y: { range: [0, 1] },
      lines: [],
      points: [],
      crowd: describeCrowd(tree, host),
    },
  ];
}
