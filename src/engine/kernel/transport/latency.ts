import type { Chance } from '../../contract/chance.ts';
import type { Common, Network } from '../../contract/network.ts';
import type { Value } from '../../contract/params.ts';
import { DELAYING } from '../../contract/host.ts';
import type { CoreState } from '../coreState.ts';

/** Extra latency of a `DELAYING` agent's messages, in mean latencies. */
const DELAYING_FACTOR = 10;
/** The largest extra latency of a reordered message, in mean latencies. */
const REORDERING_FACTOR = 3;
/** The length of a link when positions are missing or ignored. */
const DEFAULT_DISTANCE = 0.5;

/** Draws the latency of one hop. */
export function drawHopLatency(
  { graph }: CoreState,
  network: Network,
  values: Record<string, Value> & Common,
  chance: Chance,
  from: number,
  to: number,
): number {
  const positions = network.spatial ? graph.positions : undefined;
  if (!positions) return network.draw(values, chance, DEFAULT_DISTANCE);
  const dx = positions[2 * from] - positions[2 * to];
  const dy = positions[2 * from + 1] - positions[2 * to + 1];
  return network.draw(values, chance, Math.sqrt(dx * dx + dy * dy));
}

/** Whether links differ in latency, so that it matters over which ones a message is routed. */
export const needsPath = ({ links, graph }: CoreState, { spatial }: Network, { between }: Common): boolean =>
  links.hasFactors || Boolean(spatial && graph.positions) || Boolean(between !== 1 && graph.groups);

/** Multiplies the latency of a link that is slowed or joins two groups of the topology, such as clusters. */
function scaleByLink(
  { links, graph: { groups } }: CoreState,
  { between }: Common,
  from: number,
  to: number,
  seconds: number,
): number {
  const scaled = between !== 1 && groups && groups[from] !== groups[to] ? seconds * between : seconds;
  // `touched` means that some link is slow or cut. A cut link has the factor 0, and keeps its latency.
  return links.touched ? scaled * (links.factor(from, to) || 1) : scaled;
}

/** Draws a message's total latency from its sender's random stream. */
export function drawLatency(
  core: CoreState,
  network: Network,
  values: Record<string, Value> & Common,
  chance: Chance,
  { from, to, hops, path }: { from: number; to: number; hops: number; path: readonly number[] | null },
): number {
  let total = 0;
  if (path === null)
    for (let hop = 0; hop < Math.max(1, hops); hop++) {
      total += drawHopLatency(core, network, values, chance, from, to);
      if (values.jitter > 0) total += values.jitter * chance.uniform();
    }
  else
    for (let hop = 0; hop < hops; hop++) {
      let seconds = drawHopLatency(core, network, values, chance, path[hop], path[hop + 1]);
      if (values.jitter > 0) seconds += values.jitter * chance.uniform();
      total += scaleByLink(core, values, path[hop], path[hop + 1], seconds);
    }
  if (values.reordering > 0 && chance.uniform() < values.reordering)
    total += chance.uniform() * REORDERING_FACTOR * network.mean(values);
  if (path === null) total = scaleByLink(core, values, from, to, total);
  if (core.byzantine[from] === DELAYING) total += DELAYING_FACTOR * network.mean(values);
  return total;
}

/** Draws independent loss on each hop. */
export function isLost(loss: number, chance: Chance, hops: number): boolean {
  for (let hop = 0; hop < hops; hop++) if (chance.uniform() < loss) return true;
  return false;
}
