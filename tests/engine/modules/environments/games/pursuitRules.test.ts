import { describe, expect, it } from 'vitest';
import type { Host } from '../../../../../src/engine/contract/host.ts';
import { Chance } from '../../../../../src/engine/math/chance.ts';
import {
  nearestVisiblePrey,
  observe,
} from '../../../../../src/engine/modules/environments/games/pursuit/observation.ts';
import {
  type PursuitRules,
  repositionCaptors,
} from '../../../../../src/engine/modules/environments/games/pursuit/rules.ts';

const rules: PursuitRules = {
  size: 20,
  prey: 2,
  captors: 'two',
  depth: 4,
  senses: 'prey',
  borders: 'walls',
  order: 'in turn',
};
const alive = new Uint8Array(4).fill(1);
const at = (x: number, y: number): number => y * 20 + x;

describe('a hunter’s observation of several prey', () => {
  // With a vision range of 4, a cell five steps ahead is invisible, but the corner eight steps away is visible.
  const ahead = at(5, 0);
  const corner = at(4, 4);

  it('is the nearest visible prey, even if an invisible one is closer', () => {
    expect(nearestVisiblePrey(rules, Int32Array.of(at(0, 0), ahead, corner), 1, 0)).toBe(corner);
    const withBothPrey = observe(rules, Int32Array.of(at(0, 0), ahead, corner), 1, 0, alive);
    const withVisiblePreyOnly = observe(rules, Int32Array.of(at(0, 0), corner), 1, 0, alive);
    expect(withBothPrey).toBe(withVisiblePreyOnly);
    expect(withBothPrey).not.toBe(0);
    expect(nearestVisiblePrey(rules, Int32Array.of(at(0, 0), ahead, at(9, 9)), 1, 0)).toBe(-1);
  });

  it('is the nearest prey visible to any hunter when vision is shared', () => {
    const shared = { ...rules, senses: 'shared' } as const;
    // Hunter 0 sees nothing. Hunter 1 sees the distant prey, and neither sees the closer one.
    const far = at(14, 10);
    const cells = Int32Array.of(at(0, 0), at(12, 10), ahead, far);
    const observation = observe(shared, cells, 2, 0, alive);
    expect(observation).toBe(observe(shared, Int32Array.of(at(0, 0), at(12, 10), far), 2, 0, alive));
    expect(observation).not.toBe(0);
  });
});

it('repositions only the capturing hunters, to unoccupied cells, as in the paper', () => {
  const host = { moduleRandom: new Chance(4, 'dice') } as unknown as Host;
  for (let i = 0; i < 200; i++) {
    // Two hunters and a prey occupy the top row of a 2 × 2 grid, so cells 2 and 3 are free.
    const cells = Int32Array.of(0, 1, 0);
    repositionCaptors({ ...rules, size: 2 }, host, cells, Uint8Array.of(1, 0, 0));
    expect([2, 3]).toContain(cells[0]);
    expect([...cells.subarray(1)]).toEqual([1, 0]);
  }
});
