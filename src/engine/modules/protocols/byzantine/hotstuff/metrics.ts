import { formatQuantity } from '../../../../contract/format.ts';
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

/** The chained protocol needs this many consecutive views to commit a block: its own and three more. */
const VIEWS_PER_COMMIT = 4;

/** Up to this many replicas, the user is warned if a commit depends on several leaders. */
const MAX_SMALL_GROUP = 6;

/** Indices into the categories of the `role` channel. */
const REPLICA = 0;
const LEADER = 1;
const BYZANTINE = 2;
const BYZANTINE_LEADER = 3;

export const channels: HotStuffProtocol['channels'] = [
  {
    id: 'role',
    label: 'Role',
    categories: ['replica', 'leader', 'Byzantine', 'Byzantine leader'],
    colours: ['grey', 'ink', 'wrong', 'wrong'],
    meanings: { main: 1, isElected: true, byzantine: 2 },
    read: ({ replicas }, { n, byzantine }, values) =>
      replicas.map(({ view }, agent) => {
        const isLeader = leaderOfView({ n, values }, view) === agent;
        if (byzantine[agent] !== HONEST) return isLeader ? BYZANTINE_LEADER : BYZANTINE;
        return isLeader ? LEADER : REPLICA;
      }),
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
    better: 'less',
    help: 'View timeouts at honest replicas, divided by the number of replicas.',
    read: ({ timeouts }, { n }) => timeouts / n,
  },
];

export function createVerdict(chained: boolean): HotStuffProtocol['verdict'] {
  return (state, host, values) => {
    const silence = secondsWithoutProgress(state, host);
    const isStalled = silence > STALLED_VIEWS * values.timeoutDelays * host.expectedLatencySeconds;
    if (!isStalled) return null;
    return {
      state: 'stalled',
      text: `No command has been executed for ${formatQuantity(silence, 's')}: ${explainStall(host, chained, values)}.`,
    };
  };
}

export function createWarnings(chained: boolean): HotStuffProtocol['warnings'] {
  return (host, values) => {
    const isSmallGroup = host.n > 1 && host.n <= MAX_SMALL_GROUP;
    if (!isSmallGroup || !commitNeedsSeveralLeaders(chained, values)) return replicaWarnings(host, []);
    return replicaWarnings(host, [
      'With so few rotating leaders, one silent replica would break every three-chain and nothing would commit.',
    ]);
  };
}

/** `tenure` is the number of consecutive views that one replica leads. */
const commitNeedsSeveralLeaders = (chained: boolean, { tenure }: Values): boolean =>
  chained && tenure < VIEWS_PER_COMMIT;

function explainStall(host: Host, chained: boolean, values: Values): string {
  const quorumProblem = explainMissingQuorum(host);
  if (quorumProblem !== null) return quorumProblem;
  const hasFaultyReplica = host.alive.some((up, agent) => up === 0 || host.byzantine[agent] !== HONEST);
  if (commitNeedsSeveralLeaders(chained, values) && hasFaultyReplica)
    return 'a commit needs three consecutive views, and one of their leaders is silent';
  return 'views time out before the leader forms its certificates';
}
