import { integer, type ValuesOf } from '../../../../contract/params.ts';
import { components } from '../../../../math/graphs/components.ts';
import { diskParams } from '../../shared/replicatedLog/disk.ts';
import type { Host } from '../../../../contract/host.ts';
import {
  batchParam,
  heartbeatParam,
  initialLeaderParam,
  maxTimeoutParam,
  minTimeoutParam,
} from '../../shared/replicatedLog/leader.ts';

/** Times are in simulated seconds. */
export const params = {
  acceptors: integer({
    label: 'Acceptors',
    help: 'Number of agents, starting from agent 0, that vote and may lead. The rest are learners. 0 means all.',
    zeroLabel: 'All',
    default: 0,
    min: 0,
    max: 1000,
    countsAgents: 'all',
  }),
  timeoutMin: minTimeoutParam(
    'timeoutMax',
    'Lower bound of the random time without a leader after which an acceptor starts a higher ballot.',
  ),
  timeoutMax: maxTimeoutParam(
    'timeoutMin',
    'Upper bound of the timeout. A wider range makes duelling proposers less likely.',
  ),
  heartbeatSeconds: heartbeatParam(
    'Time between leader heartbeats, which also retransmit unacknowledged proposals.',
  ),
  batch: batchParam('Maximum number of slots per retransmission or catch-up message.'),
  ...diskParams,
  leaderAtStart: initialLeaderParam(
    'The acceptor that starts with phase 1 complete. None (-1) starts with an election.',
  ),
};

export type Values = ValuesOf<typeof params>;

const MAX_PRACTICAL_ACCEPTORS = 25;

export const countAcceptors = ({ acceptors }: Values, n: number): number =>
  acceptors === 0 ? n : Math.min(acceptors, n);

/** Explains which settings will prevent or slow progress. */
export function warnings({ n, graph }: Pick<Host, 'n' | 'graph'>, values: Values): string[] {
  const found: string[] = [];
  const acceptors = countAcceptors(values, n);
  if (acceptors === 1) found.push('A single acceptor tolerates no crashes.');
  else if (acceptors % 2 === 0)
    found.push(
      `A cluster of ${acceptors} acceptors is no more fault-tolerant than a cluster of ${acceptors - 1}: a majority of ${acceptors} is ${acceptors / 2 + 1}.`,
    );
  if (acceptors > MAX_PRACTICAL_ACCEPTORS)
    found.push(`Every command takes ${3 * (n - 1)} messages; Paxos is meant for a handful of acceptors.`);
  if (components(graph).count > 1)
    found.push(
      'The graph is disconnected; only a component with a majority of the acceptors can make progress.',
    );
  if (values.timeoutMax <= values.timeoutMin && acceptors > 2)
    found.push('All election timeouts are equal, so proposers may keep pre-empting each other.');
  if (values.diskSeconds >= values.timeoutMin && acceptors > 1)
    found.push('Disk writes take longer than the election timeout, so few ballots will complete.');
  if (values.heartbeatSeconds >= values.timeoutMin)
    found.push(
      'The heartbeat interval is not below the election timeout, so healthy leaders will be pre-empted.',
    );
  return found;
}
