import { describe, expect, it } from 'vitest';
import type {
  NewView,
  PrePrepare,
  ViewChange,
} from '../../../../../src/engine/modules/protocols/byzantine/pbft/messages.ts';
import type { State } from '../../../../../src/engine/modules/protocols/byzantine/pbft/state.ts';
import {
  createBatch,
  NULL_BATCH,
} from '../../../../../src/engine/modules/protocols/byzantine/shared/requests.ts';
import { EQUIVOCATING, LYING } from '../../../../../src/engine/contract/host.ts';
import { Script } from '../script.ts';

// Four replicas have f = 1 and a quorum of 3. A vote has 96 bytes, a signature 48 and a command 100.
const open = (values = {}) => new Script<State>({ id: 'pbft', ...values }, 4);

function propose(pbft: Script<State>, sequence = 0): string {
  pbft.submit(1, sequence);
  return pbft.deliver('request', 1, 0);
}

/** Commits commands one after another, while replica 3 hears nothing. */
function openCommitted(count: number, values = {}): Script<State> {
  const pbft = open(values);
  for (let sequence = 0; sequence < count; sequence++) {
    pbft.submit(1, sequence);
    pbft.flush(pbft.sent.length - 1, [3]);
  }
  return pbft;
}

/** Replica 1 has prepared the first command, and replica 2 has only accepted it. */
function openPrepared(): Script<State> {
  const pbft = open();
  propose(pbft);
  for (const backup of [1, 2]) pbft.deliver('pre-prepare', 0, backup);
  pbft.deliver('prepare', 2, 1);
  return pbft;
}

describe('the normal case', () => {
  it('commits after two quorums, counts no vote twice, and ends with f + 1 equal replies', () => {
    const pbft = open().at(1);
    expect(pbft.submit(1)).toBe('request to 0 (164 B); retry in 12');
    expect(pbft.deliver('request', 1, 0)).toBe('pre-prepare to 1,2,3 (196 B); patience in 16; status in 10');
    expect(pbft.deliver('request', 1, 0)).toBe('');
    expect(pbft.deliver('pre-prepare', 0, 1)).toBe('prepare to 0,2,3 (96 B); patience in 16; status in 10');
    expect(pbft.deliver('pre-prepare', 0, 1)).toBe('');
    expect(pbft.deliver('prepare', 1, 2)).toBe('status in 10');
    expect(pbft.deliver('pre-prepare', 0, 2)).toBe(
      'prepare to 0,1,3 (96 B); commit to 0,1,3 (96 B); patience in 16',
    );
    for (let copy = 0; copy < 2; copy++) expect(pbft.deliver('prepare', 1, 0)).toBe('');
    expect(pbft.deliver('prepare', 2, 0)).toBe('commit to 1,2,3 (96 B)');
    pbft.deliver('prepare', 2, 1);
    for (let copy = 0; copy < 2; copy++) expect(pbft.deliver('commit', 1, 0)).toBe('');
    expect(pbft.deliver('commit', 2, 0)).toBe('reply to 1 (96 B); patience off; commits 0');
    for (const from of [0, 1]) pbft.deliver('commit', from, 2);
    for (let copy = 0; copy < 2; copy++) pbft.deliver('reply', 0, 1);
    pbft.at(6).deliver('reply', 2, 1);
    expect(pbft.metrics()).toMatchObject({ committed: 1, latency: 5, messagesEach: 1 + 3 + 6 + 9 + 2 });
    expect(pbft.fire('retry', 1)).toBe('');
    expect(pbft.fire('status', 0)).toBe('');
  });

  it('sends an overdue request to all, and a backup forwards it', () => {
    const pbft = open();
    pbft.submit(1);
    expect(pbft.at(5).submit(1, 1)).toBe('request to 0 (164 B)');
    expect(pbft.at(12).fire('retry', 1)).toBe('request to 0,1,2,3 (164 B); retry in 12');
    expect(pbft.deliver('request', 1, 2)).toBe('request to 0 (164 B); patience in 16; status in 10');
    expect(pbft.restart(1)).toBe('retry in 12; status in 10');
    expect(pbft.restart(2)).toBe('patience in 16; status in 10');
    expect(pbft.restart(2, { wiped: true })).toBe('status in 10');
  });

  it('answers a repeated request with its position', () => {
    const pbft = openCommitted(3);
    expect(propose(pbft, 1)).toBe('reply to 1 (96 B)');
    expect(pbft.last('reply').payload).toMatchObject({ result: 1 });
  });

  it.each([
    { values: { pipeline: 1, batch: 3 }, atOnce: 1, sizes: [1, 3, 1] },
    { values: { pipeline: 3 }, atOnce: 3, sizes: [1, 1, 1, 2] },
    { values: { checkpointPeriod: 2, pipeline: 8 }, atOnce: 4, sizes: [1, 1, 1, 1, 1] },
  ])('batches five commands behind the pipeline and the high watermark: %j', ({ values, atOnce, sizes }) => {
    const pbft = open(values);
    const batches = () => pbft.sent.filter(({ id, to }) => id === 'pre-prepare' && to === 1);
    for (let sequence = 0; sequence < 5; sequence++) propose(pbft, sequence);
    expect(batches()).toHaveLength(atOnce);
    pbft.flush(0);
    expect(batches().map(({ payload }) => (payload as PrePrepare).batch.requests.length)).toEqual(sizes);
  });

  it('refuses a proposal from a backup, a forged one, a second one and one beyond the log', () => {
    const pbft = openPrepared();
    const proposal = pbft.last('pre-prepare').payload as PrePrepare;
    const forged = createBatch([{ ...proposal.batch.requests[0], authentic: false }]);
    expect(pbft.receive('pre-prepare', 1, 3, proposal)).toBe('');
    expect(pbft.receive('pre-prepare', 0, 3, { ...proposal, batch: forged })).toBe('');
    expect(pbft.receive('pre-prepare', 0, 2, { ...proposal, batch: NULL_BATCH })).toBe('');
    expect(pbft.receive('pre-prepare', 0, 3, { ...proposal, sequence: 33 })).toBe('status in 10');
    expect(pbft.fire('status', 3)).toBe('status to 0,1,2 (96 B); status in 10');
    expect(pbft.fire('status', 3)).toBe('');
    expect(pbft.receive('pre-prepare', 0, 3, { ...proposal, sequence: 32 })).toContain('prepare to');
  });
});

describe('a replica that is behind', () => {
  const status = { view: 0, active: true, lastExecuted: 0, stableCheckpoint: 0 };

  it.each([
    [0, 'pre-prepare to 3 (196 B)'],
    [1, 'prepare to 3 (96 B); commit to 3 (96 B)'],
    [2, 'prepare to 3 (96 B)'],
  ])('gets again what replica %i has sent', (replica, effects) => {
    expect(openPrepared().receive('status', 3, replica, status)).toBe(effects);
  });

  it('gets at most eight certificates at a time', () => {
    expect(openCommitted(10).receive('status', 3, 0, status)).toBe('committed to 3,3,3,3,3,3,3,3 (340 B)');
  });

  it('gets the stable state and the certificates after it', () => {
    const pbft = openCommitted(3, { checkpointPeriod: 2 });
    expect([...pbft.state.replicas[0].log.keys()]).toEqual([3]);
    expect(pbft.state.replicas[0].checkpoints).toEqual([]);
    expect(pbft.receive('status', 3, 0, status)).toBe('state to 3 (440 B); committed to 3 (340 B)');
    expect(pbft.deliver('state', 0, 3)).toBe(
      'reply to 1,1 (96 B); checkpoint to 0,1,2 (96 B); commits 0; commits 1',
    );
    expect(pbft.deliver('committed', 0, 3)).toBe('reply to 1 (96 B); commits 2');
    expect(pbft.receive('status', 3, 0, { ...status, lastExecuted: 3, stableCheckpoint: 2 })).toBe('');
  });

  it.each([
    [2, /^$/],
    [4, /^fetch to [012] \(96 B\)$/],
  ])('fetches checkpoint %i at once only if it is over a period ahead', (count, effects) => {
    const pbft = openCommitted(count, { checkpointPeriod: 2 });
    for (const from of [0, 1, 1]) expect(pbft.deliver('checkpoint', from, 3)).toBe('');
    expect(pbft.deliver('checkpoint', 2, 3)).toMatch(effects);
    expect(pbft.fire('status', 3)).toContain('fetch to');
    pbft.flush(pbft.sent.length - 1);
    expect(pbft.state.replicas[3]).toMatchObject({
      lastExecuted: count,
      stableCheckpoint: { sequence: count },
      checkpointToFetch: null,
    });
  });
});

describe('a view change', () => {
  it('is joined at f + 1, doubles the timeout, and carries a prepared batch over', () => {
    const pbft = openPrepared();
    const { batch } = pbft.last('pre-prepare').payload as PrePrepare;
    expect(pbft.fire('patience', 1)).toBe('view-change to 0,2,3 (384 B); patience off; notes view change');
    expect(pbft.at(5).fire('patience', 2)).toBe('view-change to 0,1,3 (240 B); patience off');
    expect(pbft.deliver('view-change', 1, 3)).toBe('status in 10');
    expect(pbft.deliver('view-change', 2, 3)).toBe('view-change to 0,1,2 (240 B); patience in 32');
    expect(pbft.deliver('view-change', 2, 1)).toBe('');
    expect(pbft.deliver('view-change', 3, 1)).toBe(
      `new-view to 0,2,3 (${2 * 96 + 384 + 2 * 240} B); patience in 32; notes new view`,
    );
    expect(pbft.last('new-view').payload).toMatchObject({ prePrepares: [{ sequence: 1, batch }] });
    expect(pbft.fire('status', 2)).toBe('status in 10');
    expect(pbft.fire('status', 2)).toBe('status to 0,1,3 (96 B); status in 10');
    expect(pbft.deliver('status', 2, 3)).toBe('view-change to 2 (240 B)');
    expect(pbft.deliver('status', 2, 1)).toBe('new-view to 2 (1056 B); pre-prepare to 2 (196 B)');
    expect(pbft.receive('pre-prepare', 1, 2, { view: 1, sequence: 2, batch: NULL_BATCH })).toBe('');
    expect(pbft.deliver('new-view', 1, 2)).toBe('prepare to 0,0,1,1,3,3 (96 B); patience in 32');
    expect(pbft.deliver('new-view', 1, 2)).toBe('');
    expect(pbft.metrics()).toMatchObject({ view: 1, viewChanges: 2 / 4 });
    pbft.flush(0);
    expect(pbft.state.replicas[2]).toMatchObject({ commandCount: 1, backoffExponent: 0 });
  });

  it.each<[string, (valid: NewView) => Partial<NewView>]>([
    ['too few senders', ({ viewChanges }) => ({ viewChanges: viewChanges.slice(0, 2) })],
    ['a sender twice', ({ viewChanges }) => ({ viewChanges: [...viewChanges, viewChanges[0]] })],
    ['unsigned copies', ({ viewChanges }) => ({ viewChanges: structuredClone(viewChanges) })],
    ['another view', () => ({ view: 5 })],
    ['no batch', () => ({ prePrepares: [] })],
    ['another batch', () => ({ prePrepares: [{ sequence: 1, batch: NULL_BATCH }] })],
    ['a moved batch', ({ prePrepares }) => ({ prePrepares: [{ ...prePrepares[0], sequence: 2 }] })],
    [
      'another checkpoint',
      ({ stableCheckpoint }) => ({ stableCheckpoint: { ...stableCheckpoint, digest: 1 } }),
    ],
  ])('is refused with %s', (_name, falsify) => {
    const pbft = openPrepared();
    for (const backup of [1, 2, 3]) pbft.fire('patience', backup);
    for (const from of [2, 3]) pbft.deliver('view-change', from, 1);
    const valid = pbft.last('new-view').payload as NewView;
    expect(pbft.receive('new-view', 1, 0, { ...valid, ...falsify(valid) })).toBe('');
    expect(pbft.deliver('new-view', 1, 0)).toContain('prepare to');
  });

  it('stalls after 20 timeouts without a quorum', () => {
    const pbft = open();
    pbft.at(10).submit(1);
    pbft.fire('patience', 1);
    expect(pbft.at(330).verdict()).toBeUndefined();
    expect(pbft.at(331).verdict()).toContain('in a view change');
    for (const agent of [2, 3]) pbft.layer.world.crash(agent);
    expect(pbft.verdict()).toContain('2 honest replicas are running, but a quorum needs 3');
  });
});

describe('a Byzantine replica', () => {
  it('that equivocates proposes two batches and votes for both', () => {
    const pbft = open();
    pbft.layer.host.byzantine[0] = EQUIVOCATING;
    expect(propose(pbft)).toContain('; prepare to 1,1,2,2,3,3 (96 B); commit to 1,1,2,2,3,3 (96 B)');
    const proposals = pbft.sent.filter(({ id }) => id === 'pre-prepare');
    expect(new Set(proposals.map(({ payload }) => (payload as PrePrepare).batch.digest)).size).toBe(2);
  });

  it('votes once for whatever it hears of, and joins any view change', () => {
    const pbft = openPrepared();
    pbft.layer.host.byzantine[3] = EQUIVOCATING;
    expect(pbft.deliver('prepare', 1, 3)).toBe(
      'prepare to 0,1,2 (96 B); commit to 0,1,2 (96 B); status in 10',
    );
    expect(pbft.deliver('pre-prepare', 0, 3)).toBe('patience in 16');
    pbft.fire('patience', 2);
    expect(pbft.deliver('view-change', 2, 3)).toContain('view-change to 0,1,2');
  });

  it('that lies forges certificates around its last execution, which nobody accepts', () => {
    const pbft = openCommitted(3);
    pbft.layer.host.byzantine[2] = LYING;
    pbft.fire('patience', 2);
    expect((pbft.last('view-change').payload as ViewChange).prepared).toMatchObject(
      [2, 3, 4].map((sequence) => ({ view: 0, sequence })),
    );
    expect(pbft.deliver('view-change', 2, 3)).toBe('');
    expect(pbft.metrics().view).toBe(0);
  });
});
