// Validation (Bracha 1987, section 3). A delivered vote counts only once an honest agent could have computed
// it from some n - t validated votes of the previous step. Until then it is pending. Here t is the number of faults
// tolerated. A vote is a bit, plus DECIDE_FLAG if its sender is ready to decide it, and `counts` is indexed by vote.

import { commonCoin } from '../shared/binaryAgreement.ts';
import {
  bitOf,
  type Bracha,
  DECIDE_FLAG,
  DECIDE_STEP,
  FLAG_STEP,
  STEPS_PER_ROUND,
  type StepTally,
  type VoteCounts,
} from './state.ts';

export function getTally({ state }: Bracha, agent: number, stepIndex: number): StepTally {
  const { steps } = state.agents[agent];
  while (steps.length <= stepIndex) steps.push({ count: 0, counts: [0, 0, 0, 0], pending: [] });
  return steps[stepIndex];
}

/** Validates the pending votes of a step. Those may justify pending votes of the next step, and so on. */
export function validateFrom(bracha: Bracha, agent: number, stepIndex: number): void {
  validateStep(bracha, agent, stepIndex);
  const { steps } = bracha.state.agents[agent];
  let next = stepIndex + 1;
  while (next < steps.length && validateStep(bracha, agent, next)) next += 1;
}

/** Counts the pending votes that have become valid. Returns true if there were any. */
function validateStep(bracha: Bracha, agent: number, stepIndex: number): boolean {
  const tally = getTally(bracha, agent, stepIndex);
  const valid = tally.pending.filter(({ value }) => isValid(bracha, agent, stepIndex, value));
  if (valid.length === 0) return false;
  for (const { value } of valid) {
    tally.count += 1;
    tally.counts[value] += 1;
  }
  tally.pending = tally.pending.filter((vote) => !valid.includes(vote));
  return true;
}

function isValid(bracha: Bracha, agent: number, stepIndex: number, vote: number): boolean {
  const step = stepIndex % STEPS_PER_ROUND;
  const isFlagged = vote >= DECIDE_FLAG;
  if (isFlagged && step !== DECIDE_STEP) return false;
  // The first vote is the agent's input, which needs no justification.
  if (stepIndex === 0) return true;
  const { count, counts } = getTally(bracha, agent, stepIndex - 1);
  if (count < bracha.n - bracha.t) return false;
  const bit = bitOf(vote);
  // A vote in the second step is the majority of the first.
  if (step === FLAG_STEP) return couldBeMajority(bracha, counts, bit);
  // A vote in the third step is flagged exactly if its sender saw more than n/2 votes for one bit in the second.
  if (step === DECIDE_STEP) return isFlagged ? 2 * counts[bit] > bracha.n : couldLackMajority(bracha, counts);
  // A round starts with a value that was adopted from more than t flagged votes, or with a coin flip.
  const previousRound = stepIndex / STEPS_PER_ROUND;
  return counts[DECIDE_FLAG + bit] > bracha.t || couldBeCoinFlip(bracha, counts, previousRound, bit);
}

/** Whether `bit` has the majority among some n - t of the votes. A tie goes to 0. */
function couldBeMajority({ n, t }: Bracha, counts: VoteCounts, bit: number): boolean {
  return bit === 0 ? 2 * counts[0] >= n - t : 2 * counts[1] > n - t;
}

/** Whether some n - t of the votes give neither value more than n/2. */
function couldLackMajority({ n, t }: Bracha, counts: VoteCounts): boolean {
  const half = Math.floor(n / 2);
  return Math.min(half, counts[0]) + Math.min(half, counts[1]) >= n - t;
}

/**
 * Whether some n - t of the votes flag neither value more than t times, and the round's coin can show `bit`.
 */
function couldBeCoinFlip(
  { n, t, state, values }: Bracha,
  counts: VoteCounts,
  round: number,
  bit: number,
): boolean {
  const unflagged = counts[0] + counts[1];
  const usableFlagged = Math.min(t, counts[DECIDE_FLAG]) + Math.min(t, counts[DECIDE_FLAG + 1]);
  if (unflagged + usableFlagged < n - t) return false;
  return values.coin === 'local' || commonCoin(state.decisions, round) === bit;
}
