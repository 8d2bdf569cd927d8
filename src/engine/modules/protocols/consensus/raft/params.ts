import type { Graph } from '../../../../contract/graph.ts';
import type { Host } from '../../../../contract/host.ts';
import { integer, toggle, type ValuesOf } from '../../../../contract/params.ts';
import { components } from '../../../../math/graphs/components.ts';
import { diskParams } from '../../shared/replicatedLog/disk.ts';
import {
  batchParam,
  heartbeatParam,
  initialLeaderParam,
  maxTimeoutParam,
  minTimeoutParam,
} from '../../shared/replicatedLog/leader.ts';

/** Times are in simulated seconds. */
export const params = {
  servers: integer({
    label: 'Voting servers',
    help: 'Number of agents, starting from agent 0, that vote. The rest only replicate the log. 0 means all. Live changes use joint consensus.',
    zeroLabel: 'All',
    words: 'membership change, reconfiguration',
    default: 0,
    min: 0,
    max: 1000,
    countsAgents: 'all',
    live: true,
  }),
  electionTimeoutMin: minTimeoutParam(
    'electionTimeoutMax',
    'Lower bound of the random time without a leader after which a follower starts an election.',
  ),
  electionTimeoutMax: maxTimeoutParam(
    'electionTimeoutMin',
    'Upper bound of the timeout. A wider range makes split votes less likely.',
  ),
  heartbeatSeconds: heartbeatParam(
    'Time between leader heartbeats. Keep it well below the minimum election timeout.',
  ),
  preVote: toggle({
    label: 'Pre-vote',
    help: 'A server checks that it could win before raising its term, so a rejoining server does not depose a healthy leader.',
    default: false,
    live: true,
  }),
  disregardRivals: toggle({
    label: 'Leader stickiness',
    help: 'Servers ignore RequestVote while they have a current leader, so removed servers cannot disrupt the cluster.',
    default: false,
    live: true,
  }),
  fastBackup: toggle({
    label: 'Fast log backtracking',
    help: 'A follower reports where its log conflicts, so the leader backs up by a term instead of one entry.',
    default: true,
    live: true,
  }),
  noOp: toggle({
    label: 'No-op on election',
    help: 'A new leader appends an empty entry, which commits the entries of earlier terms.',
    default: true,
    live: true,
  }),
  batch: batchParam('Maximum number of entries per AppendEntries.'),
  snapshotEntries: integer({
    label: 'Snapshot threshold',
    help: 'Number of applied entries at which the log is compacted into a snapshot. 0 disables snapshots.',
    zeroLabel: 'Off',
    words: 'log compaction',
    default: 1000,
    min: 0,
    max: 1000000,
    unit: 'entries',
    live: true,
  }),
  snapshotBytes: integer({
    label: 'Snapshot size',
    help: 'Size of an InstallSnapshot message.',
    default: 65536,
    min: 1,
    max: 1e9,
    scale: 'log',
    unit: 'B',
    live: true,
  }),
  ...diskParams,
  leaderAtStart: initialLeaderParam('The server that starts as leader. None (-1) starts with an election.'),
};

export type Values = ValuesOf<typeof params>;

export const targetVoterCount = (n: number, values: Values): number =>
  values.servers === 0 ? n : Math.min(values.servers, n);

/** Above this many voting servers, the user is warned about the cost of each command. */
const MANY_VOTERS = 25;

/** Explains which settings will prevent or slow progress. */
export function warnings({ n, graph }: Pick<Host, 'n' | 'graph'>, values: Values): string[] {
  const voters = targetVoterCount(n, values);
  return [
    ...warnAboutSize(n, voters, values),
    ...warnAboutGraph(graph, voters),
    ...warnAboutElections(voters, values),
  ];
}

function warnAboutSize(n: number, voters: number, values: Values): string[] {
  const found: string[] = [];
  if (values.servers > n)
    found.push(`There are only ${n} agents, so ${n} servers vote instead of ${values.servers}.`);
  if (voters === 1) found.push('A single server tolerates no crashes.');
  else if (voters === 2) found.push('Two servers tolerate no crashes, because a majority needs both.');
  else if (voters % 2 === 0)
    found.push(
      `A cluster of ${voters} servers is no more fault-tolerant than a cluster of ${voters - 1}: a majority of ${voters} is ${voters / 2 + 1}.`,
    );
  if (voters > MANY_VOTERS)
    found.push(
      `Every command goes from the leader to ${n - 1} others and back; Raft is meant for a handful of servers.`,
    );
  return found;
}

function warnAboutGraph(graph: Graph, voters: number): string[] {
  const { count, of: componentOf, sizes } = components(graph);
  if (count <= 1) return [];
  const votersByComponent = new Int32Array(count);
  for (let agent = 0; agent < voters; agent++) votersByComponent[componentOf[agent]] += 1;
  const majorityComponent = votersByComponent.findIndex((inComponent) => 2 * inComponent > voters);
  if (majorityComponent < 0)
    return [
      `The graph has ${count} components and none holds a majority of the ${voters} servers: no leader can be elected.`,
    ];
  return [
    `The graph has ${count} components; only the one with a majority of the servers (${sizes[majorityComponent]} agents) can make progress.`,
  ];
}

function warnAboutElections(voters: number, values: Values): string[] {
  const found: string[] = [];
  if (values.electionTimeoutMax < values.electionTimeoutMin)
    found.push(
      'The maximum election timeout is below the minimum, so all timeouts use the minimum and split votes will repeat.',
    );
  else if (values.electionTimeoutMax === values.electionTimeoutMin && voters > 2)
    found.push(
      'All election timeouts are equal, so servers become candidates together and repeatedly split the vote.',
    );
  if (values.heartbeatSeconds >= values.electionTimeoutMin)
    found.push(
      'The heartbeat interval is not below the election timeout, so healthy leaders will be deposed.',
    );
  if (values.diskSeconds >= values.electionTimeoutMin && voters > 1)
    found.push('Disk writes take longer than the election timeout, so few elections will complete.');
  if (values.leaderAtStart >= voters)
    found.push(
      `Agent ${values.leaderAtStart} cannot be the initial leader because it is not a voting server.`,
    );
  return found;
}
