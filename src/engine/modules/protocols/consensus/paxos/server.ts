// Behaviour common to all Paxos roles: the election timer, stepping down and persistence. A slot is a position in
// the replicated log, and `slotOut` is the next one that the agent will execute.

import { NO_AGENT } from '../../../../contract/host.ts';
import { beginWrite, discardPendingWrites } from '../../shared/replicatedLog/disk.ts';
import { historyAt } from '../../shared/replicatedLog/history.ts';
import { markApplied } from '../../shared/replicatedLog/sessions.ts';
import type { Paxos } from './rules.ts';
import {
  createVolatileState,
  ELECTION_TIMER,
  FOLLOWER,
  HEARTBEAT_TIMER,
  type Server,
  type State,
} from './state.ts';

/** The timeout is random, to make duelling proposers unlikely. */
export function resetElectionTimer({ state, host, values }: Paxos, agent: number): void {
  const { timeoutMin, timeoutMax } = values;
  const range = Math.max(0, timeoutMax - timeoutMin);
  const server = state.servers[agent];
  server.electionTimerSetAt = host.now;
  server.electionTimeout = timeoutMin + range * host.chance.at(agent).uniform();
  host.after(agent, ELECTION_TIMER, server.electionTimeout);
}

export function becomeFollower({ state, host }: Paxos, agent: number): void {
  const server = state.servers[agent];
  if (server.role === FOLLOWER) return;
  host.cancel(agent, HEARTBEAT_TIMER);
  server.role = FOLLOWER;
  server.promises = new Set();
  server.highestAccepted = new Map();
  server.proposals = new Map();
  server.unappliedRequests = new Set();
  server.lastReplyAt = new Float64Array(0);
  if (server.leaderId === agent) server.leaderId = NO_AGENT;
}

/**
 * Starts a simulated disk write, with a record of how a crash would undo it. Call it before changing
 * promisedBallot, accepted or slotOut.
 */
export function persist(paxos: Paxos, agent: number): void {
  const { promisedBallot, accepted, slotOut } = paxos.state.servers[agent];
  beginWrite(paxos, agent, () => ({ promisedBallot, accepted: new Map(accepted), slotOut }));
}

/** On a crash, an agent keeps only the persistent state that has reached its disk. */
export function discardVolatileState(paxos: Paxos, agent: number): void {
  const { state, rules } = paxos;
  const server = state.servers[agent];
  const slotOutBeforeCrash = server.slotOut;
  for (const undo of discardPendingWrites(paxos, agent)) Object.assign(server, undo);
  Object.assign(server, createVolatileState());
  if (server.slotOut < slotOutBeforeCrash) rebuildSessions(state, server);
  rules.afterCrash(server);
}

/** Recomputes the client sessions from the executed slots, after a crash has rolled some of them back. */
function rebuildSessions({ history }: State, server: Server): void {
  server.sessions = new Map();
  server.commandsApplied = 0;
  for (let slot = 0; slot < server.slotOut; slot++) {
    const entry = historyAt(history, slot);
    if (entry === undefined || entry.isNoOp) continue;
    if (markApplied(server.sessions, entry.client, entry.sequence)) server.commandsApplied += 1;
  }
}
