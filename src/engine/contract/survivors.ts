/** The agents that a score averages over: those that run. With none, a mean is NaN, so its metric is `intermittent`. */
import type { Host } from './host.ts';

type Agents = Pick<Host, 'n' | 'alive'>;

/** The first `limit` running agents. */
export function listSurvivors(host: Agents, limit = Infinity): number[] {
  const agents: number[] = [];
  for (let agent = 0; agent < host.n && agents.length < limit; agent++)
    if (host.alive[agent]) agents.push(agent);
  return agents;
}

export function meanOverSurvivors(host: Agents, read: (agent: number) => number): number {
  const agents = listSurvivors(host);
  return agents.reduce((sum, agent) => sum + read(agent), 0) / agents.length;
}

/** The first members of the pairs 0 and 1, 2 and 3, … in which both agents run. */
export function listSurvivingPairs({ n, alive }: Agents): number[] {
  const pairs = Array.from({ length: Math.floor(n / 2) }, (_, pair) => 2 * pair);
  return pairs.filter((first) => alive[first] && alive[first + 1]);
}
