// A PBFT replica's message log and timers. `timerKey` is the request that the view-change timer is waiting for, or
// null. Parameters named `…Delays` are times in multiples of the mean latency.

import { createAgentSet } from '../shared/agentSet.ts';
import { logWindow } from './params.ts';
import type { Pbft } from './rules.ts';
import { CLIENT_TIMER, type LogEntry, STATUS_TIMER, VIEW_CHANGE_TIMER, type VoteTally } from './state.ts';

/** Caps the exponential backoff, so that the time to commit after faults have stopped is bounded. */
const MAX_BACKOFF_EXPONENT = 4;

/** Finds or creates the entry for a sequence number. Returns null outside the watermarks. */
export function getLogEntry({ state, values }: Pbft, agent: number, sequence: number): LogEntry | null {
  const { log, stableCheckpoint } = state.replicas[agent];
  let entry = log.get(sequence);
  if (entry !== undefined) return entry;
  const lowWatermark = stableCheckpoint.sequence;
  const highWatermark = lowWatermark + logWindow(values);
  if (sequence <= lowWatermark || sequence > highWatermark) return null;
  entry = {
    sequence,
    view: -1,
    batch: null,
    firstProposal: null,
    tallies: [],
    prepared: false,
    preparedCertificate: null,
    firstCertificate: null,
    commitCertificate: null,
    earlyPrePrepare: null,
  };
  log.set(sequence, entry);
  return entry;
}

/** Finds or creates the tally for a view and digest. */
export function getTally({ rules, n }: Pbft, { tallies }: LogEntry, view: number, digest: number): VoteTally {
  for (const tally of tallies) if (rules.matchesTally(tally, view, digest)) return tally;
  const tally = {
    view,
    digest,
    prepares: createAgentSet(n),
    prepareCount: 0,
    commits: createAgentSet(n),
    commitCount: 0,
  };
  tallies.push(tally);
  return tally;
}

/** In seconds. The timeout doubles with each consecutive view change (section 4.5.2). */
export const viewChangeTimeout = ({ state, host, values }: Pbft, agent: number): number =>
  values.timeoutDelays *
  host.expectedLatencySeconds *
  (1 << Math.min(MAX_BACKOFF_EXPONENT, state.replicas[agent].backoffExponent));

/**
 * Starts the timer if the replica is waiting for a request and the timer is not already running (section
 * 4.4).
 */
export function startViewChangeTimer(pbft: Pbft, agent: number): void {
  const replica = pbft.state.replicas[agent];
  if (replica.timerKey !== null) return;
  const [oldestKey] = replica.pendingRequests.keys();
  if (oldestKey === undefined) return;
  replica.timerKey = oldestKey;
  pbft.host.after(agent, VIEW_CHANGE_TIMER, viewChangeTimeout(pbft, agent));
}

export function stopViewChangeTimer({ state, host }: Pbft, agent: number): void {
  state.replicas[agent].timerKey = null;
  host.cancel(agent, VIEW_CHANGE_TIMER);
}

/** A replica with unfinished work periodically checks whether it has made progress. */
export function startStatusTimer({ state, host, values }: Pbft, agent: number): void {
  const replica = state.replicas[agent];
  if (replica.statusArmed) return;
  replica.statusArmed = true;
  replica.lastStatusCheck = {
    view: replica.view,
    lastExecuted: replica.lastExecuted,
    active: replica.active,
  };
  host.after(agent, STATUS_TIMER, values.statusDelays * host.expectedLatencySeconds);
}

/** A crash cancels all timers, so a restart must set them again. */
export function restartTimers(pbft: Pbft, agent: number): void {
  const { state, host, values } = pbft;
  const replica = state.replicas[agent];
  replica.timerKey = null;
  replica.statusArmed = false;
  if (replica.active) startViewChangeTimer(pbft, agent);
  else host.after(agent, VIEW_CHANGE_TIMER, viewChangeTimeout(pbft, agent));
  startStatusTimer(pbft, agent);
  if (state.clients.pending[agent].size > 0)
    host.after(agent, CLIENT_TIMER, values.retryDelays * host.expectedLatencySeconds);
}
