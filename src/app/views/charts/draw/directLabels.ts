/** Direct labels name each series at the right of the plot, beside its end, in place of a legend. */
import { mean } from 'd3';
import type { Palette } from '../../drawing/draw/palette.ts';
import { segment } from '../../drawing/draw/shapes.ts';
import { clamp, type Point, type Surface } from '../../drawing/draw/surface.ts';
import { textWidth } from '../../drawing/draw/text.ts';
import { writeWithin } from '../../drawing/draw/labels.ts';
import {
  type ChartLayout,
  DIRECT_LABEL_FONT,
  DIRECT_LABEL_GAP,
  lastDefined,
  NOTE_FONT,
  positionOf,
  spreadPositions,
} from './layout.ts';
import type { SeriesStyle } from './series.ts';

const LABEL_HEIGHT = 16;
/** A note is a plain line of text under a label. */
const NOTE_HEIGHT = 15;
const GAP_AFTER_NOTES = 2;
const BOTTOM_MARGIN = 4;
/** The dotted leader line keeps these distances from the end of its series and from its label. */
const LEADER_GAP = { series: 6, label: 4 };

/**
 * Where each labelled series ends: at its last point, or in the middle of its last bar. From top to bottom;
 * of two lines that meet, the one that was higher comes first.
 */
export function findEnds(layout: ChartLayout): { series: number; x: number; y: number }[] {
  const { plot } = layout;
  const meanOf = (series: number): number => mean(Array.from(layout.series[series].y)) ?? 0;
  return layout.series
    .flatMap((one, series) => {
      const index = lastDefined(layout, one);
      const at = positionOf(layout, { series, index });
      if (!at || one.decoration) return [];
      // A stacked bar reaches from `base` to `y`.
      const y = one.base ? (at.y + layout.y.scale(one.base[index])) / 2 : at.y;
      return [{ series, x: Math.min(at.x, plot.x + plot.width), y: clamp(y, plot.y, plot.y + plot.height) }];
    })
    .sort((a, b) => Math.round(a.y) - Math.round(b.y) || meanOf(b.series) - meanOf(a.series));
}

/** Breaks a note that is too wide before its parenthesis or after its colon. */
const wrapNote = (note: string, room: number): string[] =>
  textWidth(note, NOTE_FONT) > room ? note.split(/ (?=\()|(?<=:) /) : [note];

interface DirectLabel {
  series: number;
  /** Where the series ends. */
  x: number;
  y: number;
  /** The middle of the label's first line. */
  labelY: number;
  notes: string[];
}

/** The labels from top to bottom, each with as many of its notes as there is room for. */
function placeDirectLabels(layout: ChartLayout): DirectLabel[] {
  const { plot, spec } = layout;
  const ends = findEnds(layout);
  const heightPerLabel = plot.height / ends.length;
  const maxNotes = Math.max(0, Math.floor((heightPerLabel - LABEL_HEIGHT) / NOTE_HEIGHT));
  const room = spec.labelWidth ?? Infinity;
  const notes = ends.map(({ series }) =>
    (layout.series[series].notes ?? []).flatMap((note) => wrapNote(note, room)).slice(0, maxNotes),
  );
  const heights = notes.map(
    ({ length }) => LABEL_HEIGHT + (length > 0 ? length * NOTE_HEIGHT + GAP_AFTER_NOTES : 0),
  );
  const heightOfLastNotes = (heights.at(-1) ?? 0) - LABEL_HEIGHT;
  const lowest = plot.y + plot.height - BOTTOM_MARGIN - heightOfLastNotes;
  const labelYs = spreadPositions(
    ends.map(({ y }) => y),
    heights,
    plot.y,
    lowest,
  );
  return ends.map((end, i) => ({ ...end, labelY: labelYs[i], notes: notes[i] }));
}

/** The series whose label or notes are at a point right of the plot, if the point is there. */
export function findLabelledSeries(layout: ChartLayout, { x, y }: Point): number | undefined {
  const { plot, hasDirectLabels, spec } = layout;
  if (!hasDirectLabels || spec.labels === 'ends' || x < plot.x + plot.width + DIRECT_LABEL_GAP)
    return undefined;
  const labels = placeDirectLabels(layout);
  return (labels.findLast(({ labelY }) => labelY - LABEL_HEIGHT / 2 <= y) ?? labels.at(0))?.series;
}

/** Such a series gets no dotted line to its label, because the line would seem to point at the next bar in the stack. */
function endsInEmptyBar(layout: ChartLayout, series: number): boolean {
  const one = layout.series[series];
  const index = lastDefined(layout, one);
  return (
    one.base !== undefined && Math.abs(layout.y.scale(one.y[index]) - layout.y.scale(one.base[index])) < 1
  );
}

/** Names each series at the right of the plot. */
export function drawDirectLabels(
  surface: Surface,
  palette: Palette,
  layout: ChartLayout,
  styles: SeriesStyle[],
): void {
  const right = layout.plot.x + layout.plot.width;
  const left = right + DIRECT_LABEL_GAP;
  const room = layout.spec.labelWidth ?? Infinity;
  for (const { series, x, y, labelY, notes } of placeDirectLabels(layout)) {
    const { colour } = styles[series];
    if (!endsInEmptyBar(layout, series))
      surface.path({ stroke: colour, opacity: 0.5, dash: [1, 2] }, (path) => {
        segment(path, x + LEADER_GAP.series, y, right + LEADER_GAP.series, y);
        path.lineTo(left - LEADER_GAP.label, labelY);
      });
    // These greys are too faint for text.
    const fill = colour === palette.muted || colour === palette.grid ? palette.soft : colour;
    writeWithin(surface, room, layout.series[series].label, left, labelY, { ...DIRECT_LABEL_FONT, fill });
    for (const [line, note] of notes.entries())
      writeWithin(surface, room, note, left, labelY + 1 + (line + 1) * NOTE_HEIGHT, {
        ...NOTE_FONT,
        fill: palette.soft,
      });
  }
}
