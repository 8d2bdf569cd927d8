import { expect, it } from 'vitest';
import { degree } from '../../../../src/engine/contract/graph.ts';
import { partsOf } from '../../../../src/engine/open.ts';
import { smallScenario } from '../../../helpers/layers.ts';

const buildGrid = (links: string) =>
  partsOf({ ...smallScenario, agents: 9, topology: { id: 'grid', links } }).graph;

it.each([
  { links: 'none', corner: 0, centre: 0 },
  { links: 'neighbours', corner: 2, centre: 4 },
  { links: 'all', corner: 8, centre: 8 },
])('a 3 × 3 grid changes its degrees and keeps its positions: %j', ({ links, ...degrees }) => {
  const graph = buildGrid(links);
  expect({ corner: degree(graph, 0), centre: degree(graph, 4) }).toEqual(degrees);
  expect(graph.positions).toEqual(buildGrid('neighbours').positions);
});
