import { describe, expect, it } from 'vitest';
import { COMMAND_ENTRY, type Entry } from '../../../../../src/engine/modules/protocols/consensus/raft/log.ts';
import {
  CANDIDATE,
  FOLLOWER,
  type State,
} from '../../../../../src/engine/modules/protocols/consensus/raft/state.ts';
import { Script } from '../script.ts';

// AppendEntries has 40 bytes, and each entry 16 more than its command of 100.
const timing = { electionTimeoutMin: 10, electionTimeoutMax: 10, heartbeatSeconds: 2, diskSeconds: 0 };
const open = (values = {}, agents = 3) => new Script<State>({ id: 'raft', ...timing, ...values }, agents);
const openLed = (values = {}, agents = 3) => open({ leaderAtStart: 0, ...values }, agents);
const entry = (term: number, sequence: number): Entry => ({
  term,
  sequence,
  kind: COMMAND_ENTRY,
  command: null,
  client: 1,
  via: 0,
  submittedAt: 0,
  bytes: 100,
});
const termsOf = (raft: Script<State>, agent: number) =>
  raft.state.servers[agent].log.entries.map(({ term }) => term);

/** Gives a server a log with these terms, from a leader of the last one. */
function fillLog(raft: Script<State>, agent: number, terms: number[]): string {
  const request = { prevLogIndex: 0, prevLogTerm: 0, entries: terms.map(entry), leaderCommit: 0 };
  return raft.receive('appendEntries', 2, agent, request, terms.at(-1));
}

describe('an election', () => {
  it.each([
    { noOp: true, first: 'appendEntries to 1,2 (56 B)' },
    { noOp: false, first: 'heartbeat to 1,2 (40 B)' },
  ])('is won with a majority, and ends at a higher term: %j', ({ noOp, first }) => {
    const raft = open({ noOp });
    expect(raft.fire('election', 0)).toBe('requestVote to 1,2 (24 B); election in 10');
    raft.fire('election', 2);
    expect(raft.deliver('requestVote', 0, 1)).toBe('vote to 0 (24 B); election in 10');
    expect(raft.deliver('requestVote', 2, 1)).toBe('vote to 2 (24 B)');
    expect(raft.deliver('vote', 1, 2)).toBe('');
    expect(raft.at(3).deliver('vote', 1, 0)).toBe(`${first}; election off; heartbeat in 2; notes elected`);
    expect(raft.deliver('vote', 1, 0)).toBe('');
    expect(raft.fire('election', 0)).toBe('');
    expect(raft.fire('election', 2)).not.toContain('split vote');
    expect(raft.at(5).deliver('requestVote', 2, 0)).toBe(
      'vote to 2 (24 B); election in 10; heartbeat off; notes stepped down',
    );
    expect(raft.last('vote').payload).toEqual({ voteGranted: !noOp });
    expect(raft.state.servers[0]).toMatchObject({ role: FOLLOWER, leaderId: -1 });
    expect(raft.at(9).metrics()).toMatchObject({ elections: 3, term: 2, leaderless: 3 + 4 });
  });

  it('is reported as split once, by the first rival to try again', () => {
    const raft = open();
    expect([0, 1, 2, 0, 1].map((agent) => raft.fire('election', agent).includes('split vote'))).toEqual([
      false,
      false,
      false,
      true,
      false,
    ]);
  });

  it.each([
    { time: 9, voteGranted: false, term: 1 },
    { time: 10, voteGranted: true, term: 2 },
  ])('follows a pre-vote only if the voter has lost its leader too: %j', ({ time, voteGranted, term }) => {
    const raft = openLed({ preVote: true }).at(time);
    expect(raft.fire('election', 1)).toBe('preVote to 0,2 (24 B); election in 10');
    expect(raft.deliver('preVote', 1, 2)).toBe('preVoteReply to 1 (24 B)');
    expect(raft.last('preVoteReply')).toMatchObject({ value: term, payload: { voteGranted } });
    expect(raft.deliver('preVoteReply', 2, 1)).toBe(
      voteGranted ? 'requestVote to 0,2 (24 B); election in 10' : '',
    );
    expect(raft.state.servers.map(({ currentTerm }) => currentTerm)).toEqual([1, term, 1]);
  });

  it('ends for a candidate that hears the leader of its term', () => {
    const raft = open();
    raft.fire('election', 1);
    expect(raft.state.servers[1].role).toBe(CANDIDATE);
    expect(raft.submit(1)).toBe('retry in 10');
    expect(fillLog(raft.at(4), 1, [1])).toBe(
      'appendReply to 2 (24 B); command to 2 (116 B); election in 10; retry in 10',
    );
    expect(raft.state.servers[1]).toMatchObject({ role: FOLLOWER, leaderContactAt: 4 });
  });
});

describe('replication', () => {
  it('appends a forwarded command once, and tells the forwarder of the commit when it has answered', () => {
    const raft = openLed().at(1);
    expect(raft.submit(1)).toBe('command to 0 (116 B); retry in 10');
    expect(raft.deliver('command', 1, 0)).toBe('appendEntries to 1,2 (156 B)');
    expect(raft.fire('retry', 1)).toBe('command to 0 (116 B); retry in 10');
    expect(raft.deliver('command', 1, 0)).toBe('');
    for (const follower of [1, 2])
      expect(raft.deliver('appendEntries', 0, follower)).toBe('appendReply to 0 (24 B); election in 10');
    expect(raft.at(4).deliver('appendReply', 2, 0)).toBe('commits 0');
    expect(raft.deliver('appendReply', 1, 0)).toBe('heartbeat to 1 (40 B)');
    expect(raft.deliver('heartbeat', 0, 1)).toBe('heartbeatReply to 0 (24 B); election in 10; commits 0');
    expect(raft.deliver('heartbeatReply', 1, 0)).toBe('');
    expect([raft.fire('retry', 1), raft.submit(1), raft.deliver('command', 1, 0)]).toEqual(['', '', '']);
    expect(raft.metrics()).toMatchObject({ committed: 1, latency: 3 });
    expect(raft.restart(1)).toBe('election in 10');
    expect(raft.deliver('heartbeat', 0, 1)).not.toContain('commits');
    raft.restart(1, { wiped: true });
    raft.deliver('appendEntries', 0, 1);
    expect(raft.deliver('heartbeat', 0, 1)).toContain('commits 0');
  });

  it('repeats a batch after three heartbeats, or as soon as one shows that it was lost', () => {
    const raft = openLed({ batch: 2 });
    raft.submit(0);
    for (const sequence of [1, 2]) expect(raft.submit(0, sequence)).toBe('');
    for (let beat = 0; beat < 3; beat++)
      expect(raft.fire('heartbeat', 0)).toBe('heartbeat to 1,2 (40 B); heartbeat in 2');
    raft.deliver('heartbeat', 0, 1);
    expect(raft.deliver('heartbeatReply', 1, 0)).toBe('appendEntries to 1 (272 B)');
    expect(raft.deliver('heartbeatReply', 1, 0)).toBe('');
    expect(raft.fire('heartbeat', 0)).toBe(
      'heartbeat to 1 (40 B); appendEntries to 2 (272 B); heartbeat in 2',
    );
    raft.deliver('appendEntries', 0, 2);
    expect(raft.deliver('appendReply', 2, 0)).toBe('appendEntries to 2 (156 B); commits 0; commits 1');
  });

  it.each([
    { fastBackup: false, terms: [1], tried: [5, 4, 3, 2, 1] },
    { fastBackup: true, terms: [1], tried: [5, 1] },
    { fastBackup: true, terms: [1, 1, 1, 1, 1], tried: [5, 2] },
    { fastBackup: true, terms: [1, 2, 2, 2, 2, 2], tried: [5, 1] },
    { fastBackup: true, terms: [1, 1, 2, 2], tried: [5, 4, 2] },
  ])('backs up from the log 1 1 3 3 3 to where a follower agrees: %j', ({ fastBackup, terms, tried }) => {
    const raft = open({ fastBackup });
    fillLog(raft, 0, [1, 1, 3, 3, 3]);
    fillLog(raft, 1, terms);
    raft.fire('election', 0);
    raft.flush(0, [2]);
    expect(raft.sent.filter(({ id, to }) => id === 'appendEntries' && to === 1)).toMatchObject(
      tried.map((prevLogIndex) => ({ payload: { prevLogIndex } })),
    );
    expect(termsOf(raft, 1)).toEqual([1, 1, 3, 3, 3, 4]);
  });

  it('compacts all but a quarter of the interval, and sends a snapshot to a follower behind that', () => {
    const raft = openLed({ snapshotEntries: 12, snapshotBytes: 999 });
    for (let sequence = 0; sequence < 12; sequence++) raft.submit(0, sequence);
    raft.flush(0, [2]);
    expect(raft.state.servers[0]).toMatchObject({ snapshot: { index: 12 }, log: { baseIndex: 9 } });
    for (let beat = 0; beat < 4; beat++) raft.fire('heartbeat', 0);
    expect(raft.fire('heartbeat', 0)).not.toContain('installSnapshot');
    expect(raft.deliver('installSnapshot', 0, 2)).toMatch(
      /^snapshotReply to 0 \(24 B\); election in 10; commits 0;.* commits 11; notes snapshot$/,
    );
    expect(raft.deliver('installSnapshot', 0, 2)).toBe('snapshotReply to 0 (24 B); election in 10');
    raft.deliver('snapshotReply', 2, 0);
    expect(raft.state.servers[0].matchIndex[2]).toBe(12);
    expect(raft.submit(0, 12)).toContain('appendEntries to 1,2 (156 B)');
    raft.restart(2);
    expect(raft.state.servers[2]).toMatchObject({ commitIndex: 12, commandsApplied: 12 });
  });

  it('answers only after the disk write, which a crash undoes', () => {
    const raft = open({ diskSeconds: 1, diskLaw: 'constant' });
    expect(fillLog(raft, 1, [1, 1, 1])).toBe('disk in 1; election in 10');
    raft.at(1).fire('disk', 1);
    raft.at(2).fire('disk', 1);
    expect(raft.last('appendReply').payload).toMatchObject({ success: true, matchIndex: 3 });
    fillLog(raft, 1, [1, 2]);
    expect(termsOf(raft, 1)).toEqual([1, 2]);
    raft.restart(1);
    expect(termsOf(raft, 1)).toEqual([1, 1, 1]);
    expect(raft.state.servers[1].currentTerm).toBe(1);
  });

  it('grows from three to five voters with majorities of both', () => {
    const raft = openLed({ servers: 3 }, 5);
    expect(raft.fire('election', 4)).toBe('election in 10');
    expect(raft.step(() => raft.layer.world.set('protocol.servers', 5))).toBe(
      'appendEntries to 1,2,3,4 (88 B); notes membership',
    );
    for (const follower of [1, 3]) raft.deliver('appendEntries', 0, follower);
    expect(raft.deliver('appendReply', 1, 0)).toBe('');
    expect(raft.deliver('appendReply', 3, 0)).toBe('appendEntries to 1,3 (76 B); notes membership');
    expect(raft.fire('election', 3)).toContain('requestVote to 0,1,2,4 ');
  });
});

it.each([
  { reason: 'keep splitting the vote' },
  { diskSeconds: 2, reason: 'round trip takes 6' },
  { crashed: [2, 3], reason: 'only 2 of 4 servers are up' },
  { sides: [0, 0, 1, 1], reason: 'no server reaches more than 2 of 4' },
])('stalls after ten timeouts: $reason', ({ diskSeconds = 0, crashed = [], sides, reason }) => {
  const raft = open({ diskSeconds }, 4);
  for (const agent of crashed) raft.layer.world.crash(agent);
  if (sides) raft.layer.host.partition(Int32Array.from(sides));
  expect(raft.at(100).verdict()).toBeUndefined();
  expect(raft.at(101).verdict()).toContain(reason);
});
