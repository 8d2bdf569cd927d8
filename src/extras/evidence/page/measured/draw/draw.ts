import { groups, sum } from 'd3';
import { countGains, gainOf, selectMeans, taskKinds } from '../../../../../content/measuredTeams/studies.ts';
import type { LegendItem } from '../../../../../app/views/drawing/draw/legend.ts';
import type { Palette } from '../../../../../app/views/drawing/draw/palette.ts';
import { circle, roundedRect, segment, symbol } from '../../../../../app/views/drawing/draw/shapes.ts';
import { clamp, type Point, type Surface } from '../../../../../app/views/drawing/draw/surface.ts';
import { textWidth } from '../../../../../app/views/drawing/draw/text.ts';
import { formatGain, judgeKind, labelRealTeam, OWN_DESIGN } from './describe.ts';
import type { GainMark, GainsLayout } from './layout.ts';

/** Its multiples spread evenly between 0 and 1. */
const GOLDEN_RATIO = 0.618034;
const TEXT = { size: 13 };
/** Between a row's edge and its texts. */
const INSET = 4;

/** The winner's colour, as on the cards: the team is the first run, and one agent the second. */
function colourOf({ runs, soft }: Palette, gain: number): string {
  if (gain === 0) return soft;
  return runs[gain > 0 ? 0 : 1];
}

function drawRows(
  surface: Surface,
  palette: Palette,
  { rows, size: { width }, hasCounts }: GainsLayout,
): void {
  for (const [row, { id, label, hint }] of taskKinds.entries()) {
    const { top, height, nameY, verdictY, diamond } = rows[row];
    if (diamond)
      surface.path({ fill: palette.grid, opacity: 0.7 }, (path) =>
        roundedRect(path, { x: 0, y: top, width, height }, 6),
      );
    else
      surface.path({ stroke: palette.grid }, (path) => segment(path, 0, top + height, width, top + height));
    surface.text(label, INSET, nameY, { fill: palette.ink, size: 14, bold: true });
    const { text, sign } = hasCounts ? { text: hint, sign: 0 } : judgeKind(id);
    surface.text(text, INSET, verdictY, { ...TEXT, fill: colourOf(palette, sign), bold: sign !== 0 });
  }
}

function drawAxis(surface: Surface, palette: Palette, { plot, rows, x, hasCounts }: GainsLayout): void {
  const bottom = plot.y + plot.height;
  const values = hasCounts ? x.ticks(7) : [-40, 0, 40];
  // The lines leave out the texts under the dots.
  for (const tick of hasCounts ? values : [0])
    surface.path({ stroke: tick === 0 ? palette.soft : palette.grid }, (path) => {
      for (const { top, dotsBottom } of rows) segment(path, x(tick), top, x(tick), dotsBottom);
    });
  const labels = values.map((tick) => formatGain(tick, 0));
  surface.axis({ side: 'bottom', scale: x, values, labels, position: bottom, colour: palette.soft });
  surface.text('Gain, in points', INSET, bottom + 12, { fill: palette.soft });
  const [y, side] = [plot.y - 10, { ...TEXT, bold: true }];
  surface.text('← One agent better', x(0) - 6, y, { ...side, fill: colourOf(palette, -1), anchor: 'end' });
  surface.text('Team better →', x(0) + 6, y, { ...side, fill: colourOf(palette, 1) });
}

/** The chosen task: a diamond with its interval, and the longest of its labels that fits. */
function drawRealTeam(surface: Surface, palette: Palette, { real, rows, x, size }: GainsLayout): void {
  const diamond = rows.find((row) => row.diamond)?.diamond;
  if (!real || !diamond) return;
  const { y, labelY } = diamond;
  const [low, middle, high] = [-real.margin, 0, real.margin].map((offset) => x(gainOf(real) + offset));
  surface.path({ stroke: palette.ink, width: 1.5 }, (path) => {
    segment(path, low, y, high, y);
    for (const end of [low, high]) segment(path, end, y - 4, end, y + 4);
  });
  surface.path({ fill: palette.ink }, (path) => symbol(path, 'diamond', middle, y, 5));
  const labels = labelRealTeam(real);
  const room = size.width - 2 * INSET;
  const label = labels.find((text) => textWidth(text, TEXT) <= room) ?? labels[labels.length - 1];
  const width = textWidth(label, TEXT);
  const left = clamp(middle - width / 2, INSET, INSET + room - width);
  surface.text(label, left, labelY, { ...TEXT, fill: palette.ink });
}

function drawDot(
  surface: Surface,
  palette: Palette,
  dot: Point & { radius: number; colour: string; isOwn: boolean },
): void {
  const { x, y, radius, colour, isOwn } = dot;
  const width = radius > 4 ? 2 : 1.3;
  surface.path({ fill: isOwn ? palette.paper : colour, stroke: colour, width }, (path) =>
    circle(path, x, y, radius + 0.3 - width / 2),
  );
}

/** Two columns at the right: the studies in which the team won, with other designs and with the authors' own. */
function drawCounts(surface: Surface, palette: Palette, { plot, size, rows }: GainsLayout): void {
  const left = plot.x + plot.width;
  const width = size.width - left;
  const heading = { fill: palette.soft, anchor: 'middle' } as const;
  surface.text('Studies with a gain', left + width / 2, 9, { ...heading, bold: true });
  for (const isOwn of [false, true]) {
    const x = left + width * (isOwn ? 0.77 : 0.28);
    surface.text(isOwn ? 'Authors’ own' : 'Others', x, plot.y - 10, heading);
    for (const [row, { id }] of taskKinds.entries()) {
      const { gained, of } = countGains(selectMeans(isOwn, id));
      surface.text(of > 0 ? `${gained} of ${of}` : '–', x, rows[row].top + rows[row].height / 2, {
        fill: palette.ink,
        size: 14,
        anchor: 'middle',
      });
    }
  }
}

function drawPairs(surface: Surface, palette: Palette, layout: GainsLayout): void {
  const { pairs = [], rows, x, hasCounts } = layout;
  const points = rows.flatMap(({ top, dotsBottom }, row) =>
    pairs
      .flatMap((group) => (group.kind === taskKinds[row].id ? group.pairs : []))
      .map(([single, team], i) => ({
        gain: team - single,
        y: top + (dotsBottom - top) * (0.1 + 0.8 * ((i * GOLDEN_RATIO) % 1)),
      })),
  );
  for (const [fill, alike] of groups(points, ({ gain }) => colourOf(palette, gain)))
    surface.path({ fill, opacity: 0.25 }, (path) => {
      for (const { gain, y } of alike) circle(path, x(gain), y, hasCounts ? 1.7 : 1);
    });
}

export function drawGains(surface: Surface, palette: Palette, layout: GainsLayout, cursor?: GainMark): void {
  const { marks, radius } = layout;
  drawRows(surface, palette, layout);
  drawAxis(surface, palette, layout);
  if (layout.hasCounts) drawCounts(surface, palette, layout);
  drawPairs(surface, palette, layout);
  for (const { x, y, result } of marks)
    if ('isOwn' in result)
      drawDot(surface, palette, {
        x,
        y,
        radius,
        colour: colourOf(palette, gainOf(result)),
        isOwn: result.isOwn,
      });
  drawRealTeam(surface, palette, layout);
  if (cursor)
    surface.path({ stroke: palette.ink, width: 1.5 }, (path) =>
      circle(path, cursor.x, cursor.y, radius + 3.5),
    );
}

export function gainsLegend(palette: Palette, { pairs, hasCounts }: GainsLayout): LegendItem[] {
  const items: LegendItem[] = [
    { mark: 'symbol', colour: palette.soft, label: hasCounts ? 'A study’s mean' : 'A study' },
    {
      mark: 'outline',
      colour: palette.soft,
      label: hasCounts ? 'The same, for its authors’ own design' : 'Authors’ own design',
      help: OWN_DESIGN,
    },
  ];
  if (pairs)
    items.push({
      mark: 'symbol',
      colour: palette.muted,
      label: `One of ${sum(pairs, (group) => group.pairs.length)} measured pairs`,
    });
  return items;
}
