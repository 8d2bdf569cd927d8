import { openWorld } from '../../../../../src/engine/open.ts';
import { describe, expect, it } from 'vitest';
import { twoStepGame } from '../../../../../src/engine/modules/environments/games/twoStepGame/index.ts';
import type { World } from '../../../../../src/engine/kernel/world.ts';
import type { Play } from '../../../../../src/engine/contract/play.ts';
import type { Scenario } from '../../../../../src/engine/contract/scenario.ts';

const createWorld = (agents: number, learner: object = { id: 'q-learning' }): World =>
  openWorld({
    version: 1,
    seed: 2,
    agents,
    topology: { id: 'complete' },
    network: { id: 'constant' },
    protocol: { id: 'broadcast' },
    environment: { id: 'two-step-game' },
    learner,
  } as Scenario);

describe('the two-step game', () => {
  it('lets player 1 choose the game, then pays both players from its table', () => {
    const world = createWorld(4);
    const play = world.layer('learner')?.host.play as Play;
    const rewards = new Float64Array(4);
    const done = new Uint8Array(4);
    const step = (...actions: number[]): number[] => {
      play.step(Int32Array.from(actions), rewards, done);
      return [...rewards];
    };
    expect(step(0, 1, 1, 0)).toEqual([0, 0, 0, 0]);
    expect([...done]).toEqual([0, 0, 0, 0]);
    expect([0, 1, 2, 3].map(play.observe)).toEqual([1, 1, 2, 2]);
    expect(step(1, 0, 1, 1)).toEqual([7, 7, 8, 8]);
    expect([...done]).toEqual([1, 1, 1, 1]);
    expect([0, 1, 2, 3].map(play.observe)).toEqual([0, 0, 0, 0]);
    step(1, 0, 1, 0);
    expect(step(0, 0, 1, 0)).toEqual([0, 0, 1, 1]);
  });

  it('skips an unpaired agent, and pauses a pair in which one player does not act', () => {
    const world = createWorld(3);
    const play = world.layer('learner')?.host.play as Play;
    expect(play.observe(2)).toBe(-1);
    expect(play.partner?.(2)).toBe(-1);
    const done = new Uint8Array(3);
    play.step(Int32Array.of(1, -1, -1), new Float64Array(3), done);
    expect(play.observe(0)).toBe(0);
    expect([...done]).toEqual([0, 0, 0]);
  });

  it('warns about an odd number of agents', () => {
    expect(twoStepGame.warnings?.({ n: 3 } as never, {} as never)).toHaveLength(1);
    expect(twoStepGame.warnings?.({ n: 4 } as never, {} as never)).toEqual([]);
  });
});
