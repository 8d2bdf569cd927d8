// Observes polls and changes of opinion, for scene.ts and explanation.ts. No agent or metric reads this.

import { MAX_GLYPH_AGENTS } from '../../../../contract/explanation.ts';
import type { Host } from '../../../../contract/host.ts';

/** The scene has a row for this many agents. */
const RECORDED_AGENTS = 12;

/** One poll: the agent's opinion before it, the replies so far, and its opinion after it. */
export interface PollRecord {
  before: number;
  replies: { peer: number; opinion: number }[];
  /** Absent until the poll is decided. */
  after?: number;
}

/** Each array is indexed by agent. All are empty in studies. */
export interface PollLog {
  /** The latest poll of each of the first agents. */
  records: PollRecord[];
  /** When the agent last changed its opinion, and in the voter model, whom it copied. Empty in large runs. */
  switchedAt: Float64Array;
  copiedFrom: Int32Array;
}

export function createPollLog({ log, n }: Host, opinions: Uint8Array): PollLog {
  const recorded = opinions.subarray(0, log ? RECORDED_AGENTS : 0);
  const drawnAgents = log && n <= MAX_GLYPH_AGENTS ? n : 0;
  return {
    records: Array.from(recorded, (before) => ({ before, replies: [] })),
    switchedAt: new Float64Array(drawnAgents).fill(-Infinity),
    copiedFrom: new Int32Array(drawnAgents).fill(-1),
  };
}

interface PollObserver {
  started(opinion: number): void;
  sampled(peer: number, opinion: number): void;
  finished(opinion: number): void;
}

/** The observer of one agent's polls. It is absent in studies, and for all but the first agents. */
export function observePoll({ records }: PollLog, agent: number): PollObserver | undefined {
  if (agent >= records.length) return undefined;
  return {
    started(opinion) {
      records[agent] = { before: opinion, replies: [] };
    },
    sampled(peer, opinion) {
      records[agent].replies.push({ peer, opinion });
    },
    finished(opinion) {
      records[agent].after = opinion;
    },
  };
}

interface OpinionObserver {
  switched(time: number): void;
  copied(peer: number): void;
}

/** The observer of one agent's changes of opinion. It is absent in studies and in large runs. */
export function observeOpinion(
  { switchedAt, copiedFrom }: PollLog,
  agent: number,
): OpinionObserver | undefined {
  if (agent >= switchedAt.length) return undefined;
  return {
    switched(time) {
      switchedAt[agent] = time;
    },
    copied(peer) {
      copiedFrom[agent] = peer;
    },
  };
}
