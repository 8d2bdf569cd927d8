// How a Raft leader changes the set of voting servers, by joint consensus (section 6 of the Raft paper).
// C_old and C_new are the voters before and after the change; in between, C_old,new needs a majority of both.
// `agent` is always the leader.

import { append, type Configuration, CONFIGURATION_ENTRY, isVoter, latestConfiguration } from './log.ts';
import { VOTER_BYTES } from './messages.ts';
import { targetVoterCount } from './params.ts';
import { replicate, sendHeartbeats } from './replication.ts';
import type { Raft } from './rules.ts';
import { becomeFollower, persist, resetElectionTimer } from './server.ts';
import { createConfiguration, LEADER } from './state.ts';

/**
 * Takes the next step of a membership change (section 6): from C_old to C_old,new when the `servers`
 * parameter changes, and on to C_new once C_old,new is committed.
 */
export function advanceConfiguration(raft: Raft, agent: number): void {
  const { state, host, values } = raft;
  const server = state.servers[agent];
  if (server.role !== LEADER) return;
  const { configurations } = server.log;
  const latest = configurations[configurations.length - 1];
  const isCommitted = latest.index <= server.commitIndex;
  if (!isCommitted) return;
  const { voters, newVoters } = latest.configuration;
  const isJoint = newVoters.length > 0;
  if (isJoint) {
    appendConfiguration(raft, agent, Object.freeze({ voters: newVoters, newVoters: Object.freeze([]) }));
    return;
  }
  const targetCount = targetVoterCount(host.n, values);
  if (targetCount === voters.length) return;
  host.note(
    'membership',
    `Agent ${agent} begins joint consensus: from ${voters.length} to ${targetCount} voting servers.`,
    agent,
  );
  appendConfiguration(
    raft,
    agent,
    Object.freeze({ voters, newVoters: createConfiguration(targetCount).voters }),
  );
}

function appendConfiguration(raft: Raft, agent: number, configuration: Configuration): void {
  const { state, host } = raft;
  const server = state.servers[agent];
  const bytes = VOTER_BYTES * (configuration.voters.length + configuration.newVoters.length);
  persist(raft, agent);
  append(
    server.log,
    Object.freeze({
      term: server.currentTerm,
      kind: CONFIGURATION_ENTRY,
      command: configuration,
      client: 0,
      sequence: 0,
      via: agent,
      submittedAt: host.now,
      bytes,
    }),
  );
  replicate(raft, agent);
}

/** Whether a configuration that excludes this server has been committed. */
export function isRemoved({ state }: Raft, agent: number): boolean {
  const server = state.servers[agent];
  const { configurations } = server.log;
  const isCommitted = configurations[configurations.length - 1].index <= server.commitIndex;
  return isCommitted && !isVoter(latestConfiguration(server.log), agent);
}

export function stepDownAfterRemoval(raft: Raft, agent: number): void {
  raft.host.note('stepped down', `Agent ${agent} steps down: it is no longer a voting server.`, agent);
  // Tell the followers that C_new is committed before stepping down.
  sendHeartbeats(raft, agent);
  becomeFollower(raft, agent);
  resetElectionTimer(raft, agent);
}
