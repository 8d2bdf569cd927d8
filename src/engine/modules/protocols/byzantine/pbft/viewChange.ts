// View changes (section 4.4). A replica that gives up on the primary multicasts VIEW-CHANGE with all that it has
// prepared. With a quorum of those, the next primary multicasts NEW-VIEW, which proposes those batches again. In
// between, the replica is not `active`.

import { HONEST } from '../../../../contract/host.ts';
import { requestKey, wasApplied } from '../../shared/replicatedLog/sessions.ts';
import { isMalicious } from '../shared/adversary.ts';
import { multicast, unicast } from '../shared/send.ts';
import { sign } from '../shared/signatures.ts';
import { corruptViewChange, multicastNewView } from './byzantine.ts';
import { makeStable } from './checkpoints.ts';
import {
  NEW_VIEW,
  type NewView,
  SIGNATURE_BYTES,
  VIEW_CHANGE,
  type ViewChange,
  VOTE_BYTES,
} from './messages.ts';
import { acceptPrePrepare, handlePrePrepare, propose } from './normalCase.ts';
import {
  getLogEntry,
  startStatusTimer,
  startViewChangeTimer,
  stopViewChangeTimer,
  viewChangeTimeout,
} from './replica.ts';
import { type Pbft, prepareStatement } from './rules.ts';
import { primaryOfView, type Replica, VIEW_CHANGE_TIMER, viewChangeKey } from './state.ts';

/** Above this many recorded view-changes, those older than RETAINED_VIEWS are dropped. */
const MAX_SIGNED_VIEW_CHANGES = 4096;
const RETAINED_VIEWS = 64;

/** The replica stops taking part in its current view and multicasts VIEW-CHANGE. */
export function startViewChange(pbft: Pbft, agent: number, view: number): void {
  const { state, rules, n } = pbft;
  const replica = state.replicas[agent];
  replica.view = view;
  replica.active = false;
  replica.backoffExponent += 1;
  stopViewChangeTimer(pbft, agent);
  const prepared = Object.freeze(rules.preparedSet(replica.log.values()));
  const truthful = Object.freeze({ view, agent, stableCheckpoint: replica.stableCheckpoint, prepared });
  // Only a Byzantine replica alters its message.
  const change = corruptViewChange(pbft, agent, truthful);
  // This record stands for the signature: a new-view may quote an honest replica only with a message recorded here.
  state.signedViewChanges.set(viewChangeKey(n, view, agent), change);
  if (state.signedViewChanges.size > MAX_SIGNED_VIEW_CHANGES) pruneSignedViewChanges(pbft);
  replica.viewChanges[agent] = change;
  multicast(pbft, agent, VIEW_CHANGE, change, viewChangeBytes(pbft, change));
  startStatusTimer(pbft, agent);
  recordViewChange(pbft, agent, view);
  checkViewChangeQuorum(pbft, agent);
}

/** Tracks the highest view that an honest replica wants, and notes it on the timeline at most once per latency. */
function recordViewChange({ state, host }: Pbft, agent: number, view: number): void {
  if (view <= state.highestView || host.byzantine[agent] !== HONEST) return;
  state.highestView = view;
  if (host.now - state.lastNoteAt <= host.expectedLatencySeconds) return;
  state.lastNoteAt = host.now;
  host.note(
    'view change',
    `Agent ${agent} starts a view change from view ${view - 1} to view ${view}.`,
    agent,
  );
}

/** Whether the replica has entered `view` or a later one, or is trying to enter a later one. */
const isPast = (replica: Replica, view: number): boolean =>
  view < replica.view || (view === replica.view && replica.active);

/** The checkpoint and each prepared certificate carry a quorum of signatures. */
const viewChangeBytes = ({ quorum }: Pbft, { prepared }: ViewChange): number =>
  VOTE_BYTES + SIGNATURE_BYTES * quorum * (1 + prepared.length);

function pruneSignedViewChanges({ state, n }: Pbft): void {
  const oldestKey = viewChangeKey(n, state.highestView - RETAINED_VIEWS, 0);
  for (const key of state.signedViewChanges.keys()) if (key < oldestKey) state.signedViewChanges.delete(key);
}

export function resendViewChange(pbft: Pbft, agent: number, to: number): void {
  const change = pbft.state.replicas[agent].viewChanges[agent];
  if (change !== null) unicast(pbft, agent, to, VIEW_CHANGE, change, viewChangeBytes(pbft, change));
}

export function handleViewChange(pbft: Pbft, agent: number, from: number, change: ViewChange): void {
  const { state, rules, f } = pbft;
  const replica = state.replicas[agent];
  const known = replica.viewChanges[from];
  if (change.agent !== from || (known !== null && known.view >= change.view)) return;
  if (isPast(replica, change.view)) return;
  if (!rules.isValidViewChange(pbft, change)) return;
  replica.viewChanges[from] = change;
  startStatusTimer(pbft, agent);
  // A Byzantine replica joins any view change at once, without waiting for f + 1 requests.
  if (isMalicious(pbft.host, agent) && change.view > replica.view) {
    startViewChange(pbft, agent, change.view);
    return;
  }
  // f + 1 requests for higher views include an honest one, so join the smallest of those views (4.5.2).
  let higherCount = 0;
  let smallestView = Infinity;
  for (const other of replica.viewChanges) {
    if (other === null || other.view <= replica.view) continue;
    higherCount += 1;
    smallestView = Math.min(smallestView, other.view);
  }
  if (higherCount > f) startViewChange(pbft, agent, smallestView);
  else checkViewChangeQuorum(pbft, agent);
}

/** With a quorum of view-changes, the new primary sends NEW-VIEW and the backups start waiting for it. */
function checkViewChangeQuorum(pbft: Pbft, agent: number): void {
  const { state, host, quorum, n } = pbft;
  const replica = state.replicas[agent];
  if (replica.active) return;
  const changes: ViewChange[] = [];
  let leaving = 0;
  for (const change of replica.viewChanges) {
    if (change === null || change.view < replica.view) continue;
    // A replica that asks for a later view has left this one too, even if its message for this one was lost.
    leaving += 1;
    if (change.view === replica.view) changes.push(change);
  }
  if (leaving < quorum) return;
  if (changes.length >= quorum && primaryOfView(n, replica.view) === agent) {
    sendNewView(pbft, agent, changes);
    return;
  }
  // The key is what the timer waits for: a request or, as here, a view.
  const isTimerRunning = replica.timerKey !== null;
  if (isTimerRunning) return;
  replica.timerKey = replica.view;
  host.after(agent, VIEW_CHANGE_TIMER, viewChangeTimeout(pbft, agent));
}

function sendNewView(pbft: Pbft, agent: number, changes: readonly ViewChange[]): void {
  const { rules, state, n } = pbft;
  const { view } = state.replicas[agent];
  const newView: NewView = Object.freeze({
    view,
    viewChanges: Object.freeze(changes.slice()),
    ...rules.computeNewView(changes),
  });
  // The primary signs all the pre-prepares, including those below its own low watermark.
  for (const { sequence, batch } of newView.prePrepares)
    sign(state.signatures, n, sequence, prepareStatement(view, batch.digest), agent);
  multicastNewView(pbft, agent, newView, changes, newViewBytes(pbft, newView));
  enterView(pbft, agent, newView);
}

const newViewBytes = (pbft: Pbft, { viewChanges, prePrepares }: NewView): number => {
  let bytes = VOTE_BYTES * (1 + prePrepares.length);
  for (const change of viewChanges) bytes += viewChangeBytes(pbft, change);
  return bytes;
};

export function resendNewView(pbft: Pbft, agent: number, to: number): void {
  const { newView } = pbft.state.replicas[agent];
  if (newView !== null) unicast(pbft, agent, to, NEW_VIEW, newView, newViewBytes(pbft, newView));
}

/**
 * Any replica may forward a new-view. Its view-changes and its pre-prepares are verified, but unlike in the paper,
 * the primary's signature on the message is not modelled.
 */
export function handleNewView(pbft: Pbft, agent: number, newView: NewView): void {
  const replica = pbft.state.replicas[agent];
  if (isPast(replica, newView.view)) return;
  if (!pbft.rules.isValidNewView(pbft, newView)) return;
  enterView(pbft, agent, newView);
}

/** Adopts the new view's pre-prepares, drops those of earlier views and resumes normal operation. */
function enterView(pbft: Pbft, agent: number, newView: NewView): void {
  const { state, host, n } = pbft;
  const replica = state.replicas[agent];
  const { view, stableCheckpoint } = newView;
  replica.view = view;
  replica.active = true;
  replica.newView = newView;
  stopViewChangeTimer(pbft, agent);
  if (host.byzantine[agent] === HONEST) {
    state.viewChanges += 1;
    state.highestView = Math.max(state.highestView, view);
    if (primaryOfView(n, view) === agent)
      host.note('new view', `Agent ${agent} becomes primary of view ${view}.`, agent, 'good');
  }
  makeStable(pbft, agent, stableCheckpoint);
  dropEarlierViews(pbft, agent, view);
  adoptPrePrepares(pbft, agent, newView);
  handleEarlyPrePrepares(pbft, agent, view);
  startViewChangeTimer(pbft, agent);
  startStatusTimer(pbft, agent);
  propose(pbft, agent);
}

function dropEarlierViews(pbft: Pbft, agent: number, view: number): void {
  const replica = pbft.state.replicas[agent];
  for (const entry of replica.log.values()) {
    if (entry.view < view) entry.batch = null;
    entry.prepared = false;
    entry.tallies = entry.tallies.filter((tally) => tally.view >= view);
  }
}

/** Accepts the new view's pre-prepares. The primary then queues the pending requests that are not in them. */
function adoptPrePrepares(pbft: Pbft, agent: number, { view, prePrepares, stableCheckpoint }: NewView): void {
  const replica = pbft.state.replicas[agent];
  replica.lastAssigned = stableCheckpoint.sequence;
  const orderedKeys = new Set<number>();
  for (const { sequence, batch } of prePrepares) {
    replica.lastAssigned = sequence;
    for (const request of batch.requests) orderedKeys.add(requestKey(request.client, request.sequence));
    const entry = getLogEntry(pbft, agent, sequence);
    // There is no entry for a sequence number outside this replica's watermarks.
    if (entry !== null) acceptPrePrepare(pbft, agent, entry, { view, sequence, batch });
  }
  replica.lastAssigned = Math.max(replica.lastAssigned, replica.lastExecuted);
  replica.queue = [];
  if (primaryOfView(pbft.n, view) === agent)
    for (const [key, request] of replica.pendingRequests)
      if (!orderedKeys.has(key) && !wasApplied(replica.sessions, request.client, request.sequence))
        replica.queue.push(request);
}

/** Handles the pre-prepares of this view that arrived before its new-view. */
function handleEarlyPrePrepares(pbft: Pbft, agent: number, view: number): void {
  const replica = pbft.state.replicas[agent];
  const deferred = [...replica.log.values()].filter(
    (entry) => entry.earlyPrePrepare !== null && entry.earlyPrePrepare.view === view,
  );
  for (const { earlyPrePrepare: prePrepare } of deferred)
    if (prePrepare !== null) handlePrePrepare(pbft, agent, primaryOfView(pbft.n, view), prePrepare);
}
