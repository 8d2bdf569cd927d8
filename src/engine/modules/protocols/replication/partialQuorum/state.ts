import type { Host } from '../../../../contract/host.ts';

export interface QuorumState {
  /** The newest version that each replica stores. */
  version: Float64Array;
  /** The number of the current write and its read. It is also the version being written. */
  operation: number;
  coordinator: number;
  /** The replicas that were asked and have not replied, and how many more replies make a quorum. */
  pending: number[];
  missingReplies: number;
  /** The newest version among the replies so far. */
  newestReply: number;
  /** False during the write, true during the read that follows it. */
  isReading: boolean;
  /** The latest version that a full write quorum has acknowledged. */
  acknowledged: number;

  // The remaining fields serve the metrics, the check and the picture. The algorithm does not read them.

  writeQuorum: number[];
  /** Empty until the write is acknowledged. */
  readQuorum: number[];
  /** The replies to the current read that have the latest version. */
  freshReplies: number;
  reads: number;
  staleReads: number;
  /** Over all completed reads: the replicas that had the latest write, up to W. */
  overlap: number;
  /** The reads since the last change of parameters, by how many such replicas they had. */
  readsByOverlap: Map<number, number>;
  timeouts: number;
  /** Set once a disk is wiped or a parameter changes. Even R + W > n can then read stale data. */
  isGuaranteeVoid: boolean;
  /** A violation of quorum intersection for `check` to report, or an empty string. */
  violation: string;
}

export const createQuorumState = (host: Host): QuorumState => ({
  version: new Float64Array(host.n),
  operation: 0,
  coordinator: -1,
  pending: [],
  missingReplies: 0,
  newestReply: 0,
  isReading: false,
  acknowledged: 0,
  writeQuorum: [],
  readQuorum: [],
  freshReplies: 0,
  reads: 0,
  staleReads: 0,
  overlap: 0,
  readsByOverlap: new Map(),
  timeouts: 0,
  isGuaranteeVoid: false,
  violation: '',
});
