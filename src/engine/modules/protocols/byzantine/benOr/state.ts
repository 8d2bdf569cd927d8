import type { Host } from '../../../../contract/host.ts';
import { choice, type ValuesOf } from '../../../../contract/params.ts';
import { createAgentSet } from '../shared/agentSet.ts';
import { binaryAgreementParams, createDecisions, type Decisions } from '../shared/binaryAgreement.ts';
import { maxTolerated, type Rules } from './rules.ts';

export const params = {
  variant: choice({
    label: 'Fault model',
    help: 'The faults to tolerate, which determine the vote thresholds.',
    default: 'byzantine',
    options: [
      { value: 'crash', label: 'Crash', help: 'Protocol A: fewer than half of the agents may crash.' },
      {
        value: 'byzantine',
        label: 'Byzantine',
        help: 'Protocol B: fewer than a fifth of the agents may be Byzantine.',
      },
    ],
  }),
  ...binaryAgreementParams,
};

export type Values = ValuesOf<typeof params>;

/** Message kinds. The first two are also the steps of a round. */
export const REPORT = 0;
export const PROPOSAL = 1;
export const RESEND_REQUEST = 2;

/** A vote is 0, 1 or this, the paper's "?". */
export const NO_PROPOSAL = 2;

/** A vote takes two bits. */
const VOTE_RANGE = 4;

/** A message's value holds a round and a vote. A resend request uses only the round. */
export const packVote = (round: number, vote: number): number => VOTE_RANGE * round + vote;
export const roundOf = (packed: number): number => Math.floor(packed / VOTE_RANGE);
export const voteOf = (packed: number): number => packed % VOTE_RANGE;

/** Numbers the steps of all rounds from 0. Rounds start at 1 and have two steps each. */
export const stepIndexOf = (round: number, step: number): number => 2 * (round - 1) + step;
export const roundOfIndex = (stepIndex: number): number => Math.floor(stepIndex / 2) + 1;
export const stepOfIndex = (stepIndex: number): number => stepIndex % 2;

/** The messages received in one step of one round. */
export interface StepTally {
  senders: Uint32Array;
  /** The number of votes of any value. */
  count: number;
  /** Indexed by vote. */
  counts: [number, number, number];
}

export interface Agent {
  round: number;
  /** REPORT or PROPOSAL. */
  step: number;
  /** The 0 or 1 that it currently prefers. */
  value: number;
  /** The tallies of both steps, for the current round and later ones. */
  rounds: Map<number, [StepTally, StepTally]>;
  /** The votes that this agent has sent, indexed by `stepIndexOf`. */
  sentValues: number[];
  /** Set once the agent has decided and has taken part long enough for the others to decide. */
  finished: boolean;
}

export interface State {
  decisions: Decisions;
  agents: Agent[];
  sent: number;
}

/** The context that every handler receives. */
export interface BenOr {
  readonly state: State;
  readonly host: Host;
  readonly values: Values;
  readonly rules: Rules;
  readonly n: number;
  /** The number of faults tolerated. The UI calls it f. */
  readonly t: number;
  /** True for protocol B, false for protocol A. */
  readonly byzantine: boolean;
}

export const createAgent = (value: number): Agent => ({
  round: 1,
  step: REPORT,
  value,
  rounds: new Map(),
  sentValues: [],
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
  values.tolerated > 0
    ? Math.min(values.tolerated, Math.max(0, n - 2))
    : maxTolerated(n, values.variant === 'byzantine');

export const createContext = (state: State, host: Host, values: Values, rules: Rules): BenOr => ({
  state,
  host,
  values,
  rules,
  n: host.n,
  t: faultThreshold(host.n, values),
  byzantine: values.variant === 'byzantine',
});

export function getTally({ n }: BenOr, agent: Agent, round: number, step: number): StepTally {
  let steps = agent.rounds.get(round);
  if (steps === undefined) {
    const createTally = (): StepTally => ({ senders: createAgentSet(n), count: 0, counts: [0, 0, 0] });
    steps = [createTally(), createTally()];
    agent.rounds.set(round, steps);
  }
  return steps[step];
}
