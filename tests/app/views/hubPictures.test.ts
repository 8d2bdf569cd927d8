import { sum } from 'd3';
import { expect, it } from 'vitest';
import { drawHubs, hubLegend } from '../../../src/app/views/network/draw/drawHubs.ts';
import { survivingGraph } from '../../../src/app/views/network/layout/survivingGraph.ts';
import { examples } from '../../../src/content/examples/index.ts';
import { openWorld } from '../../../src/engine/open.ts';
import { readScenes } from '../../../src/engine/session/scenes.ts';
import { splitComponents } from '../../../src/worker/layout/adjacency.ts';
import { capture } from './helpers.ts';
import { show } from './showNetwork.ts';

const documentOf = (id: string) => examples.filter((example) => example.id === id)[0].document;

it('rings the hubs, and names them in the legend', () => {
  const { frame, data } = show(documentOf('scale-free-gossip').scenario, 8);
  const sized = { ...frame, sizes: new Float32Array(data.n).fill(1) };
  expect(capture((surface) => drawHubs(surface, sized)).words).toEqual([]);
  expect(hubLegend(sized)).toMatchObject([{ label: 'Hub', mark: 'outline' }]);
  expect(hubLegend(frame)).toEqual([]);
  expect(hubLegend({ ...sized, alive: new Uint8Array(data.n) })).toEqual([]);
});

it.each([0, 1])('the largest island of self-healing’s run %i holds the connected survivors', (run) => {
  const document = documentOf('self-healing');
  const { data, frame } = show([document, ...document.pinned][run].scenario, 12);
  const [largest] = splitComponents(survivingGraph(data.graph, frame.alive, data.addedLinks));
  expect((100 * largest.n) / sum(frame.alive)).toBeCloseTo(data.metricAt('faults.0.connected', 12));
});

it('marks a crashed agent in the picture of who has how many links', () => {
  const world = openWorld(documentOf('scale-free-gossip').scenario);
  world.addCommand({ do: 'crash', agent: 3, time: 0 });
  world.advance(0.1);
  const points = readScenes(world, 0).flatMap((scene) =>
    scene.kind === 'plot' && scene.caption === 'one spoke per link' ? (scene.points ?? []) : [],
  );
  expect(points.filter(({ style }) => style.colour === 'wrong').map(({ agent }) => agent)).toEqual([3]);
});
