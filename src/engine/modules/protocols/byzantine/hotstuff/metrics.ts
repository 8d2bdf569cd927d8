import { HONEST, type Host } from '../../../../contract/host.ts';
import type { Protocol } from '../../../../contract/protocol.ts';
import {
  explainMissingQuorum,
  replicationMetrics,
  replicaWarnings,
  secondsWithoutProgress,
} from '../shared/replicationMetrics.ts';
import type { HotStuffParams, Values } from './params.ts';
import { leaderOfView } from './rules.ts';
import type { State } from './state.ts';

type HotStuffProtocol = Protocol<HotStuffParams, State>;

/** HotStuff is reported as stalled after this many view timeouts without an execution. */
const STALLED_VIEWS = 40;

export const channels: HotStuffProtocol['channels'] = [
  {
    id: 'role',
    label: 'Role',
    categories: ['replica', 'leader', 'Byzantine', 'Byzantine leader'],
    colours: ['grey', 'ink', 'wrong', 'wrong'],
    read: ({ replicas }, { n, byzantine }, values) =>
      replicas.map(
        ({ view }, agent) =>
          (byzantine[agent] !== HONEST ? 2 : 0) + (leaderOfView({ n, values }, view) === agent ? 1 : 0),
      ),
  },
  { id: 'view', label: 'View', read: ({ replicas }) => replicas.map(({ view }) => view) },
  {
    id: 'committed',
    label: 'Committed height',
    read: ({ replicas }) => replicas.map(({ lastExecuted }) => lastExecuted.height),
  },
  {
    id: 'locked',
    label: 'Locked view',
    read: ({ replicas }) => replicas.map(({ lockedQC }) => lockedQC.view),
  },
];

export const metrics: HotStuffProtocol['metrics'] = [
  ...replicationMetrics(),
  {
    id: 'view',
    label: 'View',
    unit: '',
    help: 'The highest view that an honest replica has entered.',
    read: ({ highestView }) => highestView,
  },
  {
    id: 'certificates',
    label: 'Certificates formed',
    unit: '',
    help: 'Quorum certificates that honest replicas have accepted: three for a block in the basic protocol, and one in the chained one.',
    cumulative: true,
    read: ({ certificates }) => certificates,
  },
  {
    id: 'timeouts',
    label: 'View timeouts',
    unit: '',
    help: 'View timeouts at honest replicas, divided by the number of replicas.',
    read: ({ timeouts }, { n }) => timeouts / n,
  },
];

export const createVerdict =
  (chained: boolean): HotStuffProtocol['verdict'] =>
  (state, host, values) => {
    const silence = secondsWithoutProgress(state, host);
    if (!(silence > STALLED_VIEWS * values.timeoutDelays * host.expectedLatencySeconds)) return null;
    return {
      state: 'stalled',
      text: `No command has been executed for ${silence.toFixed(1)} s: ${explainStall(host, chained, values)}.`,
    };
  };

export const createWarnings =
  (chained: boolean): HotStuffProtocol['warnings'] =>
  (host, { tenure }) =>
    replicaWarnings(
      host,
      chained && tenure < 4 && host.n > 1 && host.n < 7
        ? [
            'With so few rotating leaders, one silent replica would break every three-chain and nothing would commit.',
          ]
        : [],
    );

function explainStall(host: Host, chained: boolean, { tenure }: Values): string {
  const quorumProblem = explainMissingQuorum(host);
  if (quorumProblem !== null) return quorumProblem;
  const hasFaultyReplica = host.alive.some((up, agent) => up === 0 || host.byzantine[agent] !== HONEST);
  if (chained && tenure < 4 && hasFaultyReplica)
    return 'a commit needs three consecutive views, and one of their leaders is silent';
  return 'views time out before the leader forms its certificates';
}
