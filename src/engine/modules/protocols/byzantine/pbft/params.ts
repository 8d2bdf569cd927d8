import { integer, type ValuesOf } from '../../../../contract/params.ts';
import { timeoutParam } from '../shared/timeoutParam.ts';

export const params = {
  batch: integer({
    label: 'Max batch size',
    help: 'Maximum number of requests per sequence number. 1 disables batching.',
    default: 16,
    min: 1,
    max: 1000,
    scale: 'log',
    live: true,
  }),
  pipeline: integer({
    label: 'Pipeline depth',
    help: 'Maximum number of proposed but unexecuted batches. Further requests wait for the next batch.',
    default: 4,
    min: 1,
    max: 256,
    scale: 'log',
    live: true,
  }),
  checkpointPeriod: integer({
    label: 'Checkpoint interval',
    help: 'Sequence numbers between checkpoints, which truncate the log. The watermark window is twice this.',
    default: 16,
    min: 1,
    max: 1024,
    unit: 'batches',
    scale: 'log',
  }),
  timeoutDelays: timeoutParam({
    label: 'View-change timeout',
    help: 'Wait for execution before a backup starts a view change, in multiples of the mean latency. It doubles with each consecutive change.',
    default: 16,
  }),
  retryDelays: timeoutParam({
    label: 'Client timeout',
    help: 'Wait for matching replies before a client resends to all replicas, in multiples of the mean latency.',
    default: 12,
  }),
  statusDelays: timeoutParam({
    label: 'Status interval',
    help: 'Wait without progress before a replica requests missing messages, in multiples of the mean latency.',
    default: 10,
  }),
};

export type Values = ValuesOf<typeof params>;

/**
 * A replica accepts only this many sequence numbers after that of its stable checkpoint. The two ends of this range
 * are the low and the high watermark.
 */
export const logWindow = ({ checkpointPeriod }: Values): number => 2 * checkpointPeriod;
