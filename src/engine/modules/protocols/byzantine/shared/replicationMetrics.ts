// Metrics, stall diagnosis and warnings shared by PBFT and HotStuff.

import { HONEST, type Host } from '../../../../contract/host.ts';
import type { Metric } from '../../../../contract/metric.ts';
import { UNANSWERED_COMMANDS } from '../../../../contract/protocol.ts';
import { components } from '../../../../math/graphs/components.ts';
import { ratio } from '../../../../math/ratio.ts';
import type { History } from '../../shared/replicatedLog/history.ts';
import { countApplied, type Sessions } from '../../shared/replicatedLog/sessions.ts';
import { adversaryClient } from './adversary.ts';
import type { Clients } from './clients.ts';
import { countCommands, type Executed } from './executed.ts';
import { byzantineQuorum, maxFaulty } from './quorums.ts';

interface ReplicatedState {
  history: History<Executed>;
  executedRequests: Sessions;
  clients: Clients;
  /** Message counts by kind. */
  sent: ArrayLike<number>;
  /** When an honest replica last executed something new. */
  lastProgressAt: number;
}

const countRealCommands = ({ history, executedRequests }: ReplicatedState, host: Host): number =>
  countCommands(history) - countApplied(executedRequests, adversaryClient(host));

/** `messagesHelpSuffix` is appended to the help text of "Messages per command". */
export const replicationMetrics = (messagesHelpSuffix = ''): readonly Metric<ReplicatedState>[] => [
  {
    id: 'committed',
    label: 'Committed commands',
    cumulative: true,
    unit: '',
    help: 'Commands executed in order by an honest replica, without those that Byzantine replicas invent.',
    better: 'more',
    primary: true,
    read: countRealCommands,
  },
  {
    id: 'latency',
    label: 'Client latency',
    unit: 's',
    help: 'Mean time from a request until the client has f + 1 matching replies.',
    leavesOut: UNANSWERED_COMMANDS,
    better: 'less',
    primary: true,
    count: ({ clients }) => clients.completed,
    read: ({ clients }) => ratio(clients.latencySum, clients.completed),
  },
  {
    id: 'messagesEach',
    label: 'Messages per command',
    unit: '',
    better: 'less',
    help: `Protocol and client messages divided by commands executed${messagesHelpSuffix}.`,
    kind: 'cost',
    leavesOut: UNANSWERED_COMMANDS,
    count: countRealCommands,
    read(state, host) {
      const messages = Array.from(state.sent).reduce((sum, count) => sum + count, 0);
      return ratio(messages, countRealCommands(state, host));
    },
  },
];

/**
 * How long a client at an honest agent has waited with nothing being executed. -Infinity if no client is
 * waiting.
 */
export function secondsWithoutProgress({ clients, lastProgressAt }: ReplicatedState, host: Host): number {
  let oldestSubmittedAt = Infinity;
  for (let agent = 0; agent < host.n; agent++) {
    if (!host.alive[agent] || host.byzantine[agent] !== HONEST) continue;
    // Pending requests are in order of submission.
    const [first] = clients.pending[agent].values();
    if (first) oldestSubmittedAt = Math.min(oldestSubmittedAt, first.request.submittedAt);
  }
  return host.now - Math.max(lastProgressAt, oldestSubmittedAt);
}

/** Why the honest replicas cannot form a quorum, or null if they can. */
export function explainMissingQuorum(host: Host): string | null {
  const quorum = byzantineQuorum(host.n);
  const honest = Array.from({ length: host.n }, (_, agent) => agent).filter(
    (agent) => host.alive[agent] && host.byzantine[agent] === HONEST,
  );
  if (honest.length < quorum)
    return `${honest.length} honest replicas are running, but a quorum needs ${quorum}`;
  let mostReachable = 0;
  for (let agent = 0; agent < host.n; agent++) {
    // The distance is 0 if there is no path.
    const reachable = honest.filter((other) => other === agent || host.links.distance(agent, other) > 0);
    mostReachable = Math.max(mostReachable, reachable.length);
  }
  return mostReachable < quorum
    ? `no replica reaches more than ${mostReachable} honest replicas, but a quorum needs ${quorum}`
    : null;
}

/** Warnings about the number of replicas and the graph, together with the protocol's own. */
export function replicaWarnings(
  { n, graph }: Pick<Host, 'n' | 'graph'>,
  protocolWarnings: readonly string[],
): string[] {
  const found: string[] = [];
  const f = maxFaulty(n);
  const minReplicas = 3 * f + 1;
  if (f === 0)
    found.push(
      `${n} ${n === 1 ? 'replica tolerates' : 'replicas tolerate'} no Byzantine faults: tolerating f needs 3f + 1 replicas, so at least 4.`,
    );
  else if (n > minReplicas)
    found.push(
      `${n} replicas tolerate ${f} ${f === 1 ? 'Byzantine fault' : 'Byzantine faults'}, the same as ${minReplicas} replicas.`,
    );
  found.push(...protocolWarnings);
  const { count } = components(graph);
  if (count > 1)
    found.push(
      `The graph has ${count} components; only one with ${byzantineQuorum(n)} honest replicas can make progress.`,
    );
  return found;
}
