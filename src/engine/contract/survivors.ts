/**
 * The agents that a score averages over. A crashed agent is left out. While all are down, all count, so that a score
 * keeps a value.
 */
import type { Host } from './host.ts';

type Agents = Pick<Host, 'n' | 'alive' | 'down'>;

export const isScored = ({ n, alive, down }: Agents, agent: number): boolean =>
  alive[agent] === 1 || down === n;

/** The first `limit` running agents. */
export function listSurvivors(host: Agents, limit = Infinity): number[] {
  const agents: number[] = [];
  for (let agent = 0; agent < host.n && agents.length < limit; agent++)
    if (isScored(host, agent)) agents.push(agent);
  return agents;
}

export function meanOverSurvivors(host: Agents, read: (agent: number) => number): number {
  const agents = listSurvivors(host);
  return agents.reduce((sum, agent) => sum + read(agent), 0) / agents.length;
}

/** The first members of the pairs 0 and 1, 2 and 3, … in which both agents run, or of all pairs if there is none. */
export function listSurvivingPairs({ n, alive }: Agents): number[] {
  const pairs = Array.from({ length: Math.floor(n / 2) }, (_, pair) => 2 * pair);
  const running = pairs.filter((first) => alive[first] && alive[first + 1]);
  return running.length > 0 ? running : pairs;
}
