import { createRaft } from '../../../../src/engine/modules/protocols/consensus/raft/index.ts';
import {
  append,
  lastLogIndex,
  truncate,
} from '../../../../src/engine/modules/protocols/consensus/raft/log.ts';
import { LEADER } from '../../../../src/engine/modules/protocols/consensus/raft/state.ts';
import { type Mutant, mutantFactory } from './mutant.ts';

/** The number of entries that a faulty disk loses in a crash. */
const UNFLUSHED_ENTRIES = 3;

const mutant = mutantFactory('raft', 'raft', createRaft);

/**
 * Disables the no-op on election. It would be replicated together with the old entries and so hide the bug of
 * Figure 8.
 */
function withoutNoOp(original: Mutant): Mutant {
  const { protocol } = original;
  return {
    ...original,
    protocol: {
      ...protocol,
      init(host, values) {
        (values as Record<string, unknown>).noOp = false;
        return protocol.init(host, values);
      },
    },
  };
}

/** Raft with one rule of Figure 2 broken at a time. */
export const raftMutants: readonly Mutant[] = [
  mutant('no-log-check', 'Votes without comparing logs', 'RequestVote 2, section 5.4.1', 10, {
    logIsUpToDate: () => true,
  }),
  mutant('small-quorum', 'Half of the servers count as a majority', 'section 5.2', 10, {
    majority: (size) => Math.max(1, Math.floor(size / 2)),
  }),
  mutant('two-votes', 'Votes twice in a term', 'RequestVote 2, section 5.2', 30, {
    mayVote: () => true,
  }),
  mutant('always-truncate', 'Truncates the log even without a conflict', 'AppendEntries 3, section 5.3', 30, {
    storeEntries(log, prevLogIndex, entries) {
      truncate(log, Math.max(prevLogIndex, log.baseIndex));
      for (let i = 0; i < entries.length; i++)
        if (prevLogIndex + 1 + i > log.baseIndex) append(log, entries[i]);
    },
  }),
  mutant('no-consistency-check', 'Appends without checking prevLogTerm', 'AppendEntries 2, section 5.3', 30, {
    matchesPrevEntry: (log, prevLogIndex) => prevLogIndex <= lastLogIndex(log),
  }),
  mutant('unwritten-log', 'The last entries do not survive a crash', 'persistent state, Figure 2', 10, {
    afterCrash({ log }) {
      truncate(log, Math.max(log.baseIndex, lastLogIndex(log) - UNFLUSHED_ENTRIES));
    },
  }),
  mutant(
    'stale-leader',
    'Accepts entries from a leader of an older term',
    'AppendEntries 1, section 5.1',
    100,
    {
      acceptsTerm: () => true,
    },
  ),
  mutant('longest-log', 'The longest log wins, whatever its last term', 'section 5.4.1', 30, {
    logIsUpToDate: (log, request) => request.lastLogIndex >= lastLogIndex(log),
  }),
  mutant('stale-vote', 'Counts votes of earlier terms', 'section 5.2', 300, {
    countsVote: () => true,
  }),
  withoutNoOp(
    mutant('figure-8', 'Commits entries of earlier terms by counting', 'section 5.4.2, Figure 8', 30, {
      mayCommit: () => true,
    }),
  ),
  mutant('forgotten-term', 'Loses currentTerm in a crash', 'persistent state, Figure 2', 30, {
    afterCrash(server) {
      server.currentTerm = 0;
    },
  }),
  mutant('eager-follower', 'A follower commits past what it has received', 'AppendEntries 5', 30, {
    followerCommitIndex: (log, leaderCommit) => Math.min(leaderCommit, lastLogIndex(log)),
  }),
  mutant('hasty-answers', 'Replies before its state is on disk', 'persistent state, Figure 2', 10, {
    waitsForDisk: () => false,
  }),
  mutant('forgotten-vote', 'Loses votedFor in a crash', 'persistent state, Figure 2', 1000, {
    afterCrash(server) {
      server.votedFor = -1;
    },
  }),
];

/**
 * An equivalent mutant, which no seed can catch: the leader still learns of the higher term from vote
 * requests and replies, and no majority accepts its entries meanwhile.
 */
export const equivalentRaftMutant: Mutant = mutant(
  'deaf-leader',
  'A leader ignores entries of a leader with a higher term',
  'all servers, section 5.1',
  Infinity,
  { adoptsHigherTerm: (server, isAppendEntries) => !(isAppendEntries && server.role === LEADER) },
);
