import { range } from 'd3';
import { degree, minHubDegree } from '../../../engine/contract/graph.ts';
import type { RunData } from '../../session/runData.ts';

/** A larger run keeps no history of its agents' values. */
const MAX_AGENTS = 1000;

/** The percentage of the hubs whose value in a channel is not 0, at ascending times. Undefined without hubs or history. */
export function readHubShares(
  { graph, n, recording }: RunData,
  channelId: string,
  times: ArrayLike<number>,
): number[] | undefined {
  const { states, channels } = recording;
  const channel = channels.findIndex(({ id }) => id === channelId);
  if (graph.complete || n > MAX_AGENTS || channel < 0) return undefined;
  const hubDegree = minHubDegree(graph);
  const hubs = new Set(range(n).filter((agent) => degree(graph, agent) >= hubDegree));
  if (hubs.size === 0) return undefined;
  const marked = new Set<number>();
  let row = 0;
  return Array.from(times, (time) => {
    for (; row < states.count && states.at[row] <= time; row++) {
      const agent = states.agent[row];
      if (states.channel[row] !== channel || !hubs.has(agent)) continue;
      if (states.value[row] === 0) marked.delete(agent);
      else marked.add(agent);
    }
    return (100 * marked.size) / hubs.size;
  });
}
