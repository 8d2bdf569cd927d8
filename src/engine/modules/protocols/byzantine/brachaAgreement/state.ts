import type { Host } from '../../../../contract/host.ts';
import type { ValuesOf } from '../../../../contract/params.ts';
import { binaryAgreementParams, createDecisions, type Decisions } from '../shared/binaryAgreement.ts';
import { maxFaulty } from '../shared/quorums.ts';

export const params = binaryAgreementParams;
export type Values = ValuesOf<typeof params>;

/** Message kinds. A resend request's value is a zero-based round. The others use `packMessage`. */
export const INITIAL = 0;
export const ECHO = 1;
export const READY = 2;
export const RESEND_REQUEST = 3;

/** A vote is 0 or 1. In the third step this is added to mark the paper's (d, v): ready to decide v. */
export const DECIDE_FLAG = 2;

/** A vote's 0 or 1, without the flag. */
export const bitOf = (vote: number): number => vote & 1;

/** The steps of a round, named for what an agent does at their end. The paper numbers them 1 to 3. */
export const MAJORITY_STEP = 0;
export const FLAG_STEP = 1;
export const DECIDE_STEP = 2;
export const STEPS_PER_ROUND = 3;

/** How many agents cast each vote: 0, 1, flagged 0 and flagged 1. */
export type VoteCounts = [number, number, number, number];

/** One agent's state in one reliable broadcast. */
export interface BroadcastInstance {
  echoed: boolean;
  readied: boolean;
  delivered: boolean;
  /** The agents whose echo and ready have been counted. */
  echoes: Uint32Array;
  readies: Uint32Array;
  echoCounts: VoteCounts;
  readyCounts: VoteCounts;
}

/** The validated votes of one step. */
export interface StepTally {
  count: number;
  counts: VoteCounts;
  /** Votes that are delivered but not yet justified by the validated votes of the previous step. */
  pending: { from: number; value: number }[];
}

export interface Agent {
  round: number;
  /** MAJORITY_STEP, FLAG_STEP or DECIDE_STEP. */
  step: number;
  value: number;
  /** Keyed by `broadcastId`. */
  instances: Map<number, BroadcastInstance>;
  /** Indexed by `stepIndexOf`. */
  steps: StepTally[];
  /** The messages sent in each zero-based round, kept for retransmission. */
  sentByRound: Readonly<{ kind: number; message: number }>[][];
  finished: boolean;
}

export interface State {
  decisions: Decisions;
  agents: Agent[];
  sent: number;
}

/** The context that every handler receives. */
export interface Bracha {
  readonly state: State;
  readonly host: Host;
  readonly values: Values;
  readonly n: number;
  /** The number of faults tolerated. The UI calls it f. */
  readonly t: number;
}

export const createAgent = (value: number): Agent => ({
  round: 1,
  step: MAJORITY_STEP,
  value,
  instances: new Map(),
  steps: [],
  sentByRound: [],
  finished: false,
});

export const createState = (host: Host, values: Values): State => {
  const decisions = createDecisions(host, values.ones);
  return { decisions, agents: Array.from(decisions.inputs, createAgent), sent: 0 };
};

/**
 * The t in use. If the `tolerated` parameter is 0, it is the most that the protocol allows. Otherwise it is that
 * parameter, limited so that a step waits for at least two votes.
 */
export const faultThreshold = (n: number, values: Values): number =>
  values.tolerated > 0 ? Math.min(values.tolerated, Math.max(0, n - 2)) : maxFaulty(n);

/** Numbers the steps of all rounds from 0. Rounds start at 1. */
export const stepIndexOf = (round: number, step: number): number => STEPS_PER_ROUND * (round - 1) + step;

/** Identifies a broadcast by its step index and its origin. */
export const broadcastId = (n: number, stepIndex: number, origin: number): number => stepIndex * n + origin;

/** The number of different votes: 0 or 1, with or without the flag. */
const VOTE_RANGE = 4;

/** A message's value holds a broadcast id and a vote, which may include DECIDE_FLAG. */
export const packMessage = (id: number, vote: number): number => VOTE_RANGE * id + vote;

export function unpackMessage(n: number, message: number) {
  const id = broadcastIdOf(message);
  return { id, stepIndex: Math.floor(id / n), origin: id % n, vote: voteOf(message) };
}

/** The two parts of a packed message that can be read without knowing the number of agents. */
export const broadcastIdOf = (message: number): number => Math.floor(message / VOTE_RANGE);
export const voteOf = (message: number): number => message % VOTE_RANGE;
