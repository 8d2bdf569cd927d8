import { expect, it } from 'vitest';
import type { PanelContext } from '../../../src/app/views/environment/draw/panel.ts';
import { plotPanel } from '../../../src/app/views/environment/draw/plot.ts';
import type { PlotScene } from '../../../src/engine/contract/scene.ts';
import { capture, palette } from './helpers.ts';

const style = { label: '', colour: 'blue' } as const;
/** Inside its margins, a unit of the plot is a pixel. */
const rect = { x: 0, y: 0, width: 224, height: 224 };

function draw(parts: Partial<PlotScene>) {
  const axis = { range: [0, 200] } as const;
  const scene: PlotScene = { kind: 'plot', label: '', x: axis, y: axis, lines: [], points: [], ...parts };
  const ticks: (readonly string[])[] = [];
  const drawn = capture((surface) =>
    plotPanel({ palette } as PanelContext, scene).draw(
      { ...surface, axis: ({ labels }) => ticks.push(labels) },
      rect,
    ),
  );
  return { ...drawn, ticks };
}

const tileAt = (y: number): PlotScene['points'] => [
  { name: 'Tile', at: [100, y], size: 'tile', room: [20, 20], style },
];
const landmarks: PlotScene['landmarks'] = [{ at: [100, 100], text: 'Heading', note: 'a note' }];

it('a landmark steps aside from a mark that it would touch', () => {
  const [alone, beside] = [[], tileAt(115)].map((points) => draw({ landmarks, points }));
  expect(beside.words).toEqual(['Heading', 'a note']);
  expect(beside.texts[0].y).toBeGreaterThan(alone.texts[0].y);
});

it('a landmark’s note is left out where it would lie on a mark', () => {
  expect(draw({ landmarks, points: tileAt(75) }).words).toEqual(['Heading']);
});

it('a tick under a mark has no label', () => {
  const axis = { label: 'Share', range: [0, 200] } as const;
  const listFirstTicks = (points: PlotScene['points']) =>
    draw({ x: axis, y: axis, points }).ticks.map(([first]) => first);
  expect(listFirstTicks([])).toEqual(['0', '0']);
  expect(listFirstTicks([{ name: 'Origin', at: [0, 0], size: 'node', style }])).toEqual(['', '']);
});
