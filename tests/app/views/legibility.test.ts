/** The smallest type, the short legend, and the cues that do not rest on colour. */
import { readFileSync } from 'node:fs';
import { hsl, rgb, sum } from 'd3';
import { describe, expect, it } from 'vitest';
import { fitLabel } from '../../../src/app/views/drawing/draw/labels.ts';
import {
  asSample,
  drawSwatch,
  type LegendItem,
  shortenLegend,
} from '../../../src/app/views/drawing/draw/legend.ts';
import { agentLook } from '../../../src/app/views/drawing/draw/palette.ts';
import { AXIS_FONT } from '../../../src/app/views/drawing/draw/surface.ts';
import { textWidth, typeSize } from '../../../src/app/views/drawing/draw/text.ts';
import { drawFittedText } from '../../../src/app/views/environment/draw/scenePainter.ts';
import { capture, palette } from './helpers.ts';

describe('type', () => {
  it('is at least 13 px, or 12 px on an axis, while a mark may be smaller', () => {
    expect(typeSize('Goal', { size: 9 })).toBe(13);
    expect(textWidth('Goal', { size: 9 })).toBe(textWidth('Goal', { size: 13 }));
    expect(typeSize('40', AXIS_FONT)).toBe(12);
    expect(typeSize('×', { size: 9 })).toBe(9);
  });

  it('is shortened or left out instead of shrunk', () => {
    const label = 'Idle: no work';
    expect(fitLabel(label, textWidth(label) - 1)).toEqual({ text: 'Idle', size: 13 });
    const write = (width: number): string[] =>
      capture((surface) => drawFittedText(surface, 'Goal', { x: 0, y: 0, width, height: 20 }, 'black')).words;
    expect([write(32), write(26)]).toEqual([['Goal'], []]);
  });
});

describe('a legend', () => {
  const entry = (label: string, mark: LegendItem['mark'] = 'box'): LegendItem => ({
    label,
    mark,
    colour: 'blue',
  });

  it('has its remarks, scales and ratios in tooltips', () => {
    const items = [
      entry('End of log (pale: uncommitted)'),
      entry('Value: −1 to 1', 'ramp'),
      asSample(entry('Message', 'comet'), 10, 'messages'),
    ];
    expect(shortenLegend(items)).toMatchObject([
      { label: 'End of log', help: 'End of log (pale: uncommitted)' },
      { label: 'Value', help: 'Value: −1 to 1' },
      { label: 'Message (a sample)', help: 'Showing 1 in 10 messages.' },
    ]);
  });

  it('keeps the words that tell entries apart, or name a measure', () => {
    const items = [entry('Report (step 1)'), entry('Report (step 2)'), entry('Area: urgency', 'sizes')];
    expect(shortenLegend(items)).toEqual(items);
  });

  it('gives a lie another shape than an honest message', () => {
    const [honest, lie] = ([undefined, 'burst'] as const).map(
      (head) =>
        capture((surface) => drawSwatch(surface, { ...entry('Message', 'comet'), head }, 0, 7)).paths[1].d,
    );
    expect(honest).toContain('A');
    expect(lie).toMatch(/^M[^A-Z]+L[^A-Z]+L[^A-Z]+Z$/);
  });
});

const styleSheets = ['common/theme.css', 'views/drawing/drawing.css']
  .map((file) => readFileSync(new URL(`../../../src/app/${file}`, import.meta.url), 'utf8'))
  .join('');

/** WCAG's relative luminance. */
function luminance(colour: string): number {
  const { r, g, b } = rgb(colour);
  const linear = [r, g, b]
    .map((value) => value / 255)
    .map((c) => (c <= 0.04045 ? c / 12.92 : ((c + 0.055) / 1.055) ** 2.4));
  return sum([0.2126, 0.7152, 0.0722], (weight, i) => weight * linear[i]);
}

function contrast(a: string, b: string): number {
  const levels = [a, b].map((colour) => luminance(colour) + 0.05);
  return Math.max(...levels) / Math.min(...levels);
}

describe.each([
  { theme: 'light', index: 0, forcedPaper: 'white' },
  { theme: 'dark', index: 1, forcedPaper: 'black' },
])('in the $theme theme', ({ index, forcedPaper }) => {
  const read = (name: string): string =>
    [...styleSheets.matchAll(new RegExp(`--${name}: (#\\w+)`, 'g'))][index][1];

  it('a grey agent’s outline has a contrast of 3:1, also on a cell and in forced colours', () => {
    const themed = { ...palette, paper: read('paper'), soft: read('soft') };
    const { stroke = themed.muted } = agentLook(themed, themed.muted);
    for (const ground of [read('paper'), read('cell'), forcedPaper])
      expect(contrast(stroke, ground)).toBeGreaterThan(3);
  });

  it('green is far from the teal of a design', () => {
    expect(hsl(read('run-0')).h - hsl(read('second')).h).toBeGreaterThan(45);
  });
});
