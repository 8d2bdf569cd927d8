import type { Protocol } from '../../../../contract/protocol.ts';
import { ratio } from '../../../../math/ratio.ts';
import type { params } from './params.ts';
import { COORDINATOR, type State } from './state.ts';

type TwoPhaseProtocol = Protocol<typeof params, State>;

const CATEGORIES = ['idle', 'prepared', 'blocked', 'coordinator'];

export const channels: TwoPhaseProtocol['channels'] = [
  {
    id: 'state',
    label: 'State',
    categories: CATEGORIES,
    colours: ['grey', 'paleBlue', 'wrong', 'ink'],
    read: ({ participants }, { alive }) =>
      participants.map(({ prepared }, agent) => {
        if (agent === COORDINATOR) return 3;
        if (prepared.size === 0) return 0;
        return alive[COORDINATOR] === 0 ? 2 : 1;
      }),
  },
  {
    id: 'prepared',
    label: 'Prepared transactions',
    read: ({ participants }) => participants.map(({ prepared }) => prepared.size),
  },
  {
    id: 'committed',
    label: 'Committed',
    read: ({ participants }) => participants.map(({ applied }) => applied),
  },
];

export const metrics: TwoPhaseProtocol['metrics'] = [
  {
    id: 'committed',
    label: 'Committed transactions',
    unit: '',
    help: 'Transactions that were committed.',
    better: 'more',
    primary: true,
    read: ({ committed }) => committed,
  },
  {
    id: 'aborted',
    label: 'Aborted transactions',
    unit: '',
    help: 'Transactions that the coordinator aborted.',
    read: ({ aborted }) => aborted,
  },
  {
    id: 'latency',
    label: 'Commit latency',
    unit: 's',
    help: 'Mean time from a request until the first participant commits.',
    better: 'less',
    primary: true,
    count: ({ committed }) => committed,
    read: ({ committed, latencySum }) => ratio(latencySum, committed),
  },
  {
    id: 'blocked',
    label: 'Blocked participants',
    unit: '',
    help: 'Prepared participants waiting for a crashed coordinator.',
    better: 'less',
    read: (state, { alive }) => countBlocked(state, alive),
  },
  {
    id: 'in-doubt',
    label: 'Longest time in doubt',
    unit: 's',
    help: 'The longest that a participant has waited, or is still waiting, for the decision after voting to commit.',
    better: 'less',
    read: ({ participants, longestDoubt }, { now }) =>
      // A map keeps the order of insertion, so its first value is the earliest.
      participants.reduce(
        (longest, { preparedAt }) => Math.max(longest, now - (preparedAt.values().next().value ?? now)),
        longestDoubt,
      ),
  },
];

export const verdict: TwoPhaseProtocol['verdict'] = (state, host) => {
  if (host.alive[COORDINATOR] === 1) return null;
  const blocked = countBlocked(state, host.alive);
  return {
    state: 'stalled',
    text: `The coordinator, agent ${COORDINATOR}, is down${blocked > 0 ? ` and ${blocked} prepared participants are blocked` : ''}.`,
  };
};

export const warnings: TwoPhaseProtocol['warnings'] = ({ n }) =>
  n > 100
    ? [`Every transaction takes ${4 * (n - 1)} messages, all of them through agent ${COORDINATOR}.`]
    : [];

function countBlocked({ participants }: State, alive: Uint8Array): number {
  if (alive[COORDINATOR] === 1) return 0;
  let count = 0;
  participants.forEach((participant, agent) => {
    if (alive[agent] && participant.prepared.size > 0) count += 1;
  });
  return count;
}
