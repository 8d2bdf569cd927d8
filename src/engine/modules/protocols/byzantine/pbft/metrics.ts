import { formatQuantity } from '../../../../contract/format.ts';
import { HONEST, type Host } from '../../../../contract/host.ts';
import type { Protocol } from '../../../../contract/protocol.ts';
import {
  explainMissingQuorum,
  replicationMetrics,
  replicaWarnings,
  secondsWithoutProgress,
} from '../shared/replicationMetrics.ts';
import type { params } from './params.ts';
import { isPrimary, type State } from './state.ts';

type PbftProtocol = Protocol<typeof params, State>;

/** PBFT is reported as stalled after this many view-change timeouts without an execution. */
const STALLED_TIMEOUTS = 20;

/** Above this many replicas, the user is warned that the simulation will be slow. */
const SLOW_REPLICAS = 150;

/** Indices into the categories of the `role` channel. */
const BACKUP = 0;
const PRIMARY = 1;
const CHANGING_VIEW = 2;
const BYZANTINE = 3;
const BYZANTINE_PRIMARY = 4;

export const channels: PbftProtocol['channels'] = [
  {
    id: 'role',
    label: 'Role',
    categories: ['backup', 'primary', 'changing view', 'Byzantine', 'Byzantine primary'],
    colours: ['grey', 'ink', 'paleBlue', 'wrong', 'wrong'],
    meanings: { main: 1, isElected: true, byzantine: 3 },
    read: ({ replicas }, { n, byzantine }) =>
      replicas.map((replica, agent) => {
        const primary = isPrimary(n, agent, replica);
        if (byzantine[agent] !== HONEST) return primary ? BYZANTINE_PRIMARY : BYZANTINE;
        if (!replica.active) return CHANGING_VIEW;
        return primary ? PRIMARY : BACKUP;
      }),
  },
  { id: 'view', label: 'View', read: ({ replicas }) => replicas.map(({ view }) => view) },
  {
    id: 'executed',
    label: 'Last executed',
    read: ({ replicas }) => replicas.map(({ lastExecuted }) => lastExecuted),
  },
  {
    id: 'waiting',
    label: 'Pending requests',
    read: ({ replicas }) => replicas.map(({ pendingRequests }) => pendingRequests.size),
  },
];

export const metrics: PbftProtocol['metrics'] = [
  ...replicationMetrics('; 2n² − n + 1 without batching'),
  {
    id: 'viewChanges',
    label: 'View changes',
    unit: '',
    better: 'less',
    help: 'New views entered by honest replicas, divided by the number of replicas.',
    read: ({ viewChanges }, { n }) => viewChanges / n,
  },
  {
    id: 'view',
    label: 'View',
    unit: '',
    help: 'The highest view requested by an honest replica.',
    read: ({ highestView }) => highestView,
  },
];

export const verdict: PbftProtocol['verdict'] = (state, host, values) => {
  const limit = STALLED_TIMEOUTS * values.timeoutDelays * host.expectedLatencySeconds;
  // Studies call this after every event, and `secondsWithoutProgress` visits every client.
  if (host.now - state.lastProgressAt <= limit) return null;
  const silence = secondsWithoutProgress(state, host);
  if (!(silence > limit)) return null;
  return {
    state: 'stalled',
    text: `No command has been executed for ${formatQuantity(silence, 's')}: ${explainStall(state, host)}.`,
  };
};

export const warnings: PbftProtocol['warnings'] = (host) =>
  replicaWarnings(
    host,
    host.n > SLOW_REPLICAS
      ? [`Every command costs about 2n² = ${2 * host.n * host.n} messages, so the simulation will be slow.`]
      : [],
  );

function explainStall({ replicas }: State, host: Host): string {
  const quorumProblem = explainMissingQuorum(host);
  if (quorumProblem !== null) return quorumProblem;
  const changing = replicas.filter(({ active }) => !active).length;
  return changing > 0
    ? `${changing} replicas are in a view change`
    : 'message latency exceeds the replicas’ timeout';
}
