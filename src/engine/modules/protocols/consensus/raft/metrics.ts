import { formatNumber, formatQuantity } from '../../../../contract/format.ts';
import { degree } from '../../../../contract/graph.ts';
import type { Host } from '../../../../contract/host.ts';
import type { Protocol } from '../../../../contract/protocol.ts';
import { commitLatencyMetric, committedMetric } from '../../shared/replicatedLog/leader.ts';
import { isVoter, lastLogIndex, latestConfiguration } from './log.ts';
import type { params, Values } from './params.ts';
import { FOLLOWER, type State } from './state.ts';

type RaftProtocol = Protocol<typeof params, State>;

/** The category of a non-voting follower in the `role` channel. The other categories equal a server's role. */
const OBSERVER = 4;

/** Raft is reported as stalled after this many election timeouts without a leader that reaches a majority. */
const STALLED_TIMEOUTS = 10;

export const channels: RaftProtocol['channels'] = [
  {
    id: 'role',
    label: 'Role',
    categories: ['follower', 'pre-candidate', 'candidate', 'leader', 'observer'],
    colours: ['grey', 'paleBlue', 'blue', 'ink', 'cyan'],
    meanings: { main: 3, isElected: true },
    read: ({ servers }) =>
      servers.map(({ role, log }, agent) =>
        role !== FOLLOWER || isVoter(latestConfiguration(log), agent) ? role : OBSERVER,
      ),
  },
  { id: 'term', label: 'Term', read: ({ servers }) => servers.map(({ currentTerm }) => currentTerm) },
  { id: 'log', label: 'Log length', read: ({ servers }) => servers.map(({ log }) => lastLogIndex(log)) },
  {
    id: 'commit',
    label: 'Commit index',
    read: ({ servers }) => servers.map(({ commitIndex }) => commitIndex),
  },
];

export const metrics: RaftProtocol['metrics'] = [
  committedMetric('Commands that a majority has stored and some server has applied.'),
  commitLatencyMetric('Mean time from submitting a command until it is first applied.'),
  {
    id: 'elections',
    label: 'Elections started',
    unit: '',
    help: 'Total number of times a server became a candidate.',
    read: ({ elections }) => elections,
  },
  {
    id: 'term',
    label: 'Term',
    unit: '',
    help: 'The highest term that any server has reached.',
    read: ({ servers }) => servers.reduce((highest, { currentTerm }) => Math.max(highest, currentTerm), 0),
  },
  {
    id: 'leaderless',
    label: 'Time without a leader',
    unit: 's',
    help: 'Total time during which no running server was leader.',
    better: 'less',
    read: (state, { now }) => totalLeaderlessSeconds(state, now),
  },
  {
    id: 'overwritten',
    label: 'Entries overwritten after reaching a majority',
    short: 'Entries lost',
    unit: '',
    better: 'less',
    help: 'Uncommitted entries that a majority had stored when a later leader replaced them.',
    read: ({ majorityOverwrites }) => majorityOverwrites,
  },
];

export const verdict: RaftProtocol['verdict'] = (state, host, values) => {
  const silence = host.now - state.lastQuorumAt;
  if (silence <= STALLED_TIMEOUTS * values.electionTimeoutMax) return null;
  return {
    state: 'stalled',
    text: `No leader has held a majority for ${formatQuantity(silence, 's')}: ${explainStall(state, host, values)}.`,
  };
};

const totalLeaderlessSeconds = (
  { currentLeader, leaderlessSeconds, leaderlessSince }: State,
  now: number,
): number => leaderlessSeconds + (currentLeader < 0 ? now - leaderlessSince : 0);

/** The likeliest reason that no leader reaches a majority, as the end of a sentence. */
function explainStall({ servers }: State, host: Host, values: Values): string {
  let mostAdvanced = servers[0];
  for (const server of servers) if (server.commitIndex > mostAdvanced.commitIndex) mostAdvanced = server;
  const { voters } = latestConfiguration(mostAdvanced.log);
  const alive = voters.filter((voter) => host.alive[voter] === 1);
  if (2 * alive.length <= voters.length)
    return `only ${alive.length} of ${voters.length} servers are up, which is not a majority`;
  const mostReachable = countMostReachable(host, alive, voters.length);
  if (2 * mostReachable <= voters.length)
    return `no server reaches more than ${mostReachable} of ${voters.length}, which is not a majority`;
  const roundTrip = 2 * (host.expectedLatencySeconds + values.diskSeconds);
  if (roundTrip > values.electionTimeoutMin / 2)
    return `a RequestVote round trip takes ${formatNumber(roundTrip)} s, but the election timeout is ${formatNumber(values.electionTimeoutMin)} to ${formatNumber(values.electionTimeoutMax)} s`;
  return 'elections keep splitting the vote';
}

/** The most running voters that any one of them reaches, itself included. It stops on finding a majority. */
function countMostReachable(host: Host, alive: readonly number[], voterCount: number): number {
  let mostReachable = 1;
  const counted = new Set<number>();
  for (const voter of alive) {
    if (counted.has(voter) || degree(host.graph, voter) === 0) continue;
    const reached = alive.filter((other) => other === voter || host.links.joins(voter, other));
    mostReachable = Math.max(mostReachable, reached.length);
    if (2 * mostReachable > voterCount) break;
    // With multi-hop routing, servers that reach each other all reach the same set.
    if (!host.graph.complete) for (const other of reached) counted.add(other);
  }
  return mostReachable;
}
