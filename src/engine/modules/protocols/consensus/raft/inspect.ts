import type { Host } from '../../../../contract/host.ts';
import type { Detail } from '../../../../contract/inspection.ts';
import { commandTable, fields, formatAgent, formatCommand, tableOf } from '../../shared/details.ts';
import { CONFIGURATION_ENTRY, type Entry, NO_OP_ENTRY } from './log.ts';
import { CANDIDATE, LEADER, type State } from './state.ts';
import * as kinds from './messages.ts';

function formatEntry(entry: Entry): string {
  if (entry.kind === CONFIGURATION_ENTRY) return 'configuration change';
  return entry.kind === NO_OP_ENTRY ? 'no-op' : formatCommand(entry);
}

export function inspect({ servers }: State, _host: Host, _values: unknown, agent: number): Detail[] {
  const server = servers[agent];
  const { log } = server;
  const followers = server.role === LEADER ? [...servers.keys()].filter((other) => other !== agent) : [];
  return [
    ...fields({
      'Voted for': formatAgent(server.votedFor),
      'Votes received': server.role === CANDIDATE ? server.votesGranted.size : undefined,
      'Known leader': formatAgent(server.leaderId),
      'Last applied': server.lastApplied,
      'Snapshot index': log.baseIndex > 0 ? log.baseIndex : undefined,
    }),
    ...tableOf('Log', ['Index', 'Term', 'Entry', 'Committed'], log.entries, (entry, i) => {
      const index = log.baseIndex + i + 1;
      return [index, entry.term, formatEntry(entry), index <= server.commitIndex ? 'yes' : 'no'];
    }),
    ...tableOf('Followers', ['Agent', 'nextIndex', 'matchIndex'], followers, (other) => [
      other,
      server.nextIndex[other],
      server.matchIndex[other],
    ]),
  ];
}

/** Field names follow Figure 2 of the Raft paper. */
export function describeMessage(kind: number, term: number, payload: unknown): Detail[] {
  switch (kind) {
    case kinds.REQUEST_VOTE:
    case kinds.PRE_VOTE: {
      const { lastLogIndex, lastLogTerm } = payload as kinds.RequestVote;
      return fields({ term, lastLogIndex, lastLogTerm });
    }
    case kinds.REQUEST_VOTE_REPLY:
    case kinds.PRE_VOTE_REPLY:
      return fields({ term, voteGranted: (payload as kinds.RequestVoteReply).voteGranted });
    case kinds.APPEND_ENTRIES:
    case kinds.HEARTBEAT: {
      const { prevLogIndex, prevLogTerm, leaderCommit, entries } = payload as kinds.AppendEntries;
      return [
        ...fields({
          term,
          prevLogIndex,
          prevLogTerm,
          leaderCommit,
        }),
        ...tableOf('Entries', ['Index', 'Term', 'Entry'], entries, (entry, i) => [
          prevLogIndex + i + 1,
          entry.term,
          formatEntry(entry),
        ]),
      ];
    }
    case kinds.INSTALL_SNAPSHOT: {
      const { lastIncludedIndex, lastIncludedTerm } = payload as kinds.InstallSnapshot;
      return fields({ term, lastIncludedIndex, lastIncludedTerm });
    }
    case kinds.INSTALL_SNAPSHOT_REPLY:
      return fields({ term, matchIndex: (payload as kinds.InstallSnapshotReply).matchIndex });
    case kinds.CLIENT_REQUEST:
      return commandTable((payload as kinds.ForwardedRequests).requests);
    default: {
      // The reply to AppendEntries or to a heartbeat.
      const { success, matchIndex } = payload as kinds.AppendEntriesReply;
      return fields({ term, success, [success ? 'matchIndex' : 'retryIndex']: matchIndex });
    }
  }
}
