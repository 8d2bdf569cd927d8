// The three steps of a round, and the validation of votes.

import { COIN_RULE, commonCoin, decide, flipCoin, recordRoundEnd } from '../shared/binaryAgreement.ts';
import { broadcast, handleBroadcastMessage } from './broadcast.ts';
import {
  type Bracha,
  broadcastId,
  DECIDE_FLAG,
  INITIAL,
  packMessage,
  stepIndexOf,
  STEPS_PER_ROUND,
  type StepTally,
  unpackMessage,
} from './state.ts';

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

const getTally = ({ state }: Bracha, agent: number, stepIndex: number): StepTally => {
  const { steps } = state.agents[agent];
  while (steps.length <= stepIndex) steps.push({ count: 0, counts: [0, 0, 0, 0], pending: [] });
  return steps[stepIndex];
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
  if (value < 0) return;
  const { stepIndex, origin } = unpackMessage(bracha.n, message);
  getTally(bracha, agent, stepIndex).pending.push({ from: origin, value });
  // Newly validated votes may justify pending votes of the next step, and so on.
  for (let i = stepIndex; i < bracha.state.agents[agent].steps.length; i++)
    if (!validate(bracha, agent, i) && i > stepIndex) break;
  advance(bracha, agent);
}

/** Counts the pending votes that have become valid. Returns true if there were any. */
function validate(bracha: Bracha, agent: number, stepIndex: number): boolean {
  const step = getTally(bracha, agent, stepIndex);
  const stillPending = step.pending.filter(({ value }) => !isValid(bracha, agent, stepIndex, value));
  if (stillPending.length === step.pending.length) return false;
  for (const vote of step.pending)
    if (!stillPending.includes(vote)) {
      step.count += 1;
      step.counts[vote.value] += 1;
    }
  step.pending = stillPending;
  return true;
}

/**
 * Whether an honest agent could have computed this vote from some n - t validated votes of the previous step
 * (Bracha 1987, section 3).
 */
function isValid(bracha: Bracha, agent: number, stepIndex: number, value: number): boolean {
  if (stepIndex === 0) return value < DECIDE_FLAG;
  const { n, t, state, values } = bracha;
  const { count, counts } = getTally(bracha, agent, stepIndex - 1);
  const bit = value & 1;
  const needed = n - t;
  const stepInRound = stepIndex % STEPS_PER_ROUND;
  if (value >= DECIDE_FLAG && stepInRound !== 2) return false;
  if (count < needed) return false;
  // Step 2: the majority of n - t votes, with ties going to 0.
  if (stepInRound === 1)
    return 2 * Math.min(needed, counts[bit]) > needed || (bit === 0 && 2 * counts[0] >= needed);
  // Step 3: flagged if more than n/2 voted for it, and unflagged if some n - t votes have no such majority.
  const half = Math.floor(n / 2);
  if (stepInRound === 2)
    return value >= DECIDE_FLAG
      ? counts[bit] > half
      : Math.min(half, counts[0]) + Math.min(half, counts[1]) >= needed;
  // Step 1 of the next round: adopted from t + 1 flagged votes, or a coin flip if some n - t votes include at
  // most t flagged ones.
  if (counts[DECIDE_FLAG + bit] > t) return true;
  const unmarked = counts[0] + counts[1];
  const coinPossible =
    unmarked + Math.min(t, counts[DECIDE_FLAG]) + Math.min(t, counts[DECIDE_FLAG + 1]) >= needed;
  return (
    coinPossible &&
    (values.coin === 'local' || commonCoin(state.decisions, stepIndex / STEPS_PER_ROUND) === bit)
  );
}

/** Completes the current step once it has n - t validated votes. */
function advance(bracha: Bracha, agent: number): void {
  const { state, host, n, t } = bracha;
  const self = state.agents[agent];
  if (self.finished) return;
  const { count, counts } = getTally(bracha, agent, stepIndexOf(self.round, self.step));
  if (count < n - t) return;
  state.decisions.lastProgressAt = host.now;
  if (self.step === 0) {
    host.log?.followed(agent, RULES.majority);
    self.value = counts[1] > counts[0] ? 1 : 0;
    self.step = 1;
    broadcastStep(bracha, agent, self.value);
    return;
  }
  if (self.step === 1) {
    host.log?.followed(agent, RULES.flag);
    self.step = 2;
    const best = counts[1] > counts[0] ? 1 : 0;
    if (2 * counts[best] > n) self.value = best;
    broadcastStep(bracha, agent, 2 * counts[best] > n ? DECIDE_FLAG + best : self.value);
    return;
  }
  finishRound(bracha, agent, counts);
}

/** Step 3: adopts or decides a flagged value, or else flips a coin, and starts the next round. */
function finishRound(bracha: Bracha, agent: number, counts: StepTally['counts']): void {
  const { state, host, values, t } = bracha;
  const self = state.agents[agent];
  const best = counts[DECIDE_FLAG + 1] > counts[DECIDE_FLAG] ? 1 : 0;
  const flagged = counts[DECIDE_FLAG + best];
  if (state.decisions.decided[agent] >= 0 && self.round > state.decisions.decidedInRound[agent]) {
    self.finished = true;
    return;
  }
  if (flagged > t) host.log?.followed(agent, RULES.adopt);
  if (flagged > 2 * t) decide(state.decisions, host, agent, best, self.round);
  self.value = flagged > t ? best : flipCoin(state.decisions, host, values.coin, agent, self.round);
  recordRoundEnd(state.decisions, agent, self, flagged > t);
  self.round += 1;
  self.step = 0;
  broadcastStep(bracha, agent, self.value);
}
