// The rounds of Ben-Or's algorithm. Each has two steps, in which every agent sends a vote to all and waits
// for n − t votes: first a report of its value, then a proposal. t is the number of faults tolerated, and
// `byzantine` selects the thresholds of the paper's protocol B (Byzantine faults) instead of A (crashes). A vote is
// 0, 1 or NO_PROPOSAL (2), and a tally's `counts` are indexed by it. A message's kind is its step.

import { EQUIVOCATING, type Host, LYING } from '../../../../contract/host.ts';
import { fixedSplit, randomSplit } from '../shared/adversary.ts';
import { addAgent } from '../shared/agentSet.ts';
import { COIN_RULE, decide, flipCoin, hasDecided, recordRoundEnd } from '../shared/binaryAgreement.ts';
import {
  type BenOr,
  getTally,
  NO_PROPOSAL,
  packVote,
  PROPOSAL,
  REPORT,
  RESEND_REQUEST,
  roundOf,
  roundOfIndex,
  stepIndexOf,
  stepOfIndex,
  type StepTally,
  voteOf,
} from './state.ts';

const MESSAGE_BYTES = 16;
const MAX_RESENT_STEPS = 6;

export const RULES = {
  report: { when: 'A round begins', action: 'Report your value to all.' },
  propose: {
    when: 'n − f reports have arrived',
    action: 'Propose a value with a clear majority, or else nothing.',
  },
  adopt: { when: 'Of n − f proposals, some agree', action: 'Adopt their value.' },
  decide: { when: 'Enough of them agree', action: 'Decide that value.' },
  flip: COIN_RULE,
};

/**
 * Sends this step's vote to all agents, including the sender. An equivocating agent sends 0 to one half and 1
 * to the other, and a lying agent inverts its vote.
 */
export function broadcastStep(benOr: BenOr, agent: number, step: number, value: number): void {
  const { state, host, n } = benOr;
  const self = state.agents[agent];
  host.log?.followed(agent, step === REPORT ? RULES.report : RULES.propose);
  self.sentValues[stepIndexOf(self.round, step)] = value;
  state.sent += n - 1;
  // Only an equivocating agent has a different vote for each receiver.
  let voteByReceiver: Uint8Array | null = null;
  let vote = value;
  if (host.byzantine[agent] === EQUIVOCATING)
    voteByReceiver = host.chance.at(agent).flip(0.5) ? fixedSplit(host) : randomSplit(host, agent);
  else if (host.byzantine[agent] === LYING) vote = invertVote(host, agent, value);
  for (let to = 0; to < n; to++) {
    const packed = packVote(self.round, voteByReceiver?.[to] ?? vote);
    if (to !== agent) host.route(agent, to, step, packed, undefined, MESSAGE_BYTES);
  }
  handleVote(benOr, agent, agent, step, packVote(self.round, value));
}

const invertVote = (host: Host, agent: number, vote: number): number =>
  1 - (vote === NO_PROPOSAL ? host.chance.at(agent).below(2) : vote);

/** Counts a vote for the current round or a later one. */
export function handleVote(benOr: BenOr, agent: number, from: number, step: number, packed: number): void {
  const { state, rules } = benOr;
  const self = state.agents[agent];
  const round = roundOf(packed);
  const value = voteOf(packed);
  if (round < self.round || value > NO_PROPOSAL) return;
  const tally = getTally(benOr, self, round, step);
  if (!rules.isNewVote(tally.senders, from)) return;
  addAgent(tally.senders, from);
  tally.count += 1;
  tally.counts[value] += 1;
  advance(benOr, agent);
}

/** Completes the current step once n - t votes have arrived. */
function advance(benOr: BenOr, agent: number): void {
  const { state, rules, n, t, host } = benOr;
  const self = state.agents[agent];
  const hasVoted = self.sentValues[stepIndexOf(self.round, self.step)] !== undefined;
  if (self.finished || !hasVoted) return;
  const tally = getTally(benOr, self, self.round, self.step);
  if (tally.count < rules.quorum(n, t)) return;
  state.decisions.lastProgressAt = host.now;
  if (self.step === REPORT) {
    self.step = PROPOSAL;
    broadcastStep(benOr, agent, PROPOSAL, chooseProposal(benOr, tally));
    return;
  }
  finishRound(benOr, agent, tally);
  if (self.finished) return;
  self.rounds.delete(self.round);
  self.round += 1;
  self.step = REPORT;
  broadcastStep(benOr, agent, REPORT, self.value);
}

/** The paper's step 2, after the reports: propose a value that enough agents have reported. */
function chooseProposal({ rules, n, t, byzantine }: BenOr, { counts }: StepTally): number {
  const needed = rules.proposeThreshold(n, t, byzantine);
  if (counts[0] >= needed) return 0;
  return counts[1] >= needed ? 1 : NO_PROPOSAL;
}

/** The paper's step 3, after the proposals: decide, adopt the proposed value or flip a coin. */
function finishRound(
  { state, host, values, rules, n, t, byzantine }: BenOr,
  agent: number,
  { counts }: StepTally,
): void {
  const self = state.agents[agent];
  const leadingValue = counts[1] > counts[0] ? 1 : 0;
  // An agent takes part for two more rounds after deciding, so that the others can decide too.
  if (hasDecided(state.decisions, agent))
    self.finished = self.round > state.decisions.decidedInRound[agent] + 1;
  if (counts[leadingValue] >= rules.decideThreshold(n, t, byzantine)) {
    if (!hasDecided(state.decisions, agent)) host.log?.followed(agent, RULES.decide);
    decide(state.decisions, host, agent, leadingValue, self.round);
  }
  const isAdopted = counts[leadingValue] >= rules.adoptThreshold(t, byzantine);
  if (isAdopted) host.log?.followed(agent, RULES.adopt);
  self.value = isAdopted ? leadingValue : flipCoin(state.decisions, host, values.coin, agent, self.round);
  recordRoundEnd(state.decisions, agent, self, isAdopted);
}

/** The paper assumes reliable channels. Here a stuck agent asks the others to resend their votes. */
export function requestResend({ state, host, n }: BenOr, agent: number): void {
  const { round, finished } = state.agents[agent];
  if (finished) return;
  state.sent += n - 1;
  for (let to = 0; to < n; to++)
    if (to !== agent) host.route(agent, to, RESEND_REQUEST, packVote(round, 0), undefined, MESSAGE_BYTES);
}

/**
 * Resends this agent's votes from the requested round on. An equivocating agent sends 0 to even-numbered agents and
 * 1 to the others, and a lying agent inverts them.
 */
export function handleResendRequest(
  { state, host, n }: BenOr,
  agent: number,
  to: number,
  packed: number,
): void {
  const { sentValues } = state.agents[agent];
  const first = stepIndexOf(roundOf(packed), REPORT);
  for (let i = Math.max(0, first); i < Math.min(sentValues.length, first + MAX_RESENT_STEPS); i++) {
    if (sentValues[i] === undefined) continue;
    let vote = sentValues[i];
    if (host.byzantine[agent] === EQUIVOCATING) vote = to % 2;
    else if (host.byzantine[agent] === LYING) vote = invertVote(host, agent, vote);
    state.sent += 1;
    if (n > 1)
      host.route(agent, to, stepOfIndex(i), packVote(roundOfIndex(i), vote), undefined, MESSAGE_BYTES);
  }
}
