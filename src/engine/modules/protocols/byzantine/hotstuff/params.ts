import { integer, type ValuesOf } from '../../../../contract/params.ts';
import { timeoutParam } from '../shared/timeoutParam.ts';

export const createParams = (chained: boolean) => ({
  batch: integer({
    label: 'Block size',
    help: 'Maximum number of requests per block.',
    default: 16,
    min: 1,
    max: 1000,
    scale: 'log',
    live: true,
  }),
  tenure: integer({
    label: 'Views per leader',
    help: chained
      ? 'Consecutive views with the same leader. A block commits three views later, so below 4 one silent replica can block all commits in a small cluster.'
      : 'Consecutive views with the same leader. 1 rotates the leader every view.',
    default: chained ? 4 : 1,
    min: 1,
    max: 1000,
    scale: 'log',
  }),
  timeoutDelays: timeoutParam({
    label: 'View timeout',
    help: 'Wait before a replica abandons a view, in multiples of the mean latency. It doubles with each consecutive timeout.',
    default: chained ? 10 : 20,
  }),
  resendDelays: timeoutParam({
    label: 'Retransmission timeout',
    help: 'Wait without progress before a replica resends its last message, in multiples of the mean latency.',
    default: 6,
  }),
  retryDelays: timeoutParam({
    label: 'Client timeout',
    help: 'Wait for matching replies before a client resends to all replicas, in multiples of the mean latency.',
    default: 30,
  }),
});

export type HotStuffParams = ReturnType<typeof createParams>;
export type Values = ValuesOf<HotStuffParams>;
