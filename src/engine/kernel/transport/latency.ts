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

/** Draws a message's total latency from its sender's random stream. */
export function drawLatency(
  core: CoreState,
  network: Network,
  values: Record<string, Value> & Common,
  chance: Chance,
  from: number,
  to: number,
  hops: number,
): number {
  const { groups } = core.graph;
  let total = 0;
  for (let hop = 0; hop < Math.max(1, hops); hop++) {
    total += drawHopLatency(core, network, values, chance, from, to);
    if (values.jitter > 0) total += values.jitter * chance.uniform();
  }
  if (values.reordering > 0 && chance.uniform() < values.reordering)
    total += chance.uniform() * REORDERING_FACTOR * network.mean(values);
  // `between` multiplies the latency between two groups of the topology, such as clusters.
  if (values.between !== 1 && groups && groups[from] !== groups[to]) total *= values.between;
  // `touched` means that some link is slow or cut. A cut link has the factor 0, and keeps its latency.
  if (core.links.touched) total *= core.links.factor(from, to) || 1;
  if (core.byzantine[from] === DELAYING) total += DELAYING_FACTOR * network.mean(values);
  return total;
}

/** Draws independent loss on each hop. */
export function isLost(loss: number, chance: Chance, hops: number): boolean {
  for (let hop = 0; hop < hops; hop++) if (chance.uniform() < loss) return true;
  return false;
}
