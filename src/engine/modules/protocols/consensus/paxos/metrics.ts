// What Paxos reports: per-agent values for the views (channels), metrics, and the verdict on a stalled run.
// A ballot is round × n + proposer, so dividing it by n gives its round.

import { formatNumber, formatQuantity } from '../../../../contract/format.ts';
import type { Host } from '../../../../contract/host.ts';
import type { Protocol } from '../../../../contract/protocol.ts';
import { commitLatencyMetric, committedMetric } from '../../shared/replicatedLog/leader.ts';
import { roundTripSeconds } from './explanation.ts';
import type { params, Values } from './params.ts';
import { roundOf, type State } from './state.ts';

type PaxosProtocol = Protocol<typeof params, State>;

/** The first three are indexed by a server's role. */
const ROLES = ['acceptor', 'preparing', 'leader', 'learner'];
const LEARNER = 3;

/**
 * Paxos is reported as stalled after this many election timeouts without a leader that reaches a majority.
 */
const STALLED_TIMEOUTS = 10;

export const channels: PaxosProtocol['channels'] = [
  {
    id: 'role',
    label: 'Role',
    categories: ROLES,
    colours: ['grey', 'paleBlue', 'ink', 'cyan'],
    meanings: { main: 2, isElected: true },
    read: ({ servers, acceptors }) => servers.map(({ role }, agent) => (agent < acceptors ? role : LEARNER)),
  },
  {
    id: 'ballot',
    label: 'Promised round',
    read: ({ servers }, { n }) => servers.map(({ promisedBallot }) => roundOf(promisedBallot, n)),
  },
  {
    id: 'executed',
    label: 'Slots executed',
    read: ({ servers }) => servers.map(({ slotOut }) => slotOut),
  },
  {
    id: 'open',
    label: 'Pending proposals',
    read: ({ servers }) => servers.map(({ proposals }) => proposals.size),
  },
];

export const metrics: PaxosProtocol['metrics'] = [
  committedMetric('Commands that a majority has accepted and some agent has executed.'),
  commitLatencyMetric('Mean time from submitting a command to its first execution.'),
  {
    id: 'ballots',
    label: 'Ballots started',
    unit: '',
    help: 'Total ballots started.',
    read: ({ ballots }) => ballots,
  },
  {
    id: 'round',
    label: 'Highest round',
    unit: '',
    help: 'Highest round that any acceptor has promised.',
    read: ({ servers }, { n }) =>
      servers.reduce((highest, { promisedBallot }) => Math.max(highest, roundOf(promisedBallot, n)), 0),
  },
  {
    id: 'timeout',
    label: 'Mean timeout',
    unit: 's',
    help: 'Mean time that an agent waits before it starts a higher ballot.',
    read: (_state, _host, { timeoutMin, timeoutMax }) => (timeoutMin + Math.max(timeoutMin, timeoutMax)) / 2,
  },
  {
    id: 'roundTrip',
    label: 'Round trip',
    unit: 's',
    help: 'Mean time from sending Prepare until a promise arrives, over one link.',
    read: (_state, host, values) => roundTripSeconds(host, values),
  },
];

export const verdict: PaxosProtocol['verdict'] = (state, host, values) => {
  const silence = host.now - state.lastQuorumAt;
  if (silence <= STALLED_TIMEOUTS * values.timeoutMax) return null;
  return {
    state: 'stalled',
    text: `No leader has held a majority for ${formatQuantity(silence, 's')}: ${explainStall(state, host, values)}.`,
  };
};

/** The likeliest reason that no leader reaches a majority, as the end of a sentence. */
function explainStall({ acceptors }: State, host: Host, values: Values): string {
  let alive = 0;
  for (let agent = 0; agent < acceptors; agent++) alive += host.alive[agent];
  if (2 * alive <= acceptors)
    return `only ${alive} of ${acceptors} acceptors are up, which is not a majority`;
  // `touched` is false in a healthy network.
  if (host.links.touched) return 'links are cut, and no acceptor reaches a majority';
  const twoRoundTrips = 4 * (host.expectedLatencySeconds + values.diskSeconds);
  return twoRoundTrips > values.timeoutMin
    ? `the two phases take ${formatNumber(twoRoundTrips)} s, but the election timeout is only ${values.timeoutMin} to ${values.timeoutMax} s`
    : 'proposers keep pre-empting each other';
}
