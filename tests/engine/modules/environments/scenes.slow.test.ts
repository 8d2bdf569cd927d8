import { describe, expect, it } from 'vitest';
import type { Scene } from '../../../../src/engine/contract/scene.ts';
import { metricValues } from '../../../../src/engine/kernel/outcome.ts';
import type { World } from '../../../../src/engine/kernel/world.ts';
import { readScenes } from '../../../../src/engine/session/scenes.ts';
import { train } from '../learners/helpers.ts';

function findScene<K extends Scene['kind']>(world: World, kind: K, index = 0): Extract<Scene, { kind: K }> {
  const scenes = readScenes(world, 0).filter(
    (scene): scene is Extract<Scene, { kind: K }> => scene.kind === kind,
  );
  expect(scenes.length).toBeGreaterThan(index);
  return scenes[index];
}

describe('a matrix game', () => {
  const game = {
    id: 'matrix-game',
    game: 'own',
    column: 'opposite',
    payoffs: [
      [3, -1],
      [-1, 1],
    ],
  };

  it('places a pair by its strategies, and measures what best responses would gain', () => {
    const world = train(
      game,
      {
        id: 'gradient-play',
        start: [
          [1, 0],
          [1, 3],
        ],
      },
      2,
      0,
    );
    const [equilibrium, pair] = findScene(world, 'plot').points;
    expect(equilibrium.at.map(Math.round)).toEqual([33, 33]);
    expect(pair.at).toEqual([100, 25]);
    // The pair's value is 0. Best responses earn the row player 0.5 and the column player 1.
    expect(metricValues(world)['environment.exploitability']).toBeCloseTo(1.5);
  });

  it('shows that the frequencies of fictitious play approach the equilibrium', () => {
    const [equilibrium, pair] = findScene(train(game, { id: 'fictitious-play' }, 2, 3000), 'plot').points;
    for (const axis of [0, 1]) expect(Math.abs(pair.at[axis] - equilibrium.at[axis])).toBeLessThan(3);
  });
});

it('gives soccer two goals, two sides and one ball', () => {
  const {
    cells,
    cellKinds,
    agentStyles = [],
  } = findScene(train({ id: 'soccer' }, { id: 'q-learning' }, 2, 5), 'grid');
  expect([...cells].filter((kind) => cellKinds[kind].endsWith('goal'))).toHaveLength(4);
  expect(new Set(agentStyles.map((style) => style?.colour)).size).toBe(2);
  expect(agentStyles.filter((style) => style?.glyph)).toHaveLength(1);
});

it('draws the corridor’s episode lengths with the textbook’s optimum of 11.66', () => {
  const [{ positions }] = findScene(train({ id: 'corridor' }, { id: 'reinforce' }, 1, 0), 'plot').lines;
  expect(Math.min(...positions.map(([, steps]) => steps))).toBeCloseTo(11.66, 2);
});

it('draws the mountain car’s valley where gravity vanishes', () => {
  const [{ positions }] = findScene(train({ id: 'mountain-car' }, { id: 'linear-td' }, 1, 0), 'plot').lines;
  expect(positions.toSorted((a, b) => a[1] - b[1])[0][0]).toBeCloseTo(-Math.PI / 6, 1);
});

it('measures the random walk’s value error, which learning reduces', () => {
  const error = (steps: number): number =>
    metricValues(train({ id: 'random-walk' }, { id: 'sarsa', gamma: 1, alpha: 0.05 }, 4, steps))[
      'environment.error'
    ];
  expect(error(0)).toBeCloseTo(Math.sqrt(55 / 36 / 5));
  expect(error(4000)).toBeLessThan(0.1);
});

it('puts the global model of SCAFFOLD at the minimum of the mean loss', () => {
  const { points, lines } = findScene(
    train({ id: 'quadratics', noise: 0 }, { id: 'scaffold' }, 5, 60),
    'plot',
  );
  expect(points[0].at[0]).toBeCloseTo(9 / 7.5, 3);
  expect(lines.at(-1)?.positions[0][0]).toBeCloseTo(9 / 7.5);
});

it('marks fewer test samples as misclassified after training', () => {
  const countMistakes = (seconds: number): number =>
    findScene(train({ id: 'dataset' }, { id: 'fedavg' }, 5, seconds), 'plot').points.filter(
      ({ style }) => style.colour === 'wrong',
    ).length;
  expect(countMistakes(10)).toBeLessThan(countMistakes(0) / 2);
});

it('outlines the tiles that contain the car, and shades more states than it has visited', () => {
  const { lines, points, regions } = findScene(
    train({ id: 'mountain-car' }, { id: 'linear-td' }, 1, 5),
    'plot',
    1,
  );
  const [x, y] = points[0].at;
  const tiles = lines.filter(
    ({ positions }) => positions.length === 5 && positions[0][1] === positions[1][1],
  );
  expect(tiles).toHaveLength(8);
  for (const {
    positions: [[left, bottom], , [right, top]],
  } of tiles)
    expect([left <= x, x < right, bottom <= y, y < top]).toEqual([true, true, true, true]);
  expect(regions?.cells.filter((style) => style < 3).length).toBeGreaterThan(20);
});

describe('a learner’s table of workings', () => {
  function readRows(world: World): number[][] {
    const scene = readScenes(world, 0).at(-1);
    if (scene?.kind !== 'matrix' || !scene.isFooter) throw new Error('expected a footer');
    return scene.rows.map(({ cells }) =>
      cells.map((cell) => Number.parseFloat(cell?.text?.replace('−', '-') ?? '')),
    );
  }

  it('gives COMA’s credit as the joint value less the counterfactual', () => {
    const rows = readRows(train({ id: 'matrix-game', game: 'coordination' }, { id: 'coma' }, 2, 40));
    expect(rows).toHaveLength(2);
    for (const [joint, counterfactual, credit] of rows) {
      expect(credit).not.toBe(0);
      expect(credit).toBeCloseTo(joint - counterfactual, 1);
    }
  });
});
