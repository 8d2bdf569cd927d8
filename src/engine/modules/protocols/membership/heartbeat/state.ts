import type { Host } from '../../../../contract/host.ts';
import type { SeenSet } from '../../shared/seenSet.ts';
import type { DetectorStats } from '../detectorStats.ts';

/** Every agent monitors every other. Each such directed pair is a link, numbered by `linkIndex`. */
export interface HeartbeatState extends DetectorStats {
  /** By link: when the agent last received a heartbeat from the peer. */
  lastHeartbeatAt: Float64Array;
  /** By link: 1 while the agent suspects the peer. */
  suspects: Uint8Array;
  /** The updates of other modules that each agent has, which travel with its heartbeats. */
  seen: SeenSet;
  /** How many times any agent has sent heartbeats to all the others. */
  heartbeatRounds: number;
}

export const linkIndex = ({ n }: Host, agent: number, peer: number): number => agent * n + peer;

export const listPeers = ({ alive }: Host, agent: number): number[] =>
  [...alive.keys()].filter((peer) => peer !== agent);
