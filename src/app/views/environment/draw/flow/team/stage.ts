/** What the parts of the round table share while a frame is drawn. */
import type { Change } from '../../../../drawing/draw/glide.ts';
import type { LabelPlacer } from '../../../../drawing/draw/labels.ts';
import type { Marks } from '../../../../drawing/draw/marks.ts';
import { BLUE, mix, ORANGE } from '../../../../drawing/draw/palette.ts';
import { cross, roundedRect } from '../../../../drawing/draw/shapes.ts';
import {
  FONT_SIZE,
  type PathBuilder,
  type Point,
  type Size,
  type Surface,
} from '../../../../drawing/draw/surface.ts';
import { textWidth } from '../../../../drawing/draw/text.ts';
import type { PanelContext } from '../../panel.ts';
import type { Seat, Seating, Table, Team } from './table.ts';

export interface Colours {
  paper: string;
  ink: string;
  soft: string;
  grey: string;
  belt: string;
  blue: string;
  orange: string;
  pink: string;
}

export interface Stage {
  surface: Surface;
  colours: Colours;
  context: PanelContext;
  team: Team;
  table: Table;
  seating: Change<Seating>;
  /** By agent, where it is in this frame. */
  seats: readonly Seat[];
  /** The type of the largest labels. */
  wordSize: number;
  /** The tags so far, and what they must not cover. */
  tags: LabelPlacer;
}

/** A square is this share of its pitch. */
export const SQUARE_SHARE = 0.76;
const MIN_PITCH = 1.5;
const [TAG_LINE, TAG_PADDING] = [15, 7];

export const chooseColours = ({ palette: { paper, ink, soft, muted, live, series } }: Marks): Colours => ({
  paper,
  ink,
  soft,
  grey: muted,
  belt: mix(paper, soft, 0.2),
  blue: series[BLUE],
  orange: series[ORANGE],
  pink: live,
});

/** The usual pitch, or a smaller one at which `count` marks fit a room. */
export function fitPitch(count: number, { width, height }: Size, usual: number): number {
  let pitch = usual;
  while (pitch > MIN_PITCH && Math.floor(width / pitch) * Math.floor(height / pitch) < count) pitch *= 0.95;
  return pitch;
}

export function drawSquares(surface: Surface, fill: string, places: readonly Point[], size: number): void {
  const trace = (path: PathBuilder, { x, y }: Point): void =>
    path.rect(x - size / 2, y - size / 2, size, size);
  surface.path({ fill }, (path) => places.forEach((place) => trace(path, place)));
}

export function drawCrosses(surface: Surface, stroke: string, places: readonly Point[], size: number): void {
  surface.path({ stroke, width: 0.28 * size }, (path) => {
    for (const { x, y } of places) cross(path, x, y, 0.42 * size);
  });
}

/**
 * Writes a name, and any detail, in a filled box. The box lies `gap` from `at` in the unit `direction`, and is left out
 * if it would cover an earlier one.
 */
export function drawTag(
  { surface, colours, tags }: Stage,
  lines: readonly string[],
  { at, direction, gap }: { at: Point; direction: Point; gap: number },
  fill = colours.ink,
): void {
  const fontOf = (line: number) => ({ size: FONT_SIZE, bold: line === 0 });
  // All digits get one width, so that the box holds still while its figure changes.
  const widths = lines.map((text, line) => textWidth(text.replaceAll(/\d/g, '0'), fontOf(line)));
  const [width, height] = [Math.max(...widths) + 2 * TAG_PADDING, TAG_LINE * lines.length + 4];
  const x = at.x + direction.x * (gap + width / 2);
  const top = at.y + direction.y * (gap + height / 2) - height / 2;
  const box = { x: x - width / 2, y: top, width, height };
  if (!tags.findRoom(box)) return surface.omit?.(lines[0]);
  tags.reserve(box);
  surface.path({ fill, stroke: colours.paper, width: 1.5 }, (path) => roundedRect(path, box, 9));
  for (const [line, text] of lines.entries())
    surface.text(text, x, top + 2 + TAG_LINE * (line + 0.5), {
      ...fontOf(line),
      fill: colours.paper,
      anchor: 'middle',
    });
}
