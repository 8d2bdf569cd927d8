import { describe, expect, it } from 'vitest';
import { Script } from '../script.ts';

// A header has 16 bytes, and an update 100.
describe('Plumtree', () => {
  it('prunes the link over which a duplicate came', () => {
    const tree = new Script({ id: 'plumtree' }, 3);
    expect(tree.share(0)).toMatch(/^gossip to 1,2 \(116 B\)/);
    expect(tree.deliver('gossip', 0, 1)).toBe('gossip to 2 (116 B)');
    tree.deliver('gossip', 0, 2);
    expect(tree.deliver('gossip', 1, 2)).toBe('prune to 1 (16 B)');
    expect(tree.metrics()).toEqual({ eagerLinks: 2, prunes: 1, grafts: 0 });
    tree.restart(2);
    expect(tree.metrics().eagerLinks).toBe(3);
    tree.restart(1, { wiped: true });
    expect(tree.deliver('gossip', 0, 1)).toContain('gossip to 2');
  });

  it('announces in batches, and grafts to one announcer after another until the update comes', () => {
    const tree = new Script({ id: 'plumtree', announceDelays: 3 }, 3);
    for (const peer of [0, 1]) {
      tree.receive('prune', 2, peer);
      tree.receive('prune', peer, 2);
    }
    expect(tree.share(0)).toContain('gossip to 1 (116 B); announce in 3');
    expect(tree.deliver('gossip', 0, 1)).toBe('announce in 3');
    expect(tree.fire('announce', 0)).toBe('ihave to 2 (24 B)');
    expect(tree.fire('announce', 0)).toBe('');
    expect(tree.share(1)).not.toContain('announce');
    expect(tree.fire('announce', 1)).toBe('ihave to 2 (32 B)');
    expect(tree.at(1).deliver('ihave', 0, 2)).toBe('missing in 4');
    expect(tree.at(4).deliver('ihave', 1, 2)).toBe('missing in 1');
    expect(tree.at(5).fire('missing', 2)).toBe('graft to 0 (16 B); missing in 2');
    expect(tree.at(7).fire('missing', 2)).toBe('graft to 1 (16 B); missing in 1');
    expect(tree.deliver('graft', 2, 1)).toBe('gossip to 2 (116 B)');
    expect(tree.metrics()).toEqual({ eagerLinks: 2, prunes: 0, grafts: 2 });
    tree.deliver('gossip', 1, 2);
    expect(tree.at(8).fire('missing', 2)).toBe('graft to 1 (16 B); missing in 2');
    expect(tree.at(10).fire('missing', 2)).toBe('missing off');
  });
});

describe('a spanning tree', () => {
  const open = () => new Script({ id: 'spanning-tree', helloSeconds: 4, patience: 3 }, 4);

  it('takes the first sender of each Hello as the parent', () => {
    const tree = open();
    expect(tree.fire('wave', 0)).toBe('hello to 1,2,3 (16 B); wave in 4');
    expect(tree.deliver('hello', 0, 1)).toBe('join to 0 (20 B); hello to 2,3 (16 B); silence in 13');
    tree.deliver('hello', 1, 2);
    tree.deliver('join', 2, 1);
    expect(tree.deliver('hello', 0, 2)).toBe('');
    expect(tree.share(1)).toContain('news to 0,2 (116 B)');
    expect(tree.deliver('news', 1, 2)).toBe('');
    tree.fire('wave', 0);
    expect(tree.deliver('hello', 0, 1)).toMatch(/^join to 0/);
    expect(tree.deliver('hello', 0, 2)).toMatch(/^leave to 1 \(16 B\); join to 0/);
    tree.deliver('leave', 2, 1);
    expect(tree.share(1)).toContain('news to 0 (116 B)');
    expect(tree.metrics()).toEqual({ joined: 75, roots: 1, moves: 3 });
    expect([tree.restart(0), tree.restart(1)]).toEqual(['silence off; wave in 0', 'silence in 13']);
    expect(tree.metrics().joined).toBe(50);
  });

  it('exchanges what either side lacks at a join, and drops a child after two missed joins', () => {
    const tree = open();
    for (const agent of [0, 1]) tree.share(agent);
    tree.fire('wave', 0);
    tree.deliver('hello', 0, 1);
    expect(tree.deliver('join', 1, 0)).toBe('news to 1 (116 B); want to 1 (20 B)');
    expect(tree.deliver('want', 0, 1)).toBe('news to 0 (116 B)');
    for (const isChild of [true, true, false]) {
      tree.fire('wave', 0);
      expect(tree.share(0).includes('news to 1')).toBe(isChild);
    }
  });

  it('follows a higher root only after 1.5 intervals of silence, and a lower one at once', () => {
    const tree = open();
    tree.fire('wave', 0);
    for (const agent of [1, 2]) tree.at(1).deliver('hello', 0, agent);
    expect(tree.fire('silence', 1)).toBe('leave to 0 (16 B); silence off; wave in 0; notes root');
    tree.fire('wave', 1);
    expect(tree.at(7).deliver('hello', 1, 2)).toBe('');
    expect(tree.at(8).deliver('hello', 1, 2)).toContain('join to 1');
    expect(tree.deliver('hello', 1, 0)).toBe('');
    expect(tree.deliver('hello', 0, 1)).toMatch(/^join to 0/);
    expect(tree.fire('wave', 1)).toBe('');
  });
});
