// What the page shows of Paxos: its rules in plain words, and the marks (glyphs) on each agent in the network view.

import type { AlgorithmRule, Glyph } from '../../../../contract/explanation.ts';
import { type Host, NO_AGENT } from '../../../../contract/host.ts';
import type { Values } from './params.ts';
import { LEADER, NO_BALLOT, PREPARING, proposerOf, type State } from './state.ts';

export const RULES = {
  timeout: { when: 'The leader is silent', action: 'Send Prepare with a higher ballot.' },
  prepare: { when: 'Prepare arrives', action: 'Promise, unless you promised a higher ballot.' },
  elected: { when: 'A majority has promised', action: 'Become leader and send Accept for each command.' },
  accept: { when: 'Accept arrives', action: 'Accept, unless you promised a higher ballot.' },
  chosen: { when: 'A majority has accepted', action: 'The command is chosen. Tell everyone.' },
} satisfies Record<string, AlgorithmRule>;

/** The acceptors that have promised a proposer, or recently replied to a leader. Undefined for other agents. */
function countAnswering(
  { servers, acceptors }: State,
  { now }: Host,
  values: Values,
  agent: number,
): number | undefined {
  const { role, promises, lastReplyAt } = servers[agent];
  if (role === PREPARING) return promises.size;
  if (role !== LEADER) return undefined;
  const since = now - Math.max(values.timeoutMax, 2 * values.heartbeatSeconds);
  const acceptorReplyTimes = lastReplyAt.subarray(0, acceptors);
  // The leader counts itself.
  return acceptorReplyTimes.filter((at, acceptor) => acceptor === agent || at >= since).length;
}

/** What became of an acceptor's last ballot, while it knows no leader. */
function describePromise({ servers }: State, agent: number): string | undefined {
  const { ballot, promisedBallot, leaderId } = servers[agent];
  if (leaderId !== NO_AGENT || promisedBallot === NO_BALLOT) return undefined;
  const proposer = proposerOf(promisedBallot, servers.length);
  const hasProposed = ballot !== NO_BALLOT;
  if (proposer === agent) return hasProposed ? 'outbid' : undefined;
  const wasOutbid = hasProposed && ballot < promisedBallot;
  return wasOutbid ? `outbid by agent ${proposer}` : `promised agent ${proposer}`;
}

/** The mean time from sending Prepare until a promise arrives. */
export const roundTripSeconds = (host: Host, { diskSeconds }: Values): number =>
  2 * host.expectedLatencySeconds + diskSeconds;

export const glyphs: Glyph<State, Values>[] = [
  {
    kind: 'number',
    label: 'Commands applied',
    read: ({ servers }, _host, _values, agent) => servers[agent].commandsApplied,
  },
  {
    kind: 'arc',
    label: 'Time to timeout',
    read({ servers, acceptors }, host, _values, agent) {
      const { role, electionTimerSetAt, electionTimeout } = servers[agent];
      if (role === LEADER || agent >= acceptors || electionTimeout === 0) return undefined;
      const elapsedOnOwnClock = (host.now - electionTimerSetAt) / host.skew[agent];
      return 1 - elapsedOnOwnClock / electionTimeout;
    },
  },
  {
    kind: 'pips',
    label: 'Answers',
    read(state, host, values, agent) {
      const count = countAnswering(state, host, values, agent);
      return count === undefined ? undefined : [count, state.acceptors];
    },
  },
  {
    kind: 'caption',
    label: 'Quorum',
    read(state, host, values, agent) {
      const count = countAnswering(state, host, values, agent);
      if (count === undefined) return describePromise(state, agent);
      const { role, electionTimeout } = state.servers[agent];
      if (role === PREPARING && electionTimeout < roundTripSeconds(host, values))
        return 'no time for replies';
      return `${count} of ${state.acceptors} answer: ${2 * count > state.acceptors ? 'a' : 'no'} majority`;
    },
  },
  {
    kind: 'badge',
    label: 'Commands waiting',
    read: ({ servers }, _host, _values, agent) => servers[agent].pendingRequests.size || undefined,
  },
];
