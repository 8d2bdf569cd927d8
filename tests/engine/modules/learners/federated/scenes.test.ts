import { expect, it } from 'vitest';
import type { PlotLine, PlotScene } from '../../../../../src/engine/contract/scene.ts';
import { findMatrix, findPlot, runDemo, watchLearner } from '../sceneHelpers.ts';

const ROUNDS = 'Models in each round';
const mean = (numbers: readonly number[]): number =>
  numbers.reduce((sum, value) => sum + value) / numbers.length;
const inColour = ({ lines }: PlotScene, colour: string): PlotLine['positions'][] =>
  lines.filter(({ style }) => style.colour === colour).map(({ positions }) => positions);

/** The weights from which lines lead to a position. */
const listSources = (lines: PlotLine['positions'][], [x, y]: readonly number[]): number[] =>
  lines.filter(([, to]) => to[0] === x && to[1] === y).map(([from]) => from[1]);

it('draws each global model of FedAvg as the mean of the sampled clients’ models', async () => {
  const scene = findPlot(await runDemo('fedavg', 6), ROUNDS);
  const rounds = inColour(scene, 'ink');
  expect(rounds).toHaveLength(6);
  for (const [from, to] of rounds) {
    const trained = inColour(scene, 'blue').filter(([start]) => start[0] === from[0]);
    expect(trained.map(([start]) => start)).toEqual([from, from, from, from]);
    expect(mean(trained.map(([, end]) => end[1]))).toBeCloseTo(to[1], 10);
    expect(mean(listSources(inColour(scene, 'ochre'), to))).toBeCloseTo(to[1], 10);
  }
});

it.each(['decentralized-sgd', 'gossip-learning'])(
  'starts each training of %s at the mean of the models drawn into it',
  async (id) => {
    const scene = findPlot(await runDemo(id, 10), ROUNDS);
    const merged = [...inColour(scene, 'ochre'), ...inColour(scene, 'grey')];
    const trainings = inColour(scene, 'blue');
    expect(trainings).toHaveLength(5 * 6);
    expect(inColour(scene, 'ochre')).not.toHaveLength(0);
    for (const [start] of trainings) expect(mean(listSources(merged, start))).toBeCloseTo(start[1], 10);
  },
);

it('moves the model of a parameter server by the change that a worker made', async () => {
  const scene = findPlot(await runDemo('parameter-server', 4), 'Models over time');
  const pushes = inColour(scene, 'ochre');
  expect(pushes.length).toBeGreaterThan(5);
  for (const [trained, applied] of pushes) {
    const [pulled] = listSources(inColour(scene, 'blue'), trained);
    const [before] = listSources(inColour(scene, 'ink'), applied);
    expect(applied[1] - before).toBeCloseTo(trained[1] - pulled, 10);
  }
});

it('shows every sample of each client in the partition, and leaves out the server', () => {
  const scenes = watchLearner({ id: 'dataset', samples: 50 }, { id: 'fedavg' }, 4)(1);
  const { rows } = findMatrix(scenes, 'Who holds the data');
  expect(
    rows.map(({ agent, cells }) => [agent, cells.reduce((sum, cell) => sum + (cell?.value ?? 0), 0)]),
  ).toEqual([
    [1, 50],
    [2, 50],
    [3, 50],
  ]);
});

it('draws a gossiped model hop by hop, and merges it where it arrived', async () => {
  const scene = findPlot(await runDemo('gossip-learning', 5), 'How the models travel');
  const { points } = scene;
  const lines = scene.lines.filter(({ look }) => look !== 'dashed');
  const starts = lines.map(({ positions, style }) => `${style.colour} ${positions[0].join()}`);
  // With a fanout of 1, no agent passes a model to more than one other.
  expect(new Set(starts).size).toBe(lines.length);
  expect(lines.some(({ positions: [[round]] }) => !Number.isInteger(round))).toBe(true);
  const unsent = points.filter(({ style }) => style.label === 'Not sent');
  expect(unsent).not.toHaveLength(0);
  for (const { at } of unsent) expect(lines.map(({ positions }) => positions[0])).not.toContainEqual(at);
  const copies = points.filter(({ at, size }) => size === 'small' && at[0] < 6);
  expect(copies).not.toHaveLength(0);
  expect(inColour(scene, 'blue').map(String).sort()).toEqual(
    copies.map(({ at }) => String([at, [Math.ceil(at[0]), at[1]]])).sort(),
  );
});
