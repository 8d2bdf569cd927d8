import { describe, expect, it } from 'vitest';
import type { Block } from '../../../../../src/engine/modules/protocols/byzantine/hotstuff/messages.ts';
import {
  GENESIS_QC,
  type State,
} from '../../../../../src/engine/modules/protocols/byzantine/hotstuff/state.ts';
import { EQUIVOCATING } from '../../../../../src/engine/contract/host.ts';
import { Script } from '../script.ts';

// Four replicas have f = 1 and a quorum of 3. A vote and a certificate have 96 bytes each, and a command 100.
const open = (values = {}) => new Script<State>({ id: 'hotstuff', ...values }, 4);

/** Every replica has a command, and replica 0 has proposed it if it may. */
function openWithRequest(values = {}): Script<State> {
  const hotstuff = open(values);
  hotstuff.submit(1);
  for (const to of [0, 1, 2, 3]) hotstuff.deliver('request', 1, to);
  return hotstuff;
}

it('the basic protocol certifies three phases, locks in the second, and passes the lead on', () => {
  const hotstuff = openWithRequest({ id: 'basic-hotstuff' });
  const newView = { view: 1, justify: GENESIS_QC };
  for (const from of [0, 1, 1]) expect(hotstuff.receive('new-view', from, 0, newView)).toBe('');
  expect(hotstuff.receive('new-view', 2, 0, newView)).toBe('prepare to 1,2,3 (292 B)');
  for (const { message, high, locked, next } of [
    { message: 'prepare', high: 0, locked: 0, next: 'pre-commit to 1,2,3 (96 B)' },
    { message: 'pre-commit', high: 1, locked: 0, next: 'commit to 1,2,3 (96 B)' },
    {
      message: 'commit',
      high: 1,
      locked: 1,
      next: 'decide to 1,2,3 (96 B); reply to 1 (96 B); new-view to 1 (192 B); resend off; view off; commits 0',
    },
  ]) {
    expect(hotstuff.receive(message, 2, 1, hotstuff.last(message).payload)).toBe('');
    for (const to of [1, 2, 3]) expect(hotstuff.deliver(message, 0, to)).toBe('vote to 0 (96 B)');
    expect(hotstuff.deliver(message, 0, 1)).toBe('');
    expect(hotstuff.state.replicas[1]).toMatchObject({ highQC: { view: high }, lockedQC: { view: locked } });
    expect([1, 1, 2, 3].map((from) => hotstuff.deliver('vote', from, 0))).toEqual(['', '', next, '']);
  }
  expect(hotstuff.metrics()).toMatchObject({ committed: 1, certificates: 3, view: 2 });
  hotstuff.fire('view', 3);
  expect(hotstuff.deliver('wish', 3, 0)).toBe('sync to 3 (288 B)');
  expect(hotstuff.deliver('sync', 0, 3)).toBe(
    'reply to 1 (96 B); new-view to 1 (192 B); resend off; view off; commits 0',
  );
  expect(hotstuff.state.replicas[3].backoffExponent).toBe(0);
});

describe('the chained protocol', () => {
  it('locks two blocks back and commits three blocks back', () => {
    const hotstuff = openWithRequest();
    for (const locked of [0, 0, 1]) {
      for (const to of [1, 2])
        expect(hotstuff.deliver('prepare', 0, to)).toBe('vote to 0 (96 B); resend in 6; view in 10');
      expect(hotstuff.state.replicas[2].lockedQC.view).toBe(locked);
      expect(hotstuff.deliver('vote', 1, 0)).toBe('');
      expect(hotstuff.deliver('vote', 2, 0)).toContain('prepare to 1,2,3 (192 B)');
    }
    const commit = 'reply to 1 (96 B); vote to 1 (96 B); resend off; view off; commits 0';
    expect(hotstuff.deliver('prepare', 0, 2)).toBe(commit);
    expect(hotstuff.deliver('prepare', 0, 3)).toMatch(/^fetch to 0/);
    expect(hotstuff.deliver('fetch', 3, 0)).toBe(`blocks to 3 (${96 + 3 * 96 + 100} B)`);
    expect(hotstuff.deliver('blocks', 0, 3)).toBe(commit);
    hotstuff.deliver('reply', 2, 1);
    hotstuff.at(9).deliver('reply', 3, 1);
    expect(hotstuff.metrics().latency).toBe(9);
    expect(hotstuff.deliver('request', 1, 2)).toBe('reply to 1 (96 B)');
    expect(hotstuff.fire('retry', 1)).toBe('');
  });

  it('fills blocks up to the batch size, and serves pruned blocks from its history', () => {
    const hotstuff = open({ batch: 2, tenure: 16 });
    for (let sequence = 0; sequence < 8; sequence++) hotstuff.submit(1, sequence);
    hotstuff.flush(0);
    const blocks = hotstuff.sent
      .filter(({ id, to }) => id === 'prepare' && to === 1)
      .map(({ payload }) => payload as Block);
    expect(blocks.map(({ batch }) => batch.requests.length)).toEqual([1, 2, 2, 2, 1, 0, 0, 0]);
    expect([...hotstuff.state.replicas[1].blocks.values()]).toEqual(blocks.slice(2));
    for (const height of [1, 3]) {
      hotstuff.receive('fetch', 3, 1, { block: blocks[6].id, height });
      expect(hotstuff.last('blocks').payload).toEqual({ blocks: blocks.slice(height, 7) });
    }
  });
});

describe('the pacemaker', () => {
  it.each([1, 4])('echoes f + 1 wishes, and skips the rest of a tenure of %i at a quorum', (tenure) => {
    const hotstuff = open({ tenure });
    for (const agent of [1, 2]) expect(hotstuff.fire('view', agent)).toMatch(/^wish to \S+ \(192 B\)$/);
    expect(hotstuff.deliver('wish', 1, 2)).toBe('');
    expect(hotstuff.deliver('wish', 1, 3)).toBe('');
    expect(hotstuff.deliver('wish', 2, 3)).toBe(
      'wish to 0,1,2 (192 B); new-view to 1 (192 B); resend off; view off',
    );
    expect(hotstuff.metrics()).toMatchObject({ view: tenure + 1, timeouts: 2 / 4 });
    hotstuff.submit(3);
    hotstuff.deliver('request', 3, 3);
    expect(hotstuff.at(6).fire('resend', 3)).toBe('new-view to 1 (192 B); resend in 6');
  });

  it('doubles the timeout three times, and repeats its wish', () => {
    const hotstuff = openWithRequest();
    for (const seconds of [20, 40, 80, 80])
      expect(hotstuff.fire('view', 3)).toBe(`wish to 0,1,2 (192 B); resend in 6; view in ${seconds}`);
    expect(hotstuff.at(6).fire('resend', 3)).toBe('wish to 0,1,2 (192 B); resend in 6');
  });

  it('repeats a proposal, a vote and a request one period after sending it', () => {
    const hotstuff = openWithRequest();
    hotstuff.at(2).deliver('prepare', 0, 2);
    expect(hotstuff.at(6).fire('resend', 0)).toBe('prepare to 1,2,3 (292 B); resend in 6');
    expect(hotstuff.fire('resend', 2)).toBe('resend in 2');
    expect(hotstuff.at(8).fire('resend', 2)).toBe('vote to 0 (96 B); resend in 6');
    expect(hotstuff.fire('resend', 0)).toBe('resend in 4');
    expect(hotstuff.at(30).fire('retry', 1)).toBe('request to 0,1,2,3 (164 B); retry in 30');
    expect(hotstuff.restart(1)).toBe('resend in 6; retry in 30; view in 10');
    expect(hotstuff.restart(2, { wiped: true })).toBe('');
    expect(hotstuff.submit(2, 1)).toBe('request to 0,1,2,3 (164 B); retry in 30');
  });

  it.each([
    [3, 'one of their leaders is silent'],
    [4, 'views time out'],
  ])('stalls after 40 timeouts with a tenure of %i', (tenure, reason) => {
    const hotstuff = openWithRequest({ tenure });
    expect(hotstuff.at(400).verdict()).toBeUndefined();
    expect(hotstuff.at(401).verdict()).toContain('views time out');
    hotstuff.layer.world.crash(3);
    expect(hotstuff.verdict()).toContain(reason);
  });
});

it('an equivocating leader proposes two siblings, and votes for both', () => {
  const hotstuff = open();
  hotstuff.layer.host.byzantine[0] = EQUIVOCATING;
  hotstuff.submit(1);
  hotstuff.deliver('request', 1, 0);
  const blocks = new Set(hotstuff.sent.filter(({ id }) => id === 'prepare').map(({ payload }) => payload));
  expect([...blocks]).toMatchObject([
    { parent: 0, view: 1 },
    { parent: 0, view: 1 },
  ]);
  expect(hotstuff.state.replicas[0].tallies).toMatchObject([{ count: 1 }, { count: 1 }]);
});
