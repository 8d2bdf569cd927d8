import { describe, expect, it } from 'vitest';
import type { World } from '../../../../../src/engine/kernel/world.ts';
import type { BanditState } from '../../../../../src/engine/modules/environments/rl/bandit/index.ts';
import {
  type CoopUcbMemory,
  explorationBonus,
} from '../../../../../src/engine/modules/learners/bandits/coopUcb.ts';
import { openWorld } from '../../../../../src/engine/open.ts';
import { learnerMemory, rlState } from '../../../../../src/extras/evidence/experiments/learning/runs.ts';
import { layerState } from '../../../../../src/extras/evidence/layerState.ts';
import { rlScenario } from '../helpers.ts';

const createWorld = (overrides: object, learner: object = {}): World =>
  openWorld(
    rlScenario(
      { id: 'bandit', arms: [[0.8, 0.7, 0.6, 0.5, 0.4]] },
      { id: 'coop-ucb', ...learner },
      { seed: 1, agents: 10, topology: { id: 'ring' }, ...overrides },
    ),
  );

describe('cooperative UCB', () => {
  it('explores alike in an isolated agent, however many others there are', () => {
    const [alone, amongOthers] = [1, 30].map((agents) => {
      const world = createWorld({ agents, topology: { id: 'gnp', by: 'probability', probability: 0 } });
      world.advance(200);
      return [...learnerMemory<CoopUcbMemory>(world).count.subarray(0, 5)];
    });
    expect(amongOthers).toEqual(alone);
  });

  it('applies the consensus matrix P = I − (κ/d) L on a ring of four', () => {
    const world = createWorld({ agents: 4, environment: { id: 'bandit', arms: [[1, 0]] } }, { mixing: 0.5 });
    const { count } = learnerMemory<CoopUcbMemory>(world);
    // Every agent has pulled arm 1, arm 2 and arm 1. Averaging equal estimates leaves them unchanged.
    world.advance(2.9);
    for (let agent = 0; agent < 4; agent++)
      expect([...count.subarray(2 * agent, 2 * agent + 2)]).toEqual([2, 1]);
    // Give one agent four extra pulls. Consensus keeps half of them and gives a quarter to each neighbour.
    count[0] += 4;
    // The step at time 3 averages estimates sent before this change, so the effect appears at time 4.
    world.advance(3.9);
    const sent = Array.from({ length: 4 }, (_, agent) => count[2 * agent]);
    world.advance(4.05);
    const pulls = Array.from({ length: 4 }, (_, agent) => (rlState(world).actions[agent] === 0 ? 1 : 0));
    for (let agent = 0; agent < 4; agent++) {
      const mixed = 0.5 * sent[agent] + 0.25 * (sent[(agent + 1) % 4] + sent[(agent + 3) % 4]);
      expect(count[2 * agent]).toBeCloseTo(mixed + pulls[agent], 9);
    }
  });

  it('conserves the total pull count if no message is lost', () => {
    const world = createWorld({});
    world.advance(200.9);
    const { count } = learnerMemory<CoopUcbMemory>(world);
    expect(count.reduce((sum, x) => sum + x, 0)).toBeCloseTo(10 * 201, 6);
  });

  it('uses the exploration bonus of coop-UCB2', () => {
    const values = { mixing: 0.5, deviation: 2, boldness: 1.5, looseness: 2 };
    const logTime = Math.log(50);
    const expected =
      2 * Math.sqrt(((2 * 1.5) / (1 - 4 / 16)) * ((7 + Math.sqrt(logTime)) / (10 * 7)) * (logTime / 7));
    expect(explorationBonus(values, 7, 10, 50)).toBeCloseTo(expected, 12);
  });

  it('more than halves regret through consensus, on a ring and on a complete graph', () => {
    const meanRegret = (topology: object, mixing: number): number => {
      let sum = 0;
      for (let seed = 1; seed <= 8; seed++) {
        const world = createWorld({ topology, seed }, { mixing });
        world.advance(1000);
        const { regret } = layerState<BanditState>(world, 'environment');
        sum += regret.reduce((total, x) => total + x, 0) / 10 / 8;
      }
      return sum;
    };
    const alone = meanRegret({ id: 'ring' }, 0);
    expect(meanRegret({ id: 'ring' }, 0.6)).toBeLessThan(alone / 2);
    expect(meanRegret({ id: 'complete' }, 0.6)).toBeLessThan(alone / 2);
  });

  it('keeps valid estimates under loss and delay, and resets on forget', () => {
    const world = createWorld({ network: { id: 'exponential', meanSeconds: 2, loss: 0.3 } });
    world.advance(300);
    const { count, sum } = learnerMemory<CoopUcbMemory>(world);
    expect([...count, ...sum].every((x) => Number.isFinite(x) && x >= 0)).toBe(true);
    expect(world.verdict).toBeNull();
    world.addCommand({ time: 300, do: 'forget', agent: 3 });
    world.advance(300.2);
    expect(count.subarray(15, 20).reduce((total, x) => total + x, 0)).toBeLessThanOrEqual(1);
  });
});
