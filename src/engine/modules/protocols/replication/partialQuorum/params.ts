import { choice, integer, number, type ValuesOf } from '../../../../contract/params.ts';

export const params = {
  write: integer({
    label: 'Write quorum W',
    help: 'Number of replicas that must acknowledge a write.',
    default: 1,
    min: 1,
    max: 100,
    countsAgents: 'all',
    scale: 'log',
    live: true,
  }),
  read: integer({
    label: 'Read quorum R',
    help: 'Number of replicas that must answer a read, which returns the newest version.',
    default: 1,
    min: 1,
    max: 100,
    countsAgents: 'all',
    scale: 'log',
    live: true,
  }),
  ask: choice({
    label: 'Ask',
    isDesign: true,
    help: 'Which replicas get each write and read. The coordinator waits for W or R replies either way.',
    default: 'quorum',
    options: [
      {
        value: 'quorum',
        label: 'A quorum',
        help: 'Exactly W or R random replicas, so one that is down blocks the operation.',
      },
      {
        value: 'all',
        label: 'All replicas',
        help: 'As in Dynamo: the first to reply are the quorum, and writes reach the others too.',
      },
    ],
    live: true,
  }),
  periodSeconds: number({
    label: 'Write interval',
    help: 'Time between writes. A read follows each acknowledged write; unfinished operations time out at the next write.',
    default: 6,
    min: 0.05,
    max: 600,
    scale: 'log',
    unit: 's',
    live: true,
  }),
};

export type Values = ValuesOf<typeof params>;
