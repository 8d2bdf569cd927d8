// The pacemaker, which the paper leaves open. Views are synchronized by broadcast (Naor et al., "Cogsworth",
// 2019, section 3): a replica that times out multicasts a wish for a later view. It echoes a wish that f + 1
// replicas have made, and enters a view that a quorum has wished for. `replica.wishes` has the highest view that
// each replica is known to wish for. A QC is a quorum certificate; `highQC` is the latest that a replica knows, and
// `commitQC` the latest that decided a block.

import { HONEST } from '../../../../contract/host.ts';
import { isMalicious } from '../shared/adversary.ts';
import { multicast, unicast } from '../shared/send.ts';
import { corruptHighQC, corruptWish } from './byzantine.ts';
import { decide, updateHighQC } from './commit.ts';
import { RULES } from './explanation.ts';
import { NEW_VIEW, QC_BYTES, type Sync, SYNC, VOTE_BYTES, WISH } from './messages.ts';
import { MAX_BACKOFF_EXPONENT, rememberForResend, startViewTimer, stopViewTimer } from './replica.ts';
import { type HotStuff, leaderOfView } from './rules.ts';
import { ALL_REPLICAS, RESEND_TIMER } from './state.ts';
import { handleNewView, handleProposal, tryPropose } from './voting.ts';

export function onViewTimeout(hotstuff: HotStuff, agent: number): void {
  const { state, host } = hotstuff;
  const replica = state.replicas[agent];
  host.log?.followed(agent, RULES.timeout);
  replica.isTimerRunning = false;
  replica.backoffExponent = Math.min(MAX_BACKOFF_EXPONENT, replica.backoffExponent + 1);
  if (host.byzantine[agent] === HONEST) state.timeouts += 1;
  sendWish(hotstuff, agent, Math.max(firstViewOfNextLeader(hotstuff, replica.view), replica.wishes[agent]));
  startViewTimer(hotstuff, agent);
}

/** Views start at 1, and each leader has `tenure` in a row. After a timeout, its remaining views are skipped. */
const firstViewOfNextLeader = ({ values }: HotStuff, view: number): number =>
  Math.floor((view - 1) / values.tenure + 1) * values.tenure + 1;

function sendWish(hotstuff: HotStuff, agent: number, view: number): void {
  const { highQC, commitQC } = hotstuff.state.replicas[agent];
  const payload = Object.freeze({
    view: corruptWish(hotstuff, agent, view),
    highQC: corruptHighQC(hotstuff, agent, highQC),
    commitQC,
  });
  multicast(hotstuff, agent, WISH, payload, VOTE_BYTES + QC_BYTES);
  hotstuff.state.replicas[agent].wishes[agent] = view;
  countWishes(hotstuff, agent);
}

/** If the sender is behind, replies with this replica's view and QCs. */
export function handleWish(hotstuff: HotStuff, agent: number, from: number, wish: Sync): void {
  const { view, highQC, commitQC } = hotstuff.state.replicas[agent];
  const isSenderBehind = wish.view <= view || wish.highQC.view < highQC.view;
  if (isSenderBehind && !isMalicious(hotstuff.host, agent))
    unicast(
      hotstuff,
      agent,
      from,
      SYNC,
      Object.freeze({ view, highQC, commitQC }),
      VOTE_BYTES + 2 * QC_BYTES,
    );
  handleSync(hotstuff, agent, from, wish);
}

/** Records the sender's wish, and catches up using its QCs. */
export function handleSync(
  hotstuff: HotStuff,
  agent: number,
  from: number,
  { view, highQC, commitQC }: Sync,
): void {
  const { state, rules } = hotstuff;
  const replica = state.replicas[agent];
  if (view > replica.wishes[from]) replica.wishes[from] = view;
  if (highQC.view > replica.highQC.view && rules.isValidQC(hotstuff, highQC))
    updateHighQC(hotstuff, agent, from, highQC);
  const hasNewerDecision =
    commitQC !== null &&
    rules.isDecidingPhase(commitQC.phase) &&
    commitQC.view > (replica.commitQC?.view ?? 0);
  if (hasNewerDecision && rules.isValidQC(hotstuff, commitQC)) decide(hotstuff, agent, from, commitQC);
  countWishes(hotstuff, agent);
}

/**
 * Enters the highest view that a quorum wishes for, and echoes the highest that f + 1 wish for, since one of
 * those is honest.
 */
function countWishes(hotstuff: HotStuff, agent: number): void {
  const { state, f, quorum, n } = hotstuff;
  const replica = state.replicas[agent];
  // A typed array sorts numerically, in ascending order, so k replicas wish for at least `sorted[n - k]`.
  const sorted = replica.wishes.slice().sort();
  const echoView = sorted[n - (f + 1)];
  const quorumView = sorted[n - quorum];
  if (quorumView > replica.view) enterView(hotstuff, agent, quorumView);
  if (echoView > replica.wishes[agent] && echoView > replica.view) sendWish(hotstuff, agent, echoView);
}

export function enterView(
  hotstuff: HotStuff,
  agent: number,
  view: number,
  { notifyLeader } = { notifyLeader: true },
): void {
  const { state, host } = hotstuff;
  const replica = state.replicas[agent];
  replica.view = view;
  if (host.byzantine[agent] === HONEST) state.highestView = Math.max(state.highestView, view);
  stopViewTimer(hotstuff, agent);
  startViewTimer(hotstuff, agent);
  // A chained leader is still counting the votes of the previous view.
  replica.tallies = replica.tallies.filter((tally) => tally.view >= view - 1);
  replica.newViews = replica.newViews.filter((candidate) => candidate.view >= view);
  if (notifyLeader) sendNewView(hotstuff, agent);
  const { deferredProposal } = replica;
  if (deferredProposal !== null && deferredProposal.view <= view) {
    replica.deferredProposal = null;
    if (deferredProposal.view === view)
      handleProposal(hotstuff, agent, leaderOfView(hotstuff, view), deferredProposal);
  }
  tryPropose(hotstuff, agent);
}

/** Sends highQC to the leader of the current view (Algorithm 2, line 35). */
export function sendNewView(hotstuff: HotStuff, agent: number): void {
  const { view, highQC } = hotstuff.state.replicas[agent];
  const leader = leaderOfView(hotstuff, view);
  const newView = Object.freeze({ view, justify: corruptHighQC(hotstuff, agent, highQC) });
  if (leader === agent) handleNewView(hotstuff, agent, agent, newView);
  else {
    const bytes = VOTE_BYTES + QC_BYTES;
    unicast(hotstuff, agent, leader, NEW_VIEW, newView, bytes);
    rememberForResend(hotstuff, agent, { view, to: leader, kind: NEW_VIEW, payload: newView, bytes });
  }
}

/** Retransmits the latest messages, because the network may lose them. */
export function onResendTimeout(hotstuff: HotStuff, agent: number): void {
  const { state, host, values } = hotstuff;
  const replica = state.replicas[agent];
  // Without a view timer, the replica is not waiting for anything.
  if (!replica.isTimerRunning) return;
  const period = values.resendDelays * host.expectedLatencySeconds;
  const remaining = replica.lastSentAt + period - host.now;
  // If the replica has sent something since the timer was set, it waits out the rest of the period. The margin of
  // a thousandth absorbs rounding errors in the clock.
  const isEarly = remaining > period / 1000;
  host.after(agent, RESEND_TIMER, isEarly ? remaining : period);
  if (isEarly) return;
  replica.lastSentAt = host.now;
  if (replica.wishes[agent] > replica.view) sendWish(hotstuff, agent, replica.wishes[agent]);
  for (const { view, to, kind, payload, bytes } of replica.lastSent) {
    if (view < replica.view - 1) continue;
    if (to === ALL_REPLICAS) multicast(hotstuff, agent, kind, payload, bytes);
    else unicast(hotstuff, agent, to, kind, payload, bytes);
  }
}
