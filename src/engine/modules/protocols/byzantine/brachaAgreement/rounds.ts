// The three steps of a round. In each, an agent broadcasts a vote and waits for n - t validated votes, where
// t is the number of faults tolerated. RULES says what it then does, and calls that number f. A vote is 0 or 1,
// plus DECIDE_FLAG (2) if its sender is ready to decide it, and `counts` is indexed by vote.

import { COIN_RULE, decide, flipCoin, recordRoundEnd } from '../shared/binaryAgreement.ts';
import { broadcast, handleBroadcastMessage } from './broadcast.ts';
import {
  type Bracha,
  broadcastId,
  DECIDE_FLAG,
  DECIDE_STEP,
  FLAG_STEP,
  INITIAL,
  MAJORITY_STEP,
  packMessage,
  stepIndexOf,
  unpackMessage,
  type VoteCounts,
} from './state.ts';
import { getTally, validateFrom } from './validation.ts';

export const RULES = {
  vote: { when: 'A step begins', action: 'Reliably broadcast your vote, with Echo and Ready.' },
  majority: { when: 'Step 1 has n − f valid votes', action: 'Take their majority.' },
  flag: { when: 'Step 2 has n − f valid votes', action: 'Flag a value that has more than n/2.' },
  adopt: {
    when: 'In step 3, more than f are flagged',
    action: 'Adopt that value. With more than 2f, decide it.',
  },
  flip: COIN_RULE,
};

/** Reliably broadcasts this agent's vote for its current step. */
export function broadcastStep(bracha: Bracha, agent: number, value: number): void {
  const { n, state, host } = bracha;
  host.log?.followed(agent, RULES.vote);
  const { round, step } = state.agents[agent];
  const stepIndex = stepIndexOf(round, step);
  broadcast(bracha, agent, stepIndex, value);
  handleMessage(bracha, agent, agent, INITIAL, packMessage(broadcastId(n, stepIndex, agent), value));
}

/** Passes a message to the broadcast layer. A delivered vote is held until it can be validated. */
export function handleMessage(
  bracha: Bracha,
  agent: number,
  from: number,
  kind: number,
  message: number,
): void {
  const value = handleBroadcastMessage(bracha, agent, from, kind, message);
  const isDelivered = value >= 0;
  if (!isDelivered) return;
  const { stepIndex, origin } = unpackMessage(bracha.n, message);
  getTally(bracha, agent, stepIndex).pending.push({ from: origin, value });
  validateFrom(bracha, agent, stepIndex);
  advance(bracha, agent);
}

/** Completes the current step once it has n - t validated votes. */
function advance(bracha: Bracha, agent: number): void {
  const { state, host, n, t } = bracha;
  const self = state.agents[agent];
  if (self.finished) return;
  const { count, counts } = getTally(bracha, agent, stepIndexOf(self.round, self.step));
  if (count < n - t) return;
  state.decisions.lastProgressAt = host.now;
  if (self.step === MAJORITY_STEP) takeMajority(bracha, agent, counts);
  else if (self.step === FLAG_STEP) flagMajority(bracha, agent, counts);
  else finishRound(bracha, agent, counts);
}

/** The more common of the unflagged votes. A tie goes to 0. */
const moreCommonBit = (counts: VoteCounts): number => (counts[1] > counts[0] ? 1 : 0);

function takeMajority(bracha: Bracha, agent: number, counts: VoteCounts): void {
  const self = bracha.state.agents[agent];
  bracha.host.log?.followed(agent, RULES.majority);
  self.value = moreCommonBit(counts);
  self.step = FLAG_STEP;
  broadcastStep(bracha, agent, self.value);
}

/** Adopts and flags a value for which more than half of all agents voted. Otherwise repeats the own value. */
function flagMajority(bracha: Bracha, agent: number, counts: VoteCounts): void {
  const self = bracha.state.agents[agent];
  bracha.host.log?.followed(agent, RULES.flag);
  self.step = DECIDE_STEP;
  const bit = moreCommonBit(counts);
  const hasMajority = 2 * counts[bit] > bracha.n;
  if (hasMajority) self.value = bit;
  broadcastStep(bracha, agent, hasMajority ? DECIDE_FLAG + bit : self.value);
}

/** Adopts or decides a flagged value, or else flips a coin, and starts the next round. */
function finishRound(bracha: Bracha, agent: number, counts: VoteCounts): void {
  const { state, host, values, t } = bracha;
  const { decisions } = state;
  const self = state.agents[agent];
  // An agent takes part in one more round after its decision, so that the others can decide too.
  const decidedEarlier = decisions.decided[agent] >= 0 && self.round > decisions.decidedInRound[agent];
  if (decidedEarlier) {
    self.finished = true;
    return;
  }
  const bit = counts[DECIDE_FLAG + 1] > counts[DECIDE_FLAG] ? 1 : 0;
  const flaggedVotes = counts[DECIDE_FLAG + bit];
  const adopts = flaggedVotes > t;
  if (adopts) host.log?.followed(agent, RULES.adopt);
  if (flaggedVotes > 2 * t) decide(decisions, host, agent, bit, self.round);
  self.value = adopts ? bit : flipCoin(decisions, host, values.coin, agent, self.round);
  recordRoundEnd(decisions, agent, self, adopts);
  self.round += 1;
  self.step = MAJORITY_STEP;
  broadcastStep(bracha, agent, self.value);
}
