import { type Protocol, UNANSWERED_COMMANDS } from '../../../../contract/protocol.ts';
import { ratio } from '../../../../math/ratio.ts';
import type { params } from './params.ts';
import { COORDINATOR, type State } from './state.ts';

type TwoPhaseProtocol = Protocol<typeof params, State>;

/** Indices into the categories of the `state` channel. */
const IDLE = 0;
const PREPARED = 1;
const BLOCKED = 2;
const COORDINATING = 3;

export const channels: TwoPhaseProtocol['channels'] = [
  {
    id: 'state',
    label: 'State',
    categories: ['idle', 'prepared', 'blocked', 'coordinator'],
    colours: ['grey', 'paleBlue', 'wrong', 'ink'],
    meanings: { main: 3, isElected: true },
    read: ({ participants }, { alive }) =>
      participants.map(({ prepared }, agent) => {
        if (agent === COORDINATOR) return COORDINATING;
        if (prepared.size === 0) return IDLE;
        return alive[COORDINATOR] === 0 ? BLOCKED : PREPARED;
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
    read: ({ committedAnywhere }) => committedAnywhere,
  },
  {
    id: 'aborted',
    label: 'Aborted transactions',
    unit: '',
    better: 'less',
    help: 'Transactions that the coordinator aborted.',
    read: ({ aborted }) => aborted,
  },
  {
    id: 'latency',
    label: 'Commit latency',
    unit: 's',
    help: 'Mean time from a request until the first participant commits.',
    leavesOut: UNANSWERED_COMMANDS,
    better: 'less',
    primary: true,
    count: ({ committedAnywhere }) => committedAnywhere,
    read: ({ committedAnywhere, latencySum }) => ratio(latencySum, committedAnywhere),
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
    read: (state, { now }) => measureLongestDoubt(state, now),
  },
];

export const verdict: TwoPhaseProtocol['verdict'] = (state, host) => {
  if (host.alive[COORDINATOR] === 1) return null;
  const blocked = countBlocked(state, host.alive);
  const consequence = blocked > 0 ? ` and ${blocked} prepared participants are blocked` : '';
  return { state: 'stalled', text: `The coordinator is down${consequence}.` };
};

const MAX_PRACTICAL_AGENTS = 100;

export const warnings: TwoPhaseProtocol['warnings'] = ({ n }) =>
  n > MAX_PRACTICAL_AGENTS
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

function measureLongestDoubt({ participants, longestDoubt }: State, now: number): number {
  let longest = longestDoubt;
  for (const { preparedAt } of participants) {
    // A map keeps the order of insertion, so its first value is the earliest.
    const [earliest = now] = preparedAt.values();
    longest = Math.max(longest, now - earliest);
  }
  return longest;
}
