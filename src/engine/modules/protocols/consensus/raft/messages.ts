import type { MessageKind } from '../../../../contract/frame.ts';
import type { ClientRequest } from '../../shared/replicatedLog/sessions.ts';
import type { Configuration, Entry } from './log.ts';

/** Indices into `messages`. A message's numeric value is the sender's term. */
export const REQUEST_VOTE = 0;
export const REQUEST_VOTE_REPLY = 1;
export const APPEND_ENTRIES = 2;
export const APPEND_ENTRIES_REPLY = 3;
export const HEARTBEAT = 4;
export const HEARTBEAT_REPLY = 5;
export const PRE_VOTE = 6;
export const PRE_VOTE_REPLY = 7;
export const INSTALL_SNAPSHOT = 8;
export const INSTALL_SNAPSHOT_REPLY = 9;
export const CLIENT_REQUEST = 10;

export const messages: readonly MessageKind[] = [
  { id: 'requestVote', label: 'RequestVote', glyph: 'request', colour: 'ochre' },
  { id: 'vote', label: 'RequestVote reply', glyph: 'vote', replyTo: 'requestVote' },
  { id: 'appendEntries', label: 'AppendEntries', glyph: 'payload', colour: 'blue' },
  { id: 'appendReply', label: 'AppendEntries reply', glyph: 'reply' },
  { id: 'heartbeat', label: 'Heartbeat', glyph: 'control' },
  { id: 'heartbeatReply', label: 'Heartbeat reply', glyph: 'reply' },
  { id: 'preVote', label: 'PreVote', glyph: 'request', colour: 'purple' },
  { id: 'preVoteReply', label: 'PreVote reply', glyph: 'vote', replyTo: 'preVote' },
  { id: 'installSnapshot', label: 'InstallSnapshot', glyph: 'payload', colour: 'pink' },
  { id: 'snapshotReply', label: 'InstallSnapshot reply', glyph: 'reply' },
  { id: 'command', label: 'Client request', glyph: 'request', colour: 'green' },
];

/** Also the payload of PreVote. */
export interface RequestVote {
  readonly lastLogIndex: number;
  readonly lastLogTerm: number;
}

export interface RequestVoteReply {
  readonly voteGranted: boolean;
}

/** Also the payload of a heartbeat, whose `entries` is empty. */
export interface AppendEntries {
  readonly prevLogIndex: number;
  readonly prevLogTerm: number;
  readonly entries: readonly Entry[];
  readonly leaderCommit: number;
}

export interface AppendEntriesReply {
  readonly success: boolean;
  /** Copied from the request, so that the leader can recognize a stale reply. */
  readonly prevLogIndex: number;
  /** On success, the last index known to match the leader's log. On failure, the index to try next. */
  readonly matchIndex: number;
  /** On failure, the term of the conflicting entry (end of section 5.3). Otherwise NO_CONFLICT. */
  readonly conflictTerm: number;
}

/** The `conflictTerm` of a reply that reports no conflicting entry, for example because the log is too short. */
export const NO_CONFLICT = -1;

/** Figure 13. The snapshot's data is not copied: the receiver reads it from `State.history`. */
export interface InstallSnapshot {
  readonly lastIncludedIndex: number;
  readonly lastIncludedTerm: number;
  readonly configuration: Configuration;
}

export interface InstallSnapshotReply {
  /** The snapshot's last index, or -1 if the sender's term was stale. */
  readonly matchIndex: number;
}

/** Client requests that a follower forwards to the leader. */
export interface ForwardedRequests {
  readonly requests: readonly ClientRequest[];
}

export const GRANTED: RequestVoteReply = Object.freeze({ voteGranted: true });
export const DENIED: RequestVoteReply = Object.freeze({ voteGranted: false });

/** Message sizes in bytes. A term or an index takes 8. */
export const VOTE_BYTES = 24;
export const APPEND_BYTES = 40;
export const REPLY_BYTES = 24;
/** An entry's term and index, which are sent with its command. */
export const ENTRY_HEADER_BYTES = 16;
/** One server in a configuration entry. */
export const VOTER_BYTES = 4;
/** Forwarded client requests without their commands. */
export const FORWARD_BYTES = 16;

export const NO_ENTRIES: readonly Entry[] = Object.freeze([]);
