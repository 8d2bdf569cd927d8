import { UNANSWERED_COMMANDS } from '../../../../contract/protocol.ts';
import type { Scaling } from '../../../../contract/scaling.ts';

/** Enough for the first election to be a small part of the cost. */
const COMMANDS = 30;
const experiment = {
  set: { 'environment.limit': COMMANDS },
  until: 'verdict',
  missing: 'the servers fail to agree on their commands',
} as const;

/** Replication is measured on a fixed number of commands, and a run is done when every replica has applied them. */
export const replicationScaling = (): Scaling => ({
  sizes: [4, 40],
  work: { path: 'environment.rate', isPerAgent: false },
  refine: { 'environment.in-time': { laws: [] } },
  measures: [
    {
      id: 'messages-per-commit',
      label: 'Messages per commit',
      unit: '',
      help: `All messages sent until ${COMMANDS} commands are committed, per command.`,
      kind: 'cost',
      metric: 'world.sent',
      per: 'environment.answered',
      leavesOut: UNANSWERED_COMMANDS,
      laws: ['linear', 'quadratic', 'cubic', 'power'],
      ...experiment,
    },
    {
      id: 'commit-latency',
      label: 'Median commit latency',
      unit: 's',
      help: `Median time from a command to its reply, over ${COMMANDS} commands.`,
      kind: 'time',
      metric: 'environment.median',
      laws: ['constant', 'log', 'linear', 'diminishing'],
      ...experiment,
    },
  ],
});
