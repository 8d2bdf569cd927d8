import type { Entry } from '../../../contract/entry.ts';
import { degree, type Graph, neighbour } from '../../../contract/graph.ts';
import type { Host } from '../../../contract/host.ts';
import { choice, integer, text, type ValuesOf } from '../../../contract/params.ts';
import type { Fact } from '../../../contract/profile.ts';
import { agentsIn, listIndices } from '../../../contract/share.ts';
import { agentsInRole, hasRole, LEADING_ROLES } from './roles.ts';

const NO_MATCH = 'matches no agent.';

/** The targeting parameters that all agent faults share. */
export const targetParams = {
  who: choice({
    label: 'Target',
    help: 'Which agents are affected.',
    words: 'targeted attack, region, rack, hubs, leader, orchestrator, correlated failure',
    default: 'random',
    options: [
      { value: 'random', label: 'Random agents' },
      { value: 'first', label: 'Lowest indices', help: 'Agent 0 is the first leader in most protocols.' },
      {
        value: 'last',
        label: 'Highest indices',
        help: 'Spares agent 0, which is usually the server or first leader.',
      },
      {
        value: 'hubs',
        label: 'Hubs',
        help: 'The agents with the highest degree. Ties are broken at random.',
      },
      {
        value: 'connected',
        label: 'Hubs, then lowest indices',
        help: 'Ties are broken by index, which on a ring or a grid picks neighbours.',
      },
      { value: 'region', label: 'Region', help: 'A random agent and those fewest hops from it.' },
      {
        value: 'domain',
        label: 'Failure domain',
        help: 'All agents that share a rack, provider or model fail together.',
      },
      {
        value: 'leader',
        label: 'Leader or orchestrator',
        help: 'The agent that directs the others at that moment, in each run that has one. During an election, the fault waits for the winner.',
      },
      { value: 'named', label: 'Specific agents' },
    ],
  }),
  named: text({
    label: 'Agents or role',
    help: 'Agents separated by commas, or a current role, such as leader or orchestrator. The page shows names; files hold indices, such as 0, 3.',
    refersToAgents: true,
    default: '0',
    maxLength: 200,
    when: { key: 'who', is: ['named'] },
  }),
  domains: integer({
    label: 'Failure domains',
    help: 'Agents are split by index into this many domains. 0 uses the topology’s groups.',
    default: 3,
    min: 0,
    max: 1000,
    when: { key: 'who', is: ['domain'] },
  }),
};

/** For a fault's `profile.readsLinks`: the targets that the topology decides. */
export const targetsByLinks: Fact = [{ key: 'who', is: ['hubs', 'connected', 'region', 'domain'] }];

export type Targeting = ValuesOf<typeof targetParams>;

/** False if the target itself says how many agents it has. */
export const isCounted = ({ who }: Targeting): boolean => !['domain', 'leader', 'named'].includes(who);

/** The roles that the target stands for. There are none if it picks agents in another way. */
export function targetRoles({ who, named }: Pick<Targeting, 'who' | 'named'>): readonly string[] {
  if (who === 'leader') return LEADING_ROLES;
  return who === 'named' && !isList(named) ? [named.trim()] : [];
}

/** A warning if the target can match no agent. A role that is only vacant for a while, as in an election, gets none. */
export function warnOfNoTarget(
  n: number,
  targeting: Targeting,
  countOrShare: number,
  modules: readonly Entry[] = [],
): string[] {
  if (targeting.who === 'named') return warnOfNoNamedAgent(n, targeting.named, modules);
  if (targeting.who === 'leader' && !hasRole(modules, LEADING_ROLES))
    return [`There is no leader or orchestrator, so this target ${NO_MATCH}`];
  const isTooFew = isCounted(targeting) && countOrShare > 0 && agentsIn(n, countOrShare) === 0;
  return isTooFew ? [`The group is so small that this share ${NO_MATCH}`] : [];
}

export function warnOfNoNamedAgent(n: number, named: string, modules: readonly Entry[] = []): string[] {
  const isFound = isList(named) ? listIndices(n, named).length > 0 : hasRole(modules, [named.trim()]);
  return isFound ? [] : [`The target “${named.trim()}” ${NO_MATCH}`];
}

/** Selects `count` agents, or all agents of a failure domain, a list or a role. */
export function selectTargets(
  host: Host,
  { who: strategy, named, domains }: Targeting,
  count: number,
): ArrayLike<number> {
  const { n, moduleRandom, graph } = host;
  switch (strategy) {
    case 'random':
      return moduleRandom.sample(n, count);
    case 'first':
      return Array.from({ length: count }, (_, agent) => agent);
    case 'last':
      return Array.from({ length: Math.min(count, n) }, (_, i) => n - 1 - i);
    case 'hubs':
      return sampleHubs(host, count);
    case 'connected':
      return rankByDegree(graph).slice(0, count);
    case 'region':
      return nearestAgents(host, moduleRandom.below(n), count);
    case 'domain':
      return sampleFailureDomain(host, domains);
    case 'leader':
      return agentsInRole(host, LEADING_ROLES);
    case 'named':
      return findNamedAgents(host, named);
  }
}

/** The agents of a random domain. Domains are equal ranges of indices, or the graph's groups if `domains` is 0. */
function sampleFailureDomain({ n, moduleRandom, graph }: Host, domains: number): number[] {
  const groups = domains === 0 ? graph.groups : undefined;
  const domainCount = groups ? groups.reduce((max, group) => Math.max(max, group + 1), 1) : domains || 1;
  const failedDomain = moduleRandom.below(domainCount);
  const domainOf = (agent: number): number => groups?.[agent] ?? Math.floor((agent * domainCount) / n);
  return Array.from({ length: n }, (_, agent) => agent).filter((agent) => domainOf(agent) === failedDomain);
}

const isList = (named: string): boolean => /^[\d\s,]*$/.test(named);

/** `named` is either a list of indices, such as "0, 3", or the name of a role. */
export function findNamedAgents(host: Host, named: string): number[] {
  return isList(named) ? listIndices(host.n, named) : agentsInRole(host, [named.trim()]);
}

/** A graph never changes, so it is sorted once and not for every fault. */
const rankings = new WeakMap<Graph, readonly number[]>();

/** All agents, from the highest degree to the lowest. */
function rankByDegree(graph: Graph): readonly number[] {
  const ranking =
    rankings.get(graph) ??
    Array.from({ length: graph.n }, (_, agent) => agent).sort((a, b) => degree(graph, b) - degree(graph, a));
  rankings.set(graph, ranking);
  return ranking;
}

/** The `count` agents of the highest degree. Those that tie for the last places are drawn at random. */
function sampleHubs({ graph, moduleRandom }: Host, count: number): number[] {
  if (count === 0) return [];
  const ranking = rankByDegree(graph);
  const lowest = degree(graph, ranking[count - 1]);
  const above = ranking.filter((agent) => degree(graph, agent) > lowest);
  const tied = ranking.filter((agent) => degree(graph, agent) === lowest);
  const drawn = moduleRandom.sample(tied.length, count - above.length);
  return [...above, ...Array.from(drawn, (place) => tied[place])];
}

/** The first `count` agents of a breadth-first search from `first`. */
function nearestAgents({ graph }: Host, first: number, count: number): number[] {
  const found = new Set([first]);
  for (const agent of found)
    for (let k = 0; k < degree(graph, agent) && found.size < count; k++)
      found.add(neighbour(graph, agent, k));
  return [...found].slice(0, count);
}
