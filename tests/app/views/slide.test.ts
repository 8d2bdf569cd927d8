import { pairs, range } from 'd3';
import { describe, expect, it } from 'vitest';
import {
  blankSurface,
  FONT_SIZE,
  overlaps,
  padRect,
  type Rect,
  type Surface,
} from '../../../src/app/views/drawing/draw/surface.ts';
import { textWidth } from '../../../src/app/views/drawing/draw/text.ts';
import { type Composition, composeFigure, composeSlide } from '../../../src/app/views/export/draw/compose.ts';
import type { GetFigure } from '../../../src/app/views/export/draw/figure.ts';
import type { RunHeader } from '../../../src/app/views/export/draw/header.ts';
import { joinFigures } from '../../../src/app/views/export/draw/sideBySide.ts';
import type { Slide } from '../../../src/app/views/export/draw/slide/slide.ts';
import { palette, size as usualSize } from './helpers.ts';

const PICTURE = 'picture';

/** The boxes of a page's texts, and of its pictures. */
function listBoxes({ draw }: Composition): (Rect & { text: string; fill?: string })[] {
  const boxes: ReturnType<typeof listBoxes> = [];
  let clipped: Rect | undefined;
  const surface: Surface = {
    ...blankSurface,
    text(text, x, y, style) {
      const [width, height] = [textWidth(text, style), style.size ?? FONT_SIZE];
      const box = { x: style.anchor === 'end' ? x - width : x, y: y - height / 2, width, height };
      boxes.push({ ...(clipped ?? box), text, fill: style.fill });
    },
    clip(rect, drawInside) {
      clipped = rect;
      drawInside();
      clipped = undefined;
    },
  };
  draw(surface);
  return boxes;
}

const readText = (page: Composition): string =>
  listBoxes(page)
    .map(({ text }) => text)
    .join(' ');

const makeFigure =
  (entries: readonly string[]): GetFigure =>
  (size = usualSize) => ({
    title: 'Time until all know',
    caption: '',
    palette,
    legend: entries.map((label) => ({ label, mark: 'box', colour: 'blue' })),
    size,
    draw: (surface) => surface.text(PICTURE, 0, 0, { fill: 'black' }),
    tables: {},
  });

const makeHeader = (run: number): RunHeader => ({
  run,
  runName: `Design ${run}`,
  header: {
    value: `${25 + run} s`,
    measure: 'until all know, on average',
    mark: run === 0 ? 'Better' : undefined,
    beside: [{ label: 'Failed', value: '32%' }],
  },
  cause: { text: 'Shortcuts let it jump across', isBad: run > 0 },
});

const CARD = 'a.org/#playground?example=gossip';

const makeSlide = (runs: number, columns: number): Slide => ({
  palette,
  question: 'Do shortcuts help?',
  headline: {
    wording: [{ text: 'A ' }, { text: 'plain ring', colourIndex: 1 }, { text: ', alas, is slow.' }],
  },
  pictures: range(runs).map(() => makeFigure(['Informed'])),
  headers: range(runs).map(makeHeader),
  arrange: () => ({ columns }),
  curve: makeFigure([]),
  method: 'Simulated. Agents: 100.',
  link: { address: CARD, fallback: CARD },
});

const manyCauses = {
  title: 'What made the difference?',
  rows: range(30).map((i) => ({ label: `Change ${i}`, value: `${i}%`, bar: [0, i / 30] as const })),
};

const wordy: Slide = {
  ...makeSlide(2, 2),
  question: 'Why? '.repeat(200),
  headline: { wording: [{ text: 'x'.repeat(2000) }], remark: '(had you not acted)' },
  pictures: range(2).map(() => makeFigure(range(14).map((i) => `A state called ${i}`))),
  headers: range(2).map((run) => ({ ...makeHeader(run), runName: 'A long name '.repeat(30) })),
  causes: manyCauses,
  method: 'Agents: 100; '.repeat(100),
};

describe('a slide', () => {
  it.each([
    { name: 'one run', slide: makeSlide(1, 1) },
    { name: 'two columns', slide: makeSlide(2, 2) },
    { name: 'three rows', slide: makeSlide(3, 1) },
    { name: 'three columns', slide: makeSlide(3, 3) },
    { name: 'four runs', slide: makeSlide(4, 2) },
    { name: 'no answer', slide: { ...makeSlide(2, 2), headline: undefined, curve: undefined } },
    { name: 'far too many words', slide: wordy },
  ])('with $name has every picture, and nothing outside it or on top of anything else', ({ slide }) => {
    const page = composeSlide(slide);
    expect(page.size).toEqual({ width: 1200, height: 675 });
    const boxes = listBoxes(page);
    const pictures = boxes.filter(({ text }) => text === PICTURE);
    expect(pictures).toHaveLength(slide.pictures.length + Number(Boolean(slide.curve)));
    expect(Math.min(...pictures.map(({ height }) => height))).toBeGreaterThan(80);
    const isOutside = ({ x, y, width, height }: Rect): boolean =>
      x < 0 || y < 0 || x + width > 1200 || y + height > 675;
    expect(boxes.filter(isOutside)).toEqual([]);
    const collisions = boxes.flatMap((a, i) =>
      boxes.slice(i + 1).flatMap((b) => (overlaps(padRect(a, -0.5), b) ? `${a.text} on ${b.text}` : [])),
    );
    expect(collisions).toEqual([]);
  });

  it('gives the panes the left 62%, at one height', () => {
    const [first, second, curve] = listBoxes(composeSlide(makeSlide(2, 2))).filter(
      ({ text }) => text === PICTURE,
    );
    const share = (second.x + second.width - first.x) / (curve.x + curve.width - first.x);
    expect(share).toBeCloseTo(0.62, 2);
    expect(second.y).toBe(first.y);
  });

  it('names a design in its colour, and keeps the comma beside it', () => {
    const [, , name, rest] = listBoxes(composeSlide(makeSlide(2, 2)));
    expect(name).toMatchObject({ text: 'plain ring', fill: palette.runs[1] });
    expect(rest.x).toBeCloseTo(name.x + name.width);
  });

  it('keeps a user’s text as it was typed', () => {
    const typed = '<b>R&D</b> **x** ${y} =1+1';
    const slide = { ...makeSlide(1, 1), question: typed, headers: [{ run: 0, runName: typed }] };
    expect(listBoxes(composeSlide(slide)).filter(({ text }) => text === typed)).toHaveLength(2);
  });

  it.each([
    { address: CARD, shown: CARD },
    { address: 'a.org/#leader?n=5', shown: 'a.org/#leader?n=5' },
    { address: `a.org/#playground?s=${'z'.repeat(300)}`, shown: `${CARD} (settings changed)` },
    { address: undefined, shown: `${CARD} (settings changed)` },
  ])('ends with the link $shown', ({ address, shown }) => {
    const boxes = listBoxes(composeSlide({ ...makeSlide(1, 1), link: { address, fallback: CARD } }));
    expect(boxes.at(-1)?.text).toBe(shown);
  });

  it('has the line that names the cause, and a column for each design', () => {
    const cellOf = (value: string, isWinner = false) => ({ value, isWinner, isFigure: true });
    const table = {
      columns: ['Hub', 'Ring'].map((label, colourIndex) => ({ label, colourIndex })),
      rows: [{ label: 'Together', cells: [cellOf('12%'), cellOf('34%', true)] }],
    };
    const slide = { ...makeSlide(1, 1), cause: [{ text: 'Biggest effect: Liars' }] };
    const page = composeSlide({ ...slide, causes: { title: 'Why?', rows: [], table } });
    const leftOf = (start: string) => listBoxes(page).find(({ text }) => text.startsWith(start))!.x;
    expect(readText(page)).toContain('Biggest effect: Liars');
    expect([leftOf('12%'), leftOf('34% wins')]).toEqual([leftOf('Hub'), leftOf('Ring')]);
  });

  it('keeps the row of a run on screen, however low it ranks', () => {
    const rows = manyCauses.rows.map((row, index) => ({ ...row, isShown: index === 27 }));
    const page = composeSlide({ ...makeSlide(1, 1), causes: { ...manyCauses, rows } });
    expect(readText(page)).toMatch(/Change 27 \d+% \d+ more rows/);
    expect(readText(page)).not.toContain('Change 26');
  });

  it('counts the last causes, if they have no room', () => {
    const page = composeSlide({ ...makeSlide(1, 1), causes: manyCauses });
    const [, before, hidden] = /Change (\d+) \d+% (\d+) more rows/.exec(readText(page)) ?? [];
    expect(Number(before) + 1 + Number(hidden)).toBe(30);
    const rows = listBoxes(page).filter(({ text }) => text.startsWith('Change'));
    expect(pairs(rows).every(([a, b]) => a.y < b.y)).toBe(true);
  });
});

it.each([
  { name: 'a slide', page: composeSlide(makeSlide(2, 2)) },
  { name: 'one picture', page: composeFigure({ ...makeFigure([])(), runHeader: makeHeader(0) }) },
  {
    name: 'a comparison',
    page: composeFigure(
      joinFigures(
        range(2).map((run) => ({ ...makeHeader(run), getFigure: makeFigure([]) })),
        '',
      ),
    ),
  },
])('$name has the result in the design’s colour, one mark and the small figures', ({ page }) => {
  const boxes = listBoxes(page);
  expect(boxes.find(({ text }) => text === '25 s')?.fill).toBe(palette.runs[0]);
  expect(boxes.filter(({ text }) => text === 'Better')).toHaveLength(1);
  expect(readText(page)).toContain('Failed 32%');
});
