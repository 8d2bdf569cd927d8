// Helpers that all handlers share: storing blocks, the view timer and the retransmission buffer.

import { requestKey, wasApplied } from '../../shared/replicatedLog/sessions.ts';
import type { Block, QuorumCertificate } from './messages.ts';
import type { HotStuff } from './rules.ts';
import { ALL_REPLICAS, RESEND_TIMER, type SentMessage, VIEW_TIMER } from './state.ts';
import { isPrunable } from './tree.ts';

/** Caps the exponential backoff, so that the time to commit after faults have stopped is bounded. */
export const MAX_BACKOFF_EXPONENT = 3;

/** Adds a block to the tree and marks its unexecuted requests as pending. */
export function storeBlock({ state }: HotStuff, agent: number, block: Block): void {
  const replica = state.replicas[agent];
  if (isPrunable(replica, block) || replica.blocks.has(block.id)) return;
  replica.blocks.set(block.id, block);
  for (const request of block.batch.requests) {
    if (wasApplied(replica.sessions, request.client, request.sequence)) continue;
    replica.pendingRequests.set(requestKey(request.client, request.sequence), request);
  }
}

/** The timer runs only while requests are pending, so an idle system sends nothing. */
export function startViewTimer({ state, host, values }: HotStuff, agent: number): void {
  const replica = state.replicas[agent];
  if (replica.isTimerRunning || replica.pendingRequests.size === 0) return;
  replica.isTimerRunning = true;
  const delays = values.timeoutDelays * (1 << Math.min(MAX_BACKOFF_EXPONENT, replica.backoffExponent));
  host.after(agent, VIEW_TIMER, delays * host.expectedLatencySeconds);
  host.after(agent, RESEND_TIMER, values.resendDelays * host.expectedLatencySeconds);
}

export function stopViewTimer({ state, host }: HotStuff, agent: number): void {
  state.replicas[agent].isTimerRunning = false;
  host.cancel(agent, VIEW_TIMER);
  host.cancel(agent, RESEND_TIMER);
}

/** A QC proves that a quorum reached its view and, in the chained protocol, that the view is over. */
export function advanceViewTo(hotstuff: HotStuff, agent: number, qc: QuorumCertificate): void {
  const view = hotstuff.chained ? qc.view + 1 : qc.view;
  if (view > hotstuff.state.replicas[agent].view)
    hotstuff.callbacks.enterView(hotstuff, agent, view, { notifyLeader: false });
}

/** Keeps the latest unicast and the latest multicast for retransmission, if they are from this view or the last. */
export function rememberForResend({ state, host }: HotStuff, agent: number, message: SentMessage): void {
  const replica = state.replicas[agent];
  const isMulticast = message.to === ALL_REPLICAS;
  replica.lastSent = replica.lastSent.filter((other) => {
    const isReplaced = isMulticast ? other.to === ALL_REPLICAS : other.to !== ALL_REPLICAS;
    const isRecent = other.view >= message.view - 1;
    return isRecent && !isReplaced;
  });
  replica.lastSent.push(message);
  replica.lastSentAt = host.now;
}
