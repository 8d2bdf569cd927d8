import { type Channel, perAgent } from '../../../../contract/channel.ts';
import type { Host } from '../../../../contract/host.ts';
import { ALIVE, type SwimState } from './state.ts';

/** The member that crashed last and is still down, or -1. */
export function findLatestCrash({ crashedAt }: SwimState, host: Host): number {
  let latest = -1;
  for (let member = 0; member < host.n; member++)
    if (!host.alive[member] && (latest < 0 || crashedAt[member] > crashedAt[latest])) latest = member;
  return latest;
}

/** The status that each agent lists for the member that crashed last. ALIVE if no member is down. */
export function readBeliefs(state: SwimState, host: Host): Float32Array {
  const latest = findLatestCrash(state, host);
  return perAgent(host, (agent) => (latest < 0 ? ALIVE : state.status[agent * host.n + latest]));
}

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
    read: ({ deadBy, suspectedBy }, host) =>
      perAgent(host, (member) => {
        // There are three categories for a running member, and then three for a crashed one.
        const first = host.alive[member] ? 0 : 3;
        if (deadBy[member] > 0) return first + 2;
        return suspectedBy[member] > 0 ? first + 1 : first;
      }),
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
