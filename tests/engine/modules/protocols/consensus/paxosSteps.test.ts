import { expect, it } from 'vitest';
import type { State } from '../../../../../src/engine/modules/protocols/consensus/paxos/state.ts';
import { Script } from '../script.ts';

// Agents 0 to 2 accept, and agent 3 only learns. A header has 24 bytes, and a slot 16 more than its command of 100.
const open = (values = {}) =>
  new Script<State>(
    {
      id: 'multi-paxos',
      acceptors: 3,
      leaderAtStart: 0,
      timeoutMin: 10,
      timeoutMax: 10,
      heartbeatSeconds: 2,
      diskSeconds: 0,
      ...values,
    },
    4,
  );

it('chooses a command once a majority has accepted it, and tells the learners', () => {
  const paxos = open().at(1);
  expect(paxos.submit(3)).toBe('command to 0 (116 B); retry in 10');
  expect(paxos.deliver('command', 3, 0)).toBe('accept to 1,2 (140 B)');
  expect(paxos.fire('retry', 3)).toBe('command to 0 (116 B); retry in 10');
  expect(paxos.deliver('command', 3, 0)).toBe('');
  expect(paxos.deliver('accept', 0, 1)).toBe('accepted to 0 (32 B); patience in 10');
  expect(paxos.at(4).deliver('accepted', 1, 0)).toBe('learn to 1,2,3 (140 B); commits 0');
  expect(paxos.deliver('learn', 0, 3)).toBe('commits 0');
  expect([
    paxos.fire('retry', 3),
    paxos.submit(3),
    paxos.deliver('command', 3, 0),
    paxos.fire('patience', 3),
  ]).toEqual(['', '', '', '']);
  expect(paxos.metrics()).toMatchObject({ committed: 1, latency: 3, ballots: 0, timeout: 10, roundTrip: 2 });
  expect(paxos.state.servers[0]).toMatchObject({
    accepted: new Map(),
    chosen: new Map(),
    unappliedRequests: new Set(),
  });
  expect(paxos.restart(3)).toBe('patience in 10');
  expect(paxos.deliver('learn', 0, 3)).toBe('');
  paxos.restart(3, { wiped: true });
  expect(paxos.deliver('learn', 0, 3)).toBe('commits 0');
});

it('retransmits and catches up one batch for each heartbeat', () => {
  const paxos = open({ batch: 2 });
  for (const sequence of [0, 1, 2]) paxos.submit(0, sequence);
  expect(paxos.fire('heartbeat', 0)).toBe('heartbeat to 1,2,3 (24 B); accept to 1,2 (256 B); heartbeat in 2');
  paxos.flush(0, [2]);
  expect(paxos.fire('heartbeat', 0)).toBe('heartbeat to 1,2,3 (24 B); heartbeat in 2');
  expect(paxos.deliver('heartbeat', 0, 1)).toBe('present to 0 (24 B); patience in 10');
  expect(paxos.deliver('heartbeat', 0, 2)).toBe('present to 0 (24 B); behind to 0 (24 B); patience in 10');
  expect(paxos.deliver('behind', 2, 0)).toBe('learn to 2 (256 B)');
  expect(paxos.deliver('learn', 0, 2)).toBe('commits 0; commits 1');
});

it('a new leader learns what was chosen, fills a gap, adopts an accepted value and then adds its own', () => {
  const paxos = open();
  paxos.submit(0);
  paxos.flush(0, [2]);
  for (const sequence of [1, 2]) paxos.submit(0, sequence);
  paxos.deliver('accept', 0, 1);
  expect(paxos.fire('patience', 2)).toBe('prepare to 0,1 (24 B); patience in 10');
  expect(paxos.last('prepare').value).toBe(1 * 4 + 2);
  expect(paxos.submit(2, 3)).toBe('retry in 10');
  expect(paxos.deliver('prepare', 2, 1)).toBe('promise to 2 (256 B); patience in 10');
  expect(paxos.deliver('prepare', 2, 1)).toBe('refusal to 2 (24 B)');
  expect(paxos.deliver('refusal', 1, 2)).toBe('');
  expect(paxos.deliver('promise', 1, 2)).toMatch(
    /heartbeat in 2; patience off; retry in 10; commits 0; notes elected$/,
  );
  expect([...paxos.state.servers[2].proposals]).toMatchObject([
    [1, { entry: { isNoOp: true } }],
    [2, { entry: { sequence: 2 } }],
    [3, { entry: { sequence: 3 } }],
  ]);
  expect(paxos.metrics()).toMatchObject({ ballots: 1, round: 1 });
});

it.each(['accept', 'heartbeat'])(
  'a leader whose %s is refused steps down, and next tries a higher round',
  (message) => {
    const paxos = open();
    paxos.submit(0);
    paxos.fire('heartbeat', 0);
    paxos.fire('patience', 1);
    expect(paxos.deliver(message, 0, 1)).toBe('refusal to 0 (24 B)');
    expect(paxos.deliver('refusal', 1, 0)).toBe('heartbeat off; patience in 10; notes preempted');
    expect([paxos.submit(0, 1), paxos.fire('heartbeat', 0)]).toEqual(['', '']);
    paxos.fire('patience', 0);
    expect(paxos.last('prepare').value).toBe(2 * 4);
  },
);

it.each([
  { from: 1, repliedAt: 40, stallsAfter: 150 },
  { from: 1, repliedAt: 39, stallsAfter: 100 },
  { from: 3, repliedAt: 40, stallsAfter: 100 },
])(
  'stalls ten timeouts after a majority of acceptors last answered in time: %j',
  ({ from, repliedAt, stallsAfter }) => {
    const paxos = open();
    paxos.at(repliedAt).receive('present', from, 0);
    paxos.at(50).fire('heartbeat', 0);
    expect(paxos.at(stallsAfter).verdict()).toBeUndefined();
    expect(paxos.at(stallsAfter + 1).verdict()).toContain('pre-empting');
    for (const agent of [1, 2]) paxos.layer.world.crash(agent);
    expect(paxos.verdict()).toContain('only 1 of 3 acceptors');
  },
);
