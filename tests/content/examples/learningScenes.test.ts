import { describe, expect, it } from 'vitest';
import { examples } from '../../../src/content/examples/index.ts';
import { atOnce } from '../../../src/engine/contract/resumable.ts';
import type { GridScene, PlotScene, PlotStack, Scene } from '../../../src/engine/contract/scene.ts';
import { DEFAULT_WORK_LIMIT } from '../../../src/engine/open.ts';
import { readScenes } from '../../../src/engine/session/inspect.ts';
import { findMatrix, findPlot } from '../../engine/modules/learners/sceneHelpers.ts';
import { afterChoosing, startRecorder, stateOf } from '../../helpers/demos.ts';

/** Returns a function that plays one run of an example up to a time and reads its scenes. */
function watch(id: string, run: number): (time: number) => Scene[] {
  const document = examples.find((example) => example.id === id)?.document;
  if (!document) throw new RangeError(`example: no example is called "${id}"`);
  const recorder = startRecorder({ ...document, scenario: [document, ...document.pinned][run].scenario });
  return (time) => {
    atOnce(recorder.record(time, DEFAULT_WORK_LIMIT));
    return readScenes(recorder.world, 0);
  };
}

const listGrids = (scenes: Scene[]): GridScene[] => scenes.filter((scene) => scene.kind === 'grid');

const countAgents = ({ stacks = [] }: PlotScene, label?: string): number[] =>
  stacks.map(({ groups }: PlotStack) =>
    groups.reduce((sum, { style, count }) => sum + (!label || style.label === label ? count : 0), 0),
  );
const total = (counts: number[]): number => counts.reduce((sum, count) => sum + count, 0);

describe('agents on the arms of a bandit', () => {
  const readCrowd = (run: number): PlotScene =>
    findPlot(watch('bandit-strategies', run)(30), 'Agents on each arm');

  it('brackets the greedy agents that stay on a worse arm', () => {
    const greedy = readCrowd(1);
    const stuck = total(countAgents(greedy).slice(0, 3));
    expect(total(countAgents(greedy))).toBe(30);
    expect(total(countAgents(greedy, 'Exploring'))).toBe(0);
    expect(countAgents(greedy, 'On the best arm')).toEqual([0, 0, 0, 30 - stuck]);
    expect(greedy.bracket).toEqual({ from: 0, to: 2, text: `${stuck} stay on a worse arm` });
  });

  it('has no bracket where agents explore', () => {
    const ucb = readCrowd(2);
    expect(total(countAgents(ucb))).toBe(30);
    expect(total(countAgents(ucb, 'Exploring'))).toBeGreaterThan(0);
    expect(ucb.bracket).toBeUndefined();
  });
});

it('marks cells as learned from others only where Q-values are shared', () => {
  const [sharing, alone] = [0, 1].map((run) => listGrids(watch('shared-q-learning', run)(50))[0]);
  expect(sharing.marks?.length).toBeGreaterThan(0);
  for (const { cell } of sharing.marks ?? []) expect(sharing.policy?.[cell]).toBeGreaterThanOrEqual(0);
  expect(alone.marks).toBeUndefined();
});

it('draws sightings only between hunters that talk, and marks captures in both groups', () => {
  const [talking, silent] = [0, 1].map((run) => {
    const read = watch('predator-prey', run);
    return Array.from({ length: 300 }, (_, step) => listGrids(read(0.1 * step))[0]);
  });
  const countWith = (grids: GridScene[], key: 'arrows' | 'marks') =>
    grids.filter((grid) => grid[key]?.length).length;
  expect(countWith(talking, 'arrows')).toBeGreaterThan(0);
  expect(countWith(silent, 'arrows')).toBe(0);
  for (const grids of [talking, silent]) expect(countWith(grids, 'marks')).toBeGreaterThan(0);
  for (const { arrows = [], places } of talking) for (const { to } of arrows) expect(places).toContain(to);
});

it('piles up the prisoners by strategy, above a match in which tit for tat is exploited once', () => {
  const [long, single] = [0, 1].map((run) => watch('prisoners-dilemma', run)(20));
  expect(total(countAgents(findPlot(long, 'Agents by strategy')))).toBe(300);
  expect(countAgents(findPlot(single, 'Agents by strategy'))).toEqual([300, 0, 0]);
  expect(findMatrix(long, 'One match').caption).toBe('tit for tat is exploited in 1 of 10 rounds');
  expect(findMatrix(single, 'One match').caption).toBe('tit for tat is exploited in 1 of 1 round');
});

it('marks the estimate that keeps independent learners from the risky game', () => {
  const { landmarks = [], points } = findPlot(watch('value-factorization', 2)(100), 'Game tree');
  expect(landmarks.flatMap(({ colour }) => colour ?? [])).toEqual(['ink', 'wrong']);
  expect(points.flatMap(({ text }) => text ?? [])).toEqual(['7', '0', '1', '8']);
});

it('shows the mean of the updates moving to the poison, and their median staying with the honest ones', () => {
  const [median, mean] = [0, 1].map((run) =>
    findPlot(watch('model-poisoning', run)(12), 'Pull of the poison'),
  );
  const readWeights = ({ points }: PlotScene, colour: string): number[] =>
    points.filter(({ style }) => style.colour === colour).map(({ at }) => at[1]);
  for (const { landmarks = [] } of [median, mean])
    expect(landmarks.map(({ text }) => text)).toEqual([
      '3 poisoned updates per round',
      '9 honest updates per round',
    ]);
  const [honest, poisoned] = [readWeights(mean, 'blue'), readWeights(mean, 'wrong')];
  expect(mean.lines[0].positions.length).toBeGreaterThan(10);
  for (const [round, weight] of mean.lines[0].positions)
    expect(weight).toBeCloseTo((9 * honest[round - 1] + 3 * poisoned[round - 1]) / 12, 10);
  expect(mean.lines[0].positions.at(-1)?.[1]).toBeGreaterThan(9);
  expect(median.lines[0].positions.at(-1)?.[1]).toBeLessThan(1);
});

it('shows a finished foraging episode, with the agents that loaded the food beside it', async () => {
  const recorder = startRecorder((await afterChoosing(stateOf(), 'environment', 'foraging')).document);
  const episodes = Array.from({ length: 20 }, (_, sample) => {
    atOnce(recorder.record(2000 + 50 * sample, DEFAULT_WORK_LIMIT));
    return listGrids(readScenes(recorder.world, 0))[1];
  });
  const cleared = episodes.filter(({ caption }) => caption?.startsWith('all food loaded'));
  expect(cleared.length).toBeGreaterThan(0);
  for (const { places, cells, cellKinds } of cleared)
    expect(Array.from(places, (cell) => cellKinds[cells[cell]])).toEqual(['within reach', 'within reach']);
});
