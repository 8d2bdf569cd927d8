// When an agent stops spreading a rumour. A contact is unnecessary if the receiver already had the rumour. The
// agent stops after k of those, or with probability 1/k after each.

import type { Host } from '../../../../contract/host.ts';
import { lowestBit } from '../../../../math/bits.ts';
import { isCurrent } from '../../shared/seenSet.ts';
import { RULES } from './explanation.ts';
import { feedbackSaysNeeded, feedbackSlot, PULL_FEEDBACK } from './messages.ts';
import type { Values } from './params.ts';
import { counterIndex, isHot, loseInterest, type RumourState, slotMask, wordIndex } from './state.ts';

/** Whether feedback refers to what the receiver had at the start of the round, instead of at arrival. */
export const judgesByRoundStart = (values: Values): boolean =>
  values.judged === 'round' && values.timing === 'rounds';

/** The sender of a rumour learns whether the receiver needed it. */
export function receiveFeedback(
  state: RumourState,
  host: Host,
  values: Values,
  agent: number,
  kind: number,
  feedback: number,
): void {
  const slot = feedbackSlot(feedback);
  const wasNeeded = feedbackSaysNeeded(feedback);
  if (!isCurrent(host, slot) || !isHot(state, agent, slot)) return;
  if (kind === PULL_FEEDBACK && judgesByRoundStart(values)) {
    // It is kept for `applyPullFeedback` at the end of the round.
    const bitSet = wasNeeded ? state.pullNeeded : state.pullUnneeded;
    bitSet[wordIndex(state, agent, slot)] |= slotMask(slot);
  } else if (wasNeeded) countUsefulContact(state, host, values, agent, slot);
  else countUnnecessaryContact(state, host, values, agent, slot);
}

/**
 * Counts the feedback on a round's pull replies. All of an agent's replies with one rumour count as a single
 * contact, which is useful if any recipient needed it (Demers et al. 1987, table 3).
 */
export function applyPullFeedback(state: RumourState, host: Host, values: Values): void {
  const { pullNeeded, pullUnneeded } = state;
  const { words } = state.seen;
  for (let agent = 0; agent < host.n; agent++) {
    for (let w = 0; w < words; w++) {
      const index = agent * words + w;
      // Visits the rumours that have feedback, lowest bit first. `rest & (rest - 1)` clears the lowest bit.
      for (let rest = pullNeeded[index] | pullUnneeded[index]; rest !== 0; rest &= rest - 1) {
        const slot = 32 * w + lowestBit(rest);
        const wasNeeded = (pullNeeded[index] & slotMask(slot)) !== 0;
        if (wasNeeded) countUsefulContact(state, host, values, agent, slot);
        else countUnnecessaryContact(state, host, values, agent, slot);
      }
    }
  }
  pullNeeded.fill(0);
  pullUnneeded.fill(0);
}

/** Applies the stopping rule. */
export function countUnnecessaryContact(
  state: RumourState,
  host: Host,
  values: Values,
  agent: number,
  slot: number,
): void {
  if (!isHot(state, agent, slot)) return;
  const { tiring: stoppingRule, k } = values;
  if (stoppingRule === 'coin') {
    if (!host.chance.at(agent).flip(1 / k)) return;
  } else {
    const index = counterIndex(host, agent, slot);
    state.unnecessaryContacts[index] += 1;
    if (state.unnecessaryContacts[index] < k) return;
  }
  host.log?.followed(agent, RULES.stop);
  loseInterest(state, host, agent, slot);
}

function countUsefulContact(
  state: RumourState,
  host: Host,
  values: Values,
  agent: number,
  slot: number,
): void {
  if (values.reset) state.unnecessaryContacts[counterIndex(host, agent, slot)] = 0;
}
