import { describe, expect, it } from 'vitest';
import type { Host } from '../../../../src/engine/contract/host.ts';
import type { PursuitState } from '../../../../src/engine/modules/environments/games/pursuit/state.ts';
import type { JunctionState } from '../../../../src/engine/modules/environments/games/trafficJunction/index.ts';
import { ROUTES, STRAIGHT } from '../../../../src/engine/modules/environments/games/trafficJunction/roads.ts';
import type { GridWorldState } from '../../../../src/engine/modules/environments/rl/gridWorld/state.ts';
import { expectShare, type OpenLayer, openLayer } from '../../../helpers/layers.ts';

const WAIT = -1;
const EAST = 1;
const WEST = 3;

const openGame = <S>(agents: number, environment: object): OpenLayer<S> =>
  openLayer<S>('environment', { agents, environment, learner: { id: 'q-learning' } });

/** One step of the environment, with an action for each agent. */
function perform(host: Host, actions: number[]): { rewards: number[]; done: number[] } {
  const rewards = new Float64Array(host.n);
  const done = new Uint8Array(host.n);
  host.play?.step(Int32Array.from(actions), rewards, done);
  return { rewards: [...rewards], done: [...done] };
}

it.each([
  { every: 2, rewards: [1, 1, 0, 0, 1, 1] },
  { every: 3, rewards: [1, 1, 1, 0, 0, 0] },
])('a rotating bandit moves its paying arm every $every steps', ({ every, rewards }) => {
  const { host } = openGame(1, { id: 'bandit', arms: [[1, 0]], change: 'rotate', every });
  expect(rewards.flatMap(() => perform(host, [0]).rewards)).toEqual(rewards);
});

it.each([
  { slip: 0, asIntended: 1 },
  { slip: 0.4, asIntended: 0.6 + 0.4 / 4 },
  { slip: 1, asIntended: 1 / 4 },
])('a move on a grid that slips goes in any of four directions: %j', ({ slip, asIntended }) => {
  const { host, state } = openGame<GridWorldState>(400, {
    id: 'grid-world',
    board: 'own',
    map: '..G/.S./...',
    slip,
  });
  const start = state.cell[0];
  perform(host, new Array<number>(400).fill(EAST));
  expectShare([...state.cell], (cell) => cell === start + 1, asIntended);
});

describe('pursuit', () => {
  /** Two hunters and their prey stand on `cells` of a 10 × 10 grid, and the first hunter moves. */
  function hunt(options: object, cells: number[], direction: number) {
    const { host, state } = openGame<PursuitState>(3, { id: 'pursuit', ...options });
    state.cells.set(cells);
    const { rewards, done } = perform(host, [direction, WAIT, WAIT]);
    return { rewards: rewards.slice(0, 2), done: done.slice(0, 2), cells: state.cells };
  }

  it.each([
    { borders: 'walls', cell: 20 },
    { borders: 'torus', cell: 29 },
  ])('with $borders, a step over the edge ends in cell $cell', ({ borders, cell }) => {
    expect(hunt({ borders }, [20, 0, 55], WEST).cells[0]).toBe(cell);
  });

  it.each([
    { order: 'in turn', rewards: [7, -2] },
    { order: 'at once', rewards: [-2, -2] },
  ])('a hunter that steps onto the prey is rewarded unless the prey moves too: %j', ({ order, rewards }) => {
    expect(hunt({ order, catchReward: 7, stepReward: -2 }, [54, 0, 55], EAST).rewards).toEqual(rewards);
  });

  it.each([
    { prey: 1, reward: -2 },
    { prey: 2, reward: 7 },
  ])('the last $prey of the agents can be caught', ({ prey, reward }) => {
    expect(hunt({ prey, catchReward: 7, stepReward: -2 }, [54, 55, 0], EAST).rewards[0]).toBe(reward);
  });

  it.each([
    { anew: 'all', done: [1, 1], othersStay: false },
    { anew: 'captors', done: [1, 0], othersStay: true },
  ])('a capture starts a new episode for $anew', ({ anew, ...expected }) => {
    const { done, cells } = hunt({ anew }, [54, 0, 55], EAST);
    expect({ done, othersStay: cells[1] === 0 && cells[2] === 55 }).toEqual(expected);
  });
});

describe('the traffic junction', () => {
  it.each([
    { routes: 'straight', share: 1 },
    { routes: 'all', share: 1 / 3 },
  ])('sends a car straight on with probability $share if its routes are $routes', ({ routes, share }) => {
    // Each step ends an episode, and four new cars arrive.
    const { host, state } = openGame<JunctionState>(4, {
      id: 'traffic-junction',
      routes,
      arrival: 1,
      steps: 1,
    });
    const paths = Array.from({ length: 75 }, () => {
      perform(host, [WAIT, WAIT, WAIT, WAIT]);
      return [...state.cars.path];
    });
    expectShare(paths.flat(), (path) => path % ROUTES === STRAIGHT, share);
  });

  it('adds the collision reward for the cars that share a cell', () => {
    const { host, state } = openGame<JunctionState>(3, {
      id: 'traffic-junction',
      arrival: 0,
      collision: -7,
      time: -1,
    });
    const [brake, drive] = [0, 1];
    state.cars.path.fill(STRAIGHT);
    state.cars.position.set([0, 1, 4]);
    expect(perform(host, [drive, brake, drive]).rewards).toEqual([-8, -8, -1]);
  });
});
