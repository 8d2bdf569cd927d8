/** The layouts of graph scenes, and the data that diagrams export. */
import { range } from 'd3';
import { expect, it } from 'vitest';
import { layOutGraph } from '../../../src/app/views/environment/draw/graph/panel.ts';
import { environmentPanels } from '../../../src/app/views/environment/draw/panels.ts';
import { examples } from '../../../src/content/examples/index.ts';
import type { GraphScene } from '../../../src/engine/contract/scene.ts';
import { drive } from '../session/helpers.ts';
import { palette, size } from './helpers.ts';

const style = { label: '', colour: 'blue' } as const;

const createStar = (layout: GraphScene['layout'], count: number): GraphScene => ({
  kind: 'graph',
  label: 'Star',
  layout,
  groups: [{ name: 'Hubs' }, { name: 'Leaves' }],
  nodes: range(count).map((id) => ({ id, group: id < 3 ? 0 : 1, name: `${id}`, state: 'idle', style })),
  links: range(1, count).map((to) => ({ from: 0, to, style, isArrow: true })),
});

it.each(['columns', 'ring', 'tree'] as const)('the %s layout keeps nodes apart and in the pane', (layout) => {
  for (const count of [0, 1, 4, 25]) {
    const { points } = layOutGraph(createStar(layout, count), size);
    expect(points).toHaveLength(count);
    for (const [
      index,
      {
        at: [x, y],
        room = [NaN],
      },
    ] of points.entries()) {
      expect(Math.min(x, y, size.width - x, size.height - y)).toBeGreaterThan(0);
      const distances = points.slice(0, index).map(({ at }) => Math.hypot(at[0] - x, at[1] - y));
      expect(Math.min(...distances)).toBeGreaterThan(room[0]);
    }
  }
});

it('a node without a style keeps its links, and a missing one does not', () => {
  const star = createStar('tree', 3);
  const { points, lines } = layOutGraph(
    { ...star, nodes: [{ ...star.nodes[0], style: undefined }, star.nodes[1]] },
    size,
  );
  expect({ points: points.length, lines: lines.length }).toEqual({ points: 1, lines: 1 });
});

function exportTable(id: string, time: number, title: string) {
  const [{ document }] = examples.filter((example) => example.id === id);
  const { data, seek } = drive(document.scenario, document.commands);
  seek(time);
  const panels = environmentPanels({
    data,
    palette,
    time,
    until: time,
    range: { from: 0, to: time },
    agent: -1,
  });
  return panels.find((panel) => panel.title === title)?.table() ?? expect.unreachable(title);
}

it('a graph exports its nodes’ states and links', () => {
  const { rows } = exportTable('two-phase-commit', 4.5, 'Votes and decision');
  expect(rows.filter(([, name]) => name === 'Participant 1')).toEqual([
    ['Votes', 'Participant 1', 'voted yes', 'Coordinator'],
    ['Outcomes', 'Participant 1', 'blocked', ''],
  ]);
});

it('a balance exports what it weighs', () => {
  const { headers, rows } = exportTable('value-factorization', 5, 'Choice of game');
  expect(headers).toEqual(['Game', 'Best payoff', 'Expected payoff', 'Pairs']);
  expect(rows.map(([, best]) => best)).toEqual([7, 8]);
});
