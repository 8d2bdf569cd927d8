import { expect, it } from 'vitest';
import type { MatrixScene, PlotScene, Scene } from '../../../../../src/engine/contract/scene.ts';
import { metricValues } from '../../../../../src/engine/kernel/outcome.ts';
import type { World } from '../../../../../src/engine/kernel/world.ts';
import { BIASED_PENNIES } from '../../../../../src/engine/modules/learners/games/demos.ts';
import { readScenes } from '../../../../../src/engine/session/scenes.ts';
import { train } from '../helpers.ts';
import { findMatrix, recordLearner, runDemo } from '../sceneHelpers.ts';

const play = (game: string | object, learner: object, steps: number): World =>
  recordLearner({ id: 'matrix-game', ...(typeof game === 'string' ? { game } : game) }, learner, 2, steps);

const mainScenes = (world: World): Scene[] => readScenes(world, 0).filter(({ main }) => main);
const plotOf = (world: World) => mainScenes(world).find(({ kind }) => kind === 'plot') as PlotScene;

function readFooter(world: World): number[][] {
  const { rows } = mainScenes(world).find(({ isFooter }) => isFooter) as MatrixScene;
  return rows.map(({ cells }) =>
    cells.map((cell) => Number.parseFloat(cell?.text?.replace(/−|↓ /, '-').replace('↑', '') ?? '')),
  );
}

it('replaces a game’s table of learned values only if the learner draws its own', () => {
  const labels = (id: string): string[] => mainScenes(play('climbing', { id }, 20)).map(({ label }) => label);
  expect(labels('q-learning')).toEqual(['Payoffs', 'Learned values']);
  expect(labels('joint-action')).toEqual(['Payoffs', 'Agent 0’s joint-action values']);
});

it.each(['hysteretic-q', 'lenient-q', 'wolf-phc'])('keeps no history of %s in a study', (id) => {
  const { lines, points } = plotOf(train({ id: 'matrix-game', game: 'climbing' }, { id }, 2, 50));
  expect(points).toEqual([]);
  expect(lines.flatMap(({ positions }) => positions).length).toBeLessThanOrEqual(1);
  expect(plotOf(play('climbing', { id }, 50)).points).not.toEqual([]);
});

it('shows that hysteretic Q-learning takes good surprises at α and bad ones at β', () => {
  const rows = readFooter(play('climbing', { id: 'hysteretic-q', alpha: 0.4, beta: 0.02, epsilon: 1 }, 100));
  expect(rows.map(([, , rate]) => rate)).toEqual([0.4, 0.02]);
  for (const [expected, outcome, rate, change] of rows)
    expect(change).toBeCloseTo(rate * (outcome - expected), 1);
});

it.each([
  [1e8, 'Bad reward, ignored'],
  [0.001, 'Bad reward, learned'],
])('marks the bad rewards of a lenient learner with θ = %s', (moderation, label) => {
  const { points } = plotOf(play('climbing', { id: 'lenient-q', moderation }, 100));
  expect(new Set(points.map(({ style }) => style.label))).toEqual(new Set(['Good reward', label]));
});

it('puts the minimax policy at the peak of its worst case, which is the game’s value', () => {
  const world = play(BIASED_PENNIES, { id: 'minimax-q', alpha: 0.5, epsilon: 1 }, 200);
  const { lines, points } = plotOf(world);
  for (const [share, payoff] of [points[0].at, lines[2].positions[1]]) {
    expect(share).toBeCloseTo(100 / 3);
    expect(payoff).toBeCloseTo(1 / 3);
  }
  expect(metricValues(world)['learner.worstCase']).toBeCloseTo(1 / 3);
});

it('shows the replicator’s fitness, mean and growth rates', () => {
  const start = [[0.5, 0.3, 0.2]];
  expect(
    readFooter(play('rock-paper-scissors', { id: 'replicator', population: 'one', start }, 0.5)),
  ).toEqual([
    [50, -0.1, 0, -0.1],
    [30, 0.3, 0, 0.3],
    [20, -0.2, 0, -0.2],
  ]);
});

it('shows the counts of fictitious play, and the payoffs that follow from them', () => {
  const [rock, paper, scissors] = readFooter(play('rock-paper-scissors', { id: 'fictitious-play' }, 19.5));
  expect(rock[0] + paper[0] + scissors[0]).toBe(3 + 20);
  expect(rock[2]).toBeCloseTo((scissors[0] - paper[0]) / 23, 2);
});

it('draws the gradient in the direction in which gradient play then moves', () => {
  const world = play(
    'matching-pennies',
    {
      id: 'gradient-play',
      start: [
        [0.8, 0.2],
        [0.3, 0.7],
      ],
    },
    0.5,
  );
  const [[from, across], [, up]] = plotOf(world)
    .lines.filter(({ style }) => style.label.endsWith('part'))
    .map(({ positions }) => positions);
  world.advance(1.5);
  const [x, y] = plotOf(world).points[1].at;
  expect(x - from[0]).toBeLessThan(0);
  expect((across[0] - from[0]) / (x - from[0])).toBeGreaterThan(0);
  expect((across[0] - from[0]) / (x - from[0])).toBeCloseTo((up[1] - from[1]) / (y - from[1]));
});

it('draws WoLF’s losing stretches steeper than its winning ones', () => {
  const { lines } = plotOf(play(BIASED_PENNIES, { id: 'wolf-phc', winning: 0.0002, losing: 0.0008 }, 6000));
  const meanRise = (colour: string): number => {
    const some = lines.filter(({ style }) => style.colour === colour);
    return some.reduce((sum, { positions: [a, b] }) => sum + Math.abs(b[1] - a[1]), 0) / some.length;
  };
  expect(meanRise('wrong')).toBeGreaterThan(2 * meanRise('green'));
});

const twoStep = (id: string): World =>
  train({ id: 'two-step-game' }, { id, alpha: 0.3, epsilon: 1 }, 2, 2500);
const learnedGameB = (world: World): number[] =>
  (mainScenes(world)[1] as MatrixScene).rows[1].cells.map((cell) => cell?.value ?? NaN);

it('adds VDN’s own values up to the team values of game B', () => {
  const world = twoStep('vdn');
  const [first, second] = readFooter(world);
  learnedGameB(world).forEach((value, joint) => expect(first[joint] + second[joint]).toBeCloseTo(value, 1));
});

it('draws rising QMIX curves through the team values of game B, and its choice of that game', () => {
  const world = twoStep('qmix');
  const { lines, points } = plotOf(world);
  expect([0, 2, 1, 3].map((point) => points[point].at[1])).toEqual(learnedGameB(world));
  for (const { positions } of lines) {
    const heights = positions.map(([, height]) => height);
    expect(heights).toEqual(heights.toSorted((a, b) => a - b));
  }
  const choice = readScenes(world, 0).find(({ label }) => label === 'Choice of game') as PlotScene;
  const agents = choice.points.filter(({ agent }) => agent !== undefined);
  expect(agents.map(({ style }) => style.colour)).toEqual(['blue', 'blue']);
});

it('names and ranks the two games by edited payoffs, even negative ones', () => {
  const game = {
    id: 'two-step-game',
    safe: [
      [-9, -4],
      [-4, -9],
    ],
    risky: [[-2]],
  };
  const world = train(game, { id: 'vdn', alpha: 0.3, epsilon: 1 }, 2, 500);
  const { points } = readScenes(world, 0).find(({ label }) => label === 'Choice of game') as PlotScene;
  expect(points[0].name).toMatch(/pays up to −4$/);
  expect(points.map(({ text }) => text)).toContain('Safe: −2');
  const [left, right] = points.filter(({ name }) => name === 'Pan');
  expect(right.at[1]).toBeLessThan(left.at[1]);
  expect(points.filter(({ style, at }) => style.colour === 'blue' && at[0] > 0.5)).toHaveLength(2);
  expect(points.filter(({ at: [, y] }) => !(y >= 0 && y <= 1))).toEqual([]);
});

it.each(['vdn', 'qmix'])('does not open one pair’s %s values beside the mean of several', (id) => {
  const labels = mainScenes(train({ id: 'two-step-game' }, { id }, 4, 10)).map(({ label }) => label);
  expect(labels).toEqual(['True payoff', 'Learned']);
});

it('counts the agents that imitation moved between strategies', async () => {
  const [before, after] = [await runDemo('imitation', 15), await runDemo('imitation', 25)];
  const readShares = (scenes: Scene[]): number[] =>
    scenes
      .flatMap((scene) => (scene.kind === 'bars' ? scene.bars : []))
      .filter(({ unit }) => unit === '%')
      .map(({ value }) => value);
  const [, gained, lost] = findMatrix(after, 'Copying').rows.map(({ cells }) =>
    cells.map((cell) => Number(cell?.text)),
  );
  expect(Math.max(...gained)).toBeGreaterThan(0);
  // Shares of the 300 agents are rounded to whole percentages.
  for (const [i, share] of readShares(after).entries())
    expect(Math.abs(share - readShares(before)[i] - (gained[i] - lost[i]) / 3)).toBeLessThan(1);
});
