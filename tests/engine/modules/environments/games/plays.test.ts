import { describe, expect, it } from 'vitest';
import { metricValues } from '../../../../../src/engine/kernel/outcome.ts';
import { findSituation } from '../../../../../src/engine/modules/environments/games/trafficJunction/cars.ts';
import type { JunctionState } from '../../../../../src/engine/modules/environments/games/trafficJunction/index.ts';
import { buildPaths } from '../../../../../src/engine/modules/environments/games/trafficJunction/roads.ts';
import { expectBinomial, openLayer } from '../../../../helpers/layers.ts';

/** An environment whose agents the test plays. Only the junction’s state is read. */
function open(environment: object, agents: number) {
  const { world, module, state, host, values } = openLayer<JunctionState>('environment', {
    environment,
    agents,
  });
  function play(...actions: number[]) {
    const [rewards, done] = [new Float64Array(agents), new Uint8Array(agents)];
    module.step?.(state, host, values, Int32Array.from(actions), rewards, done);
    return { rewards: [...rewards], done: [...done] };
  }
  return {
    state,
    host,
    play,
    observe: (agent: number) => module.observe?.(state, host, values, agent),
    partner: (agent: number) => module.partner?.(state, host, values, agent),
    read: (...ids: string[]) => ids.map((id) => metricValues(world)[`environment.${id}`]),
  };
}

describe('a junction of 6 × 6 cells', () => {
  it('has routes that keep to the right', () => {
    expect(
      buildPaths(6)
        .slice(0, 4)
        .map((path) => path.join(' ')),
    ).toEqual(['33 27 21 22 23', '33 27 21 15 9 3', '33 27 21 15 14 13 12', '18 19 20 26 32']);
  });

  it('gives way to the older car, and charges for age and collisions', () => {
    const {
      state: { cars },
      host,
      play,
      observe,
      read,
    } = open({ id: 'traffic-junction', size: '6', time: -1, steps: 5 }, 2);
    host.moduleRandom.flip = () => false;
    // Both go straight, from the south and the west, and are next to cell 21.
    cars.path.set([1, 4]);
    cars.position.set([1, 2]);
    const situations = () => [0, 1].map((agent) => findSituation(cars, agent));
    expect(situations()).toEqual(['first', 'later']);
    cars.age.set([1, 2]);
    expect(situations()).toEqual(['later', 'first']);
    expect([0, 1].map(observe)).toEqual([(7 + 1) * 8 + 2, (7 + 2) * 8 + 6]);
    expect(play(1, 1)).toEqual({ rewards: [-12, -13], done: [0, 0] });
    expect(situations()).toEqual(['free', 'free']);
    for (let step = 0; step < 2; step++) play(0, 1);
    expect(play(0, 1)).toEqual({ rewards: [-5, -6], done: [0, 1] });
    expect(read('collisions', 'through')).toEqual([2 / 8, 6]);
    expect(play(0, -1)).toEqual({ rewards: [-6, 0], done: [1, 0] });
    expect(observe(0)).toBe(-1);
    for (let step = 0; step < 5; step++) play(-1, -1);
    expect(read('failed')).toEqual([50]);
  });
});

it('the two-step game counts each joint action of each game', () => {
  const { play, read, partner } = open(
    {
      id: 'two-step-game',
      safe: [
        [1, 2],
        [3, 4],
      ],
      risky: [
        [5, 6],
        [7, 8],
      ],
    },
    3,
  );
  for (let outcome = 0; outcome < 8; outcome++) {
    play(outcome >> 2, 0, -1);
    expect(play((outcome >> 1) % 2, outcome % 2, -1).rewards).toEqual([outcome + 1, outcome + 1, 0]);
  }
  expect(read('risky', 'best')).toEqual([50, 12.5]);
  expect([0, 1, 2].map(partner)).toEqual([1, 0, -1]);
});

it.each([
  { pairs: 'fixed', changes: [0, 0], done: [0, 0] },
  { pairs: 'random', changes: [2 / 3, 2 / 3], done: [0, 0] },
  { pairs: 'matches', changes: [2 / 3, 0], done: [0, 1] },
])(
  'four players with $pairs partners change them and forget in odd and even rounds',
  ({ pairs, changes, done }) => {
    const { play, partner, observe } = open(
      {
        id: 'matrix-game',
        game: 'own',
        payoffs: [
          [3, 0],
          [5, 1],
        ],
        pairs,
        matchRounds: 2,
        remembers: true,
      },
      4,
    );
    const changed = [0, 0];
    for (let round = 0; round < 200; round++) {
      const before = partner(0);
      expect(play(1, 0, 0, 0).done[0]).toBe(done[round % 2]);
      expect(observe(0)).toBe(done[round % 2] ? 0 : 3);
      if (partner(0) !== before) changed[round % 2] += 1;
    }
    for (const parity of [0, 1]) expectBinomial(changed[parity], 100, changes[parity]);
  },
);
