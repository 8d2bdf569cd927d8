import { expect, it } from 'vitest';
import type { BarsScene, MatrixScene, PlotScene } from '../../../src/engine/contract/scene.ts';
import { Recorder } from '../../../src/engine/kernel/recording/recorder.ts';
import { partsOf } from '../../../src/engine/open.ts';
import { readGlyphs } from '../../../src/engine/session/glyphs.ts';
import { readScenes } from '../../../src/engine/session/scenes.ts';
import { examples } from '../../../src/content/examples/index.ts';
import { listPairs } from '../../../src/app/views/network/draw/traffic.ts';

/** The scene and glyphs of an example's main run (0) or of a pinned one (1, …) at a time. */
function look(id: string, time: number, run = 0) {
  const [{ document }] = examples.filter((example) => example.id === id);
  const { scenario, commands } = [document, ...document.pinned][run];
  const { world } = new Recorder(partsOf(scenario), commands);
  world.advance(time);
  const glyphs = readGlyphs(world);
  const scenes = readScenes(world, 0);
  return {
    scenes,
    scene: scenes[0],
    glyph: (kind: string) => glyphs.filter((glyph) => glyph.kind === kind)[0],
  };
}

const readTexts = ({ rows }: MatrixScene): string[] =>
  rows.map(({ cells }) => cells.flatMap((cell) => cell?.text?.replace('term ', '') ?? []).join(' '));

it.each([
  ['(a)', 0.36, 0, ['1 2', '1 2', '1', '1', '1']],
  ['(b)', 0.52, 0, ['1 2', '1 2', '1', '1', '1 3']],
  ['(c)', 1, 0, ['1 2 4', '1 2', '1 2', '1', '1 3']],
  ['(d)', 1.7, 0, ['1 2→3', '1 2→3', '1 2→3', '1 3', '1 3']],
  ['(e)', 1.7, 1, ['1 2 4', '1 2 4', '1 2 4', '1', '1 3']],
])('the Raft logs are those of Figure 8 %s', (_stage, time, run, logs) => {
  expect(readTexts(look('raft-figure-8', time, run).scene as MatrixScene)).toEqual(logs);
});

it('Plumtree’s thick links shrink from the whole graph to a spanning tree', () => {
  const linksAt = (time: number) =>
    listPairs(look('plumtree', time).glyph('links').pairs ?? new Int32Array());
  expect(linksAt(0)).toHaveLength(81);
  expect(linksAt(3)).toHaveLength(27);
  expect(new Set(linksAt(3).flat()).size).toBe(28);
});

it('once the tree is pruned, no agent gets a duplicate of an update, where flooding brings several', () => {
  const [pruned, flooded] = [0, 1].map((run) => [...look('plumtree', 2.69, run).glyph('number').values]);
  expect(Math.max(...pruned)).toBe(0);
  // Each of the 81 links carries two copies, except the 27 that bring an agent its first, which is no duplicate.
  expect(flooded.reduce((sum, copies) => sum + copies, 0)).toBe(2 * (81 - 27));
});

it('the Raft caption says whether the server with the conflicting entry can win', () => {
  expect(look('raft-figure-8', 1).scene.caption).toMatch(/^Agent 4 can win .* term 3 beats term 2$/);
  expect(look('raft-figure-8', 1, 1).scene.caption).toMatch(/^Agent 4 cannot win.* term 3 loses to term 4$/);
});

it('Figure 8 has a caption before the majority, and rings the entry that is then overwritten', () => {
  const logsAt = (time: number) => look('raft-figure-8', time).scene as MatrixScene;
  const listServers = (time: number, label: string): number[] =>
    logsAt(time).rows.flatMap(({ cells }, agent) =>
      cells.some((cell) => cell?.mark === label || cell?.style?.label === label) ? agent : [],
    );
  expect(logsAt(0.36).caption).toBe('Entry 2 is on only 2 of 5');
  expect(logsAt(0.52).caption).toBe('The leaders of terms 2 and 3 each wrote an entry 2');
  expect(listServers(0.52, 'On a majority')).toEqual([]);
  expect(listServers(1, 'On a majority')).toEqual([0, 1, 2]);
  expect(listServers(1.5, 'Overwritten')).toEqual([0, 1, 2]);
});

it('each side has a tile for each of its updates, and the single total loses all of one side’s', () => {
  const updatesAt = (time: number, run: number) => look('crdts', time, run).scenes.at(-1) as PlotScene;
  const listSides = (run: number, label: string): number[] =>
    updatesAt(12, run).points.flatMap(({ at, style }) =>
      style.label === label ? Math.abs(Math.round(at[0])) : [],
    );
  const [total] = look('crdts', 12, 1).glyph('number').values;
  expect(total).toBeLessThan(20);
  expect([0, 1].map((run) => listSides(run, 'Update kept').length)).toEqual([20, total]);
  expect([0, 1].map((run) => listSides(run, 'Lost in a merge').length)).toEqual([0, 20 - total]);
  expect([0, 1].map((run) => new Set(listSides(run, 'Update kept')).size)).toEqual([2, 1]);
  expect([4, 12].map((time) => updatesAt(time, 0).landmarks?.map(({ text }) => text))).toEqual([
    ['Side 1', 'Side 2'],
    ['Side 1', 'Side 2'],
  ]);
  const listValues = (time: number, run: number) =>
    updatesAt(time, run).points.flatMap(({ text }) => text ?? []);
  expect(listValues(4, 0)).toEqual([
    expect.stringMatching(/^Value: \d+$/),
    expect.stringMatching(/^Value: \d+$/),
  ]);
  expect([0, 1].flatMap((run) => listValues(12, run))).toEqual([
    'Merged value: 20',
    `Merged value: ${total}`,
  ]);
});

it('a case’s contacts infect in proportion to the susceptible share of the population', () => {
  const [oneCase, population, contacts] = look('sir-epidemic', 12).scenes;
  expect(oneCase.kind === 'plot' && oneCase.lines).toHaveLength(3);
  const cells = (population as MatrixScene).rows.flatMap((row) => row.cells);
  const susceptible = cells.filter((cell) => cell?.style?.label === 'Susceptible').length;
  const [all, wasted, infecting] = (contacts as BarsScene).bars.map(({ value }) => value);
  expect([cells.length, all]).toEqual([400, 3]);
  expect(infecting).toBeCloseTo((3 * susceptible) / 399, 1);
  expect(wasted + infecting).toBeCloseTo(all);
});

it('a counter’s value and its overwritten increments account for every increment', () => {
  const [grown, overwritten] = [0, 1].map((run) => look('crdts', 24, run));
  const terms = grown.glyph('caption').texts?.[0].split('+') ?? [];
  expect(terms.reduce((sum, term) => sum + Number(term), 0)).toBe(20);
  expect([...grown.glyph('number').values]).toEqual([20, 20, 20, 20]);
  expect(overwritten.glyph('caption').texts?.[0]).toBe(
    `${20 - overwritten.glyph('number').values[0]} overwritten`,
  );
});

it('hubs are informed ahead of the others, and a graph without hubs has no such bars', () => {
  const { scene } = look('scale-free-gossip', 15);
  const [hubs, others] = scene.kind === 'bars' ? scene.bars : [];
  expect(hubs.value).toBeGreaterThan(others.value + 10);
  expect(look('small-world-gossip', 5).scenes.map(({ label }) => label)).toEqual(['Who knows']);
});
