// Measures how often quorum reads are stale. index.ts reports each quorum and each completed read here, and the
// algorithm never reads what is recorded.

import { perAgent } from '../../../../contract/channel.ts';
import type { Host } from '../../../../contract/host.ts';
import type { Protocol } from '../../../../contract/protocol.ts';
import { percent, ratio } from '../../../../math/ratio.ts';
import type { params, Values } from './params.ts';
import type { QuorumState } from './state.ts';

type QuorumProtocol = Protocol<typeof params, QuorumState>;

/** Indices into the categories of the `role` channel. */
const NEVER_WRITTEN = 0;
const STALE = 1;
const UP_TO_DATE = 2;

/** Records the members of the current quorum that are known before any reply. */
export function recordQuorum(state: QuorumState, quorum: Iterable<number>): void {
  state.freshReplies = 0;
  if (state.isReading) state.readQuorum = [...quorum];
  else {
    state.writeQuorum = [...quorum];
    state.readQuorum = [];
  }
}

export function recordReply(state: QuorumState, replica: number, version: number): void {
  const quorum = state.isReading ? state.readQuorum : state.writeQuorum;
  if (!quorum.includes(replica)) quorum.push(replica);
  if (version >= state.acknowledged) state.freshReplies += 1;
}

/** Counts a completed read. If R + W > n, a stale one is a violation of quorum intersection. */
export function recordRead(state: QuorumState, { n }: Host, values: Values): void {
  const { freshReplies, writeQuorum, readsByOverlap, newestReply, acknowledged } = state;
  // A write that was sent to all can have reached more replicas than it waited for.
  const overlap = Math.min(freshReplies, writeQuorum.length);
  state.reads += 1;
  state.overlap += overlap;
  readsByOverlap.set(overlap, (readsByOverlap.get(overlap) ?? 0) + 1);
  if (newestReply >= acknowledged) return;
  state.staleReads += 1;
  if (values.read + values.write > n && !state.isGuaranteeVoid)
    state.violation = `read ${state.reads} returned version ${newestReply} although an overlapping quorum acknowledged version ${acknowledged}`;
}

export const channels: QuorumProtocol['channels'] = [
  {
    id: 'role',
    label: 'Replica state',
    categories: ['never written', 'stale', 'up to date'],
    colours: ['grey', 'paleBlue', 'blue'],
    read: ({ version, acknowledged }, host) =>
      perAgent(host, (agent) => {
        if (version[agent] === 0) return NEVER_WRITTEN;
        return version[agent] < acknowledged ? STALE : UP_TO_DATE;
      }),
  },
  { id: 'version', label: 'Version', read: ({ version }) => version },
];

export const metrics: QuorumProtocol['metrics'] = [
  {
    id: 'stale',
    label: 'Stale reads',
    unit: '%',
    help: 'Percentage of reads that missed the latest acknowledged write.',
    leavesOut: { metric: 'unserved', clause: 'of operations time out' },
    better: 'less',
    primary: true,
    count: ({ reads }) => reads,
    read: ({ reads, staleReads }) => percent(staleReads, reads),
  },
  {
    id: 'reads',
    label: 'Reads',
    unit: '',
    help: 'Reads answered by a full read quorum.',
    read: ({ reads }) => reads,
  },
  {
    id: 'given-up',
    label: 'Timeouts',
    unit: '',
    help: 'Reads and writes that did not finish in time.',
    better: 'less',
    read: ({ timeouts }) => timeouts,
  },
  {
    id: 'unserved',
    label: 'Timeout rate',
    unit: '%',
    help: 'Percentage of the client’s rounds whose write or read did not finish in time.',
    better: 'less',
    count: ({ reads, timeouts }) => reads + timeouts,
    read: ({ reads, timeouts }) => percent(timeouts, reads + timeouts),
  },
  {
    id: 'overlap',
    label: 'Mean replicas in both quorums',
    short: 'Overlap',
    unit: '',
    help: 'Mean number of replicas that a read has in common with the write before it.',
    better: 'more',
    count: ({ reads }) => reads,
    read: ({ reads, overlap }) => ratio(overlap, reads),
  },
];
