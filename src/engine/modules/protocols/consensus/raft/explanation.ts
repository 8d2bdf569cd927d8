// What the page shows of Raft: its rules in plain words, and the marks (glyphs) on each agent in the network view.

import { type AlgorithmRule, type Glyph, MAX_CAPTIONED_AGENTS } from '../../../../contract/explanation.ts';
import { type Host, NO_AGENT } from '../../../../contract/host.ts';
import { latestConfiguration } from './log.ts';
import type { Values } from './params.ts';
import { CANDIDATE, FOLLOWER, LEADER, PRE_CANDIDATE, type State } from './state.ts';

export const RULES = {
  timeout: { when: 'Election timer expires', action: 'Request votes.' },
  requestVote: { when: 'Asked to vote', action: 'Back one up-to-date agent a term.' },
  vote: { when: 'A vote arrives', action: 'With a majority, become leader.' },
  heartbeat: { when: 'A heartbeat is due', action: 'Send AppendEntries.' },
  appendEntries: {
    when: 'AppendEntries arrives',
    action: 'Reset the timer. Append if the logs match.',
  },
  commit: { when: 'A majority stores a new entry', action: 'Commit it.' },
} satisfies Record<string, AlgorithmRule>;

/** Whether no other server has stood in this one's term or a later one. */
function isOnlyCandidate({ servers }: State, agent: number): boolean {
  const term = servers[agent].currentTerm;
  const rivals = servers.filter(
    ({ currentTerm, votedFor }, other) =>
      other !== agent && (currentTerm > term || (currentTerm === term && votedFor === other)),
  );
  return rivals.length === 0;
}

/** A server's part in the latest election: why it stood and how many votes it has, or whom it voted for. */
function describeElection(
  state: State,
  { alive }: Host,
  { preVote }: Values,
  agent: number,
): string | undefined {
  const { role, votesGranted, votedFor, leaderId, log } = state.servers[agent];
  const { voters } = latestConfiguration(log);
  const votes = `${votesGranted.size} of ${voters.length} votes`;
  // An earlier timeout may have ended in a failed pre-vote, which leaves no trace.
  const cause = !preVote && isOnlyCandidate(state, agent) ? 'timed out first' : 'timed out';
  if (role === LEADER) {
    const running = voters.filter((voter) => alive[voter]).length;
    if (2 * running <= voters.length) return `no majority: ${running} of ${voters.length} up`;
    // A leader that the run started with has no votes.
    return votesGranted.size > 0 ? `${cause}; won ${votes}` : undefined;
  }
  if (role === CANDIDATE || role === PRE_CANDIDATE) return `${cause}; has ${votes}`;
  return leaderId === NO_AGENT && votedFor !== NO_AGENT ? `voted for agent ${votedFor}` : undefined;
}

/** Whether the election is over: a follower has heard from the winner. */
const hasFollowedLeader = ({ servers, currentLeader }: State): boolean =>
  currentLeader >= 0 && servers.some(({ role, leaderId }) => role === FOLLOWER && leaderId === currentLeader);

export const glyphs: Glyph<State, Values>[] = [
  {
    kind: 'number',
    label: 'Term',
    isNamed: true,
    read({ servers }, { alive }, _values, agent) {
      const { role, currentTerm, leaderId, votedFor } = servers[agent];
      const followed = leaderId === NO_AGENT ? votedFor : leaderId;
      // A term is written once, at its leader or candidate.
      const isShownThere =
        role === FOLLOWER &&
        alive[followed] &&
        servers[followed].role !== FOLLOWER &&
        servers[followed].currentTerm === currentTerm;
      return isShownThere || currentTerm === 0 ? undefined : currentTerm;
    },
  },
  {
    kind: 'arc',
    label: 'Time to timeout',
    colour: 'purple',
    read({ servers }, host, { electionTimeoutMax }, agent) {
      const { role, electionTimerSetAt, electionTimeout } = servers[agent];
      if (role === LEADER) return undefined;
      const elapsedOnOwnClock = (host.now - electionTimerSetAt) / host.skew[agent];
      // All servers share one scale, so the shortest arc is the next to expire.
      return (electionTimeout - elapsedOnOwnClock) / electionTimeoutMax;
    },
  },
  {
    kind: 'pips',
    label: 'Votes',
    read({ servers }, _host, _values, agent) {
      const { role, votesGranted, log } = servers[agent];
      if (role !== CANDIDATE && role !== PRE_CANDIDATE && role !== LEADER) return undefined;
      return [votesGranted.size, latestConfiguration(log).voters.length];
    },
  },
  {
    kind: 'links',
    label: 'Vote received',
    colour: 'blue',
    isDirected: true,
    applies: (state, { n }) => n <= MAX_CAPTIONED_AGENTS && !hasFollowedLeader(state),
    read({ servers }, _host, _values, agent) {
      const { role, votesGranted } = servers[agent];
      if (role !== CANDIDATE && role !== LEADER) return undefined;
      return [...votesGranted].filter((voter) => voter !== agent);
    },
  },
  {
    kind: 'links',
    label: 'From the leader',
    colour: 'grey',
    isDirected: true,
    applies: (state, { n }) => n <= MAX_CAPTIONED_AGENTS && hasFollowedLeader(state),
    read({ servers }, { links }, _values, agent) {
      const { leaderId } = servers[agent];
      if (leaderId === agent || servers[leaderId]?.role !== LEADER) return undefined;
      return links.distance(leaderId, agent) > 0 ? [leaderId] : undefined;
    },
  },
  {
    kind: 'caption',
    label: 'Election',
    read: describeElection,
  },
];
