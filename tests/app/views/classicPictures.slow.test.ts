import { mean, range } from 'd3';
import { expect, it } from 'vitest';
import type {
  BarsScene,
  GraphScene,
  MatrixScene,
  PlotScene,
  ScheduleScene,
  WorkflowScene,
} from '../../../src/engine/contract/scene.ts';
import { Recorder } from '../../../src/engine/kernel/recording/recorder.ts';
import type { WorkflowState } from '../../../src/engine/modules/environments/workloads/workflow/state.ts';
import { partsOf } from '../../../src/engine/open.ts';
import { readGlyphs } from '../../../src/engine/session/glyphs.ts';
import { readScenes } from '../../../src/engine/session/scenes.ts';
import { layOutGraph } from '../../../src/app/views/environment/draw/graph/panel.ts';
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
    world,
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
  expect(look('raft-figure-8', 1).scene.caption).toMatch(/^Agent 4 can win.* term 3 beats term 2$/);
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
  expect(listServers(0.52, 'Reached a majority')).toEqual([]);
  expect(listServers(1, 'Reached a majority')).toEqual([0, 1, 2]);
  expect(['Old', 'Rival', 'Newer'].map((part) => listServers(1, `${part} entry`))).toEqual([
    [0, 1, 2],
    [4],
    [0],
  ]);
  expect(listServers(1.35, 'Newer entry')).toEqual([0]);
  expect(listServers(1.5, 'Overwritten')).toEqual([0, 1, 2]);
  expect(listServers(1.5, 'Reached a majority')).toEqual([0, 1, 2]);
});

it('Figure 8 rings the newer entry only where it has reached a majority', () => {
  const listMarks = (run: number) =>
    (look('raft-figure-8', 1.12, run).scene as MatrixScene).rows.flatMap(({ cells }) =>
      cells.filter((cell) => cell?.style?.label === 'Newer entry').map((cell) => cell?.mark),
    );
  expect(listMarks(0)).toEqual([undefined]);
  expect(listMarks(1)).toEqual(Array(3).fill('Reached a majority'));
});

it('a workflow’s Gantt chart marks the wrong results that its graph shows', () => {
  const counts = range(10, 200, 10).map((time) => {
    const [{ nodes }, { schedules }] = look('strong-model', time).scenes as [WorkflowScene, ScheduleScene];
    const results = nodes.flatMap(({ copies }) =>
      copies.flatMap(({ result, redone = [] }) => [result, ...redone]),
    );
    return {
      inGraph: results.filter((result) => result === 'wrong' || result === 'caught').length,
      inChart: schedules[0].bars.filter(({ style }) => style.label === 'Wrong').length,
    };
  });
  expect(counts.some(({ inGraph }) => inGraph > 0)).toBe(true);
  expect(counts.filter(({ inGraph, inChart }) => inGraph !== inChart)).toEqual([]);
});

it('no message crosses the balance of the selfish workers', () => {
  expect(look('incentives', 30).scenes.find(({ label }) => label === 'Each worker’s effort')).toSatisfy(
    (scene) => scene.kind === 'plot' && !scene.showsMessages,
  );
});

it.each([
  ['raft-figure-8', /^A term is /],
  ['cheap-or-strong', /^A cascade asks /],
])('%s explains the word that its picture relies on', (id, explanation) => {
  expect(examples.find((example) => example.id === id)?.description).toMatch(explanation);
});

it('the merged stack has a tile for each update, and the single total loses one side’s partitioned ones', () => {
  const updatesAt = (time: number, run: number) => look('crdts', time, run).scenes.at(-1) as PlotScene;
  const merged = [0, 1].map((run) => updatesAt(12, run));
  const countTiles = (name: RegExp): number[] =>
    merged.map(({ points }) => points.filter((point) => name.test(point.name)).length);
  const [total] = look('crdts', 12, 1).glyph('number').values;
  expect(total).toBeLessThan(25);
  expect(countTiles(/Update kept/)).toEqual([25, total]);
  expect(countTiles(/Lost in a merge/)).toEqual([0, 25 - total]);
  const leftKept = /Agent [01]: Update kept/;
  const beforePartition = updatesAt(1.99, 1).points.filter(({ name }) => leftKept.test(name)).length;
  expect(countTiles(leftKept)).toEqual([countTiles(/Agent [01]:/)[0], beforePartition]);
  expect(merged[1].points.flatMap(({ text }) => text ?? [])).toEqual(
    [0, 1, 2, 3].map((agent) => `+${countTiles(new RegExp(`Agent ${agent}:`))[1]}`),
  );
  expect(merged.map(({ lines }) => lines.some(({ style }) => style.colour === 'wrong'))).toEqual([
    false,
    true,
  ]);
  const listValues = ({ landmarks = [] }: PlotScene) => landmarks.map(({ text }) => text);
  expect(listValues(updatesAt(4, 0)).join()).toMatch(/^Value: \d+,Value: \d+$/);
  expect(merged.flatMap(listValues)).toEqual(['Merged value: 25', `Merged value: ${total}`]);
});

it('a case’s contacts infect in proportion to the susceptible share of the population', () => {
  const [population, contacts] = look('sir-epidemic', 12).scenes;
  const { nodes } = population as GraphScene;
  const susceptible = nodes.filter(({ state }) => state === 'susceptible').length;
  const [all, wasted, infecting] = (contacts as BarsScene).bars.map(({ value }) => value);
  expect([nodes.length, all]).toEqual([400, 3]);
  expect(infecting).toBeCloseTo((3 * susceptible) / 399, 1);
  expect(wasted + infecting).toBeCloseTo(all);
});

it('every later case of an epidemic is linked to one nearer the centre', () => {
  const [first, later] = [0.05, 12].map((time) =>
    layOutGraph(look('sir-epidemic', time).scene as GraphScene, { width: 2, height: 2 }),
  );
  const listCases = ({ points }: PlotScene) => points.filter(({ style }) => style.label !== 'Susceptible');
  const cases = listCases(later);
  expect(later.lines.length).toBeGreaterThan(100);
  expect(later.lines).toHaveLength(cases.length - listCases(first).length);
  for (const { positions } of later.lines) {
    const ends = [positions[0], positions[positions.length - 1]];
    const [inner, outer] = ends.map(([x, y]) => Math.hypot(x - 1, y - 1));
    expect(inner).toBeLessThan(outer);
    for (const [x, y] of ends)
      expect(cases.some(({ at }) => Math.hypot(at[0] - x, at[1] - y) < 1e-9)).toBe(true);
  }
});

it('a counter’s value and its overwritten increments account for every increment', () => {
  const [grown, overwritten] = [0, 1].map((run) => look('crdts', 24, run));
  const terms = grown.glyph('caption').texts?.[0].split('+') ?? [];
  expect(terms.reduce((sum, term) => sum + Number(term), 0)).toBe(25);
  expect([...grown.glyph('number').values]).toEqual([25, 25, 25, 25]);
  expect(overwritten.glyph('caption').texts?.[0]).toBe(
    `${25 - overwritten.glyph('number').values[0]} overwritten`,
  );
});

it('draws a spoke for each end of a link, and the hubs’ share of the headline', () => {
  const { scenes, world } = look('scale-free-gossip', 8);
  const [{ bars }, { points, lines, landmarks }] = scenes as [BarsScene, PlotScene];
  const spokeEnds = lines.filter((line) => line.look === 'thin').flatMap(({ positions }) => positions);
  expect(new Set(points.map(({ agent }) => agent)).size).toBe(200);
  expect(spokeEnds).toHaveLength(2 * world.graph.targets.length);
  expect(landmarks?.[0].text).toBe(`Hubs: ${bars[0].value}% told`);
  expect(lines.filter(({ isArrow }) => isArrow)).toHaveLength(3);
});

it.each([400, 402, 404, 406])('the workers’ mean waits are those of the headline at %i s', (time) => {
  const { scene, world } = look('workflow-patterns', time);
  const means = (scene as WorkflowScene).nodes[1].meanSeconds ?? [];
  const state = world.layer('environment')?.state as WorkflowState;
  expect(means).toEqual(means.toSorted((a, b) => a - b));
  expect(mean(means, (seconds) => means[5] - seconds)).toBeCloseTo(state.parts.slowest / state.runs, 6);
});

it('brackets the calls that fill a limit, behind which no copy is called slow', () => {
  const runs = [0, 1, 2].map((run) => look('rate-limit', 110, run).scenes as [WorkflowScene, ScheduleScene]);
  const bracket = { lane: 1, count: 4, at: 3, text: 'Limit: 4 at a time' };
  expect(runs.map(([, { schedules }]) => schedules[0].bracket)).toEqual([bracket, bracket, undefined]);
  expect(runs[0][0].nodes[1].meanSeconds).toBeUndefined();
});

it.each([101, 107, 119])('charts a whole run behind a limit at %i s', (time) => {
  const [queue, reject] = [0, 1].map((run) => {
    const [, { schedules }] = look('rate-limit', time, run).scenes as [WorkflowScene, ScheduleScene];
    return Math.max(...schedules[0].bars.map(({ to }) => to));
  });
  expect(queue).toBe(8.5);
  expect(reject).toBeGreaterThan(1.5 * queue);
});

it('hubs are informed ahead of the others, and a graph without hubs has no such bars', () => {
  const { scene } = look('scale-free-gossip', 15);
  const [hubs, others] = scene.kind === 'bars' ? scene.bars : [];
  expect(hubs.value).toBeGreaterThan(others.value + 10);
  expect(look('small-world-gossip', 5).scenes.map(({ label }) => label)).toEqual(['Who knows']);
});
