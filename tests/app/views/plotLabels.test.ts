import { expect, it } from 'vitest';
import { drawMessages } from '../../../src/app/views/environment/draw/live/traffic.ts';
import type { PanelContext } from '../../../src/app/views/environment/draw/panel.ts';
import { plotPanel } from '../../../src/app/views/environment/draw/plot.ts';
import { roundIfTight } from '../../../src/app/views/environment/draw/scenePainter.ts';
import { NetworkRunState } from '../../../src/app/views/network/draw/runState.ts';
import type { PlotScene } from '../../../src/engine/contract/scene.ts';
import { drive, gossip } from '../session/helpers.ts';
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

it('a number of ten or more loses its decimals in a small disc', () => {
  const texts = ['55.1', '−47.8', '0.75', 'v10.2'];
  const fit = (side: number) => texts.map((text) => roundIfTight(text, { width: side, height: side }));
  expect(fit(20)).toEqual(['55', '−48', '0.75', 'v10.2']);
  expect(fit(60)).toEqual(texts);
});

it('messages pass behind a landmark', () => {
  const { data, seek } = drive(gossip);
  const time = 5.1;
  seek(time);
  const playback = { rate: 1, isPlaying: true, isExact: false, sampler: new NetworkRunState(data) };
  const context = { data, palette, time, until: time, range: { from: 0, to: time }, agent: -1, playback };
  const { texts, result } = draw({ landmarks });
  const [{ x, y }] = texts;
  const seats = new Map(
    Array.from({ length: data.n }, (_, i) => [i, { x: x - 20 + i, y: y + (i % 3), radius: 0.1 }]),
  );
  const [bare, labelled] = [[], result.labels].map(
    (labels) => capture((surface) => drawMessages(surface, rect, context, seats, false, labels)).paths,
  );
  expect(bare).not.toEqual([]);
  expect(labelled).toEqual([]);
});
