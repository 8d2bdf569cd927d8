// The values by which the page can colour SWIM's agents. Agent a's entry for member m is at index a × n + m.

import { type Channel, perAgent } from '../../../../contract/channel.ts';
import { type Host, NO_AGENT } from '../../../../contract/host.ts';
import { ALIVE, DEAD, SUSPECT, type SwimState } from './state.ts';

/** The member that crashed last and is still down, or NO_AGENT. */
export function findLatestCrash({ crashedAt }: SwimState, host: Host): number {
  let latest = NO_AGENT;
  for (let member = 0; member < host.n; member++)
    if (!host.alive[member] && (latest === NO_AGENT || crashedAt[member] > crashedAt[latest]))
      latest = member;
  return latest;
}

/** The status that each agent lists for the member that crashed last. ALIVE if no member is down. */
export function readBeliefs(state: SwimState, host: Host): Float32Array {
  const latest = findLatestCrash(state, host);
  return perAgent(host, (agent) => (latest === NO_AGENT ? ALIVE : state.status[agent * host.n + latest]));
}

/** The worst status that any running agent lists for a member. */
function worstStatus({ deadBy, suspectedBy }: SwimState, member: number): number {
  if (deadBy[member] > 0) return DEAD;
  return suspectedBy[member] > 0 ? SUSPECT : ALIVE;
}

/** The `role` channel has a category for each status of a running member, and then for each of a crashed one. */
const FIRST_DOWN_CATEGORY = 3;

export const channels: readonly Channel<SwimState>[] = [
  {
    id: 'role',
    label: 'Membership status',
    categories: [
      'alive',
      'falsely suspected',
      'falsely declared dead',
      'down, undetected',
      'down and suspected',
      'down and declared dead',
    ],
    colours: ['grey', 'wrong', 'purple', 'cyan', 'ochre', 'blue'],
    meanings: { down: [3, 4, 5] },
    read: (state, host) =>
      perAgent(host, (member) => (host.alive[member] ? 0 : FIRST_DOWN_CATEGORY) + worstStatus(state, member)),
  },
  {
    id: 'incarnation',
    label: 'Incarnation',
    read: ({ incarnation }, host) => perAgent(host, (member) => incarnation[member * host.n + member]),
  },
  { id: 'health', label: 'Local health multiplier', read: ({ health }) => health },
  {
    id: 'belief',
    label: 'Crash belief',
    // In the order of the statuses ALIVE, SUSPECT and DEAD.
    categories: ['sees no crash', 'suspects a crash', 'knows of the crash'],
    colours: ['grey', 'paleBlue', 'blue'],
    read: readBeliefs,
  },
];
