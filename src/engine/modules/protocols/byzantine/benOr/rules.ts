import { hasAgent } from '../shared/agentSet.ts';

/**
 * The thresholds that Ben-Or's safety depends on, among n agents of which at most t are faulty. The paper's protocol
 * A tolerates crashes, and B (`byzantine`) Byzantine faults. A mutation test can break one threshold at a time.
 */
export interface Rules {
  /** The number of messages to wait for in each step: n - t. */
  quorum(n: number, t: number): number;
  /** Matching reports needed to propose a value: more than n/2 (A), more than (n + t)/2 (B). */
  proposeThreshold(n: number, t: number, byzantine: boolean): number;
  /** Matching proposals needed to adopt a value: 1 (A), t + 1 (B). */
  adoptThreshold(t: number, byzantine: boolean): number;
  /** Matching proposals needed to decide: t + 1 (A), more than (n + t)/2 (B). */
  decideThreshold(n: number, t: number, byzantine: boolean): number;
  /** Each agent's message counts once per step. */
  isNewVote(senders: Uint32Array, from: number): boolean;
}

export const standardRules: Rules = {
  quorum: (n, t) => n - t,
  proposeThreshold: (n, t, byzantine) => Math.floor((byzantine ? n + t : n) / 2) + 1,
  adoptThreshold: (t, byzantine) => (byzantine ? t + 1 : 1),
  decideThreshold: (n, t, byzantine) => (byzantine ? Math.floor((n + t) / 2) + 1 : t + 1),
  isNewVote: (senders, from) => !hasAgent(senders, from),
};

/** The largest t: below n/2 (A), below n/5 (B). */
export const maxTolerated = (n: number, byzantine: boolean): number =>
  Math.max(0, byzantine ? Math.floor((n - 1) / 5) : Math.floor((n - 1) / 2));
