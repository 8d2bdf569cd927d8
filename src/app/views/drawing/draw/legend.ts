import type { GlyphKind } from '../../../../engine/contract/explanation.ts';
import { formatNumber } from '../../../common/format.ts';
import { mix } from './palette.ts';
import { drawPixels } from './pixels.ts';
import {
  type ArrowHead,
  arcFromTop,
  arrow,
  circle,
  clockFace,
  cross,
  discBelow,
  drawComet,
  roundedRect,
  type SymbolName,
  segment,
  slice,
  symbol,
} from './shapes.ts';
import type { Surface } from './surface.ts';

export interface LegendItem {
  label: string;
  /** Explains the label, as a tooltip. */
  help?: string;
  /** Identifies the entry while its label changes, as with the range of a ramp. */
  quantity?: string;
  mark:
    | 'line'
    | 'band'
    | 'symbol'
    | 'outline'
    | 'crashed'
    | 'clock'
    | 'arrow'
    | 'comet'
    | 'cross'
    | 'box'
    | 'ramp'
    | 'sizes'
    | Exclude<GlyphKind, 'caption' | 'links'>;
  colour: string;
  /** The low end of a ramp, the inside of an arrowhead, or the colour of a box's glyph. */
  secondColour?: string;
  /** The outline of a symbol. */
  outline?: string;
  dash?: readonly number[];
  symbol?: SymbolName;
  head?: ArrowHead;
  /** A character shown on a box or a symbol. */
  glyph?: string;
  /** The picture of the mark `pixels`. */
  weights?: readonly number[];
  /** The picture can be read without it, so a long legend keeps it behind a button. */
  minor?: boolean;
  /** Only some of these things are drawn, as the label says. */
  isSample?: boolean;
}

export const SWATCH_HEIGHT = 14;
const RAMP_STEPS = 6;

export function swatchWidth({ mark }: LegendItem): number {
  if (mark === 'ramp') return 36;
  return ['line', 'band', 'arrow', 'comet', 'sizes', 'pips'].includes(mark) ? 20 : 14;
}

/** Draws an item's sample with its left edge at `x`, centred on `y`. */
export function drawSwatch(surface: Surface, item: LegendItem, x: number, y: number): void {
  const { colour, secondColour = colour, dash, symbol: shape = 'circle' } = item;
  const width = swatchWidth(item);
  const centre = x + width / 2;
  const drawGlyph = (): void => {
    if (item.glyph) surface.text(item.glyph, centre, y, { fill: secondColour, bold: true, anchor: 'middle' });
  };
  switch (item.mark) {
    case 'band':
      return surface.path({ fill: secondColour, stroke: colour }, (path) =>
        path.rect(x + 0.5, y - 3, width - 1, 6),
      );
    case 'line':
      surface.path({ stroke: colour, width: 2, dash }, (path) => segment(path, x, y, x + width, y));
      if (item.symbol) surface.path({ fill: colour }, (path) => symbol(path, shape, centre, y, 3.5));
      return;
    case 'symbol':
      surface.path({ fill: colour, stroke: item.outline }, (path) =>
        symbol(path, shape, centre, y, item.glyph ? 7 : 4.5),
      );
      return drawGlyph();
    case 'outline':
      return surface.path({ stroke: colour, width: 1.5, dash }, (path) =>
        symbol(path, shape, centre, y, 4.8),
      );
    case 'crashed':
      return surface.path({ stroke: colour, width: 1.2 }, (path) => {
        circle(path, centre, y, 5.5);
        cross(path, centre, y, 2.4);
      });
    case 'clock':
      return surface.path({ stroke: colour, width: 1.5 }, (path) => clockFace(path, centre, y, 5.5));
    case 'pixels':
      return drawPixels(surface, item.weights ?? [], { x: centre, y }, width, colour);
    case 'arrow':
      return surface.path({ fill: secondColour, stroke: colour, width: 1.4 }, (path) =>
        arrow(path, x + 1, y, x + width - 2, y, 7.5, item.head),
      );
    case 'comet':
      return drawComet(surface, colour, { x, y }, { x: x + width - 3, y }, 3, {
        isWrong: item.head === 'burst',
      });
    case 'cross':
      return surface.path({ stroke: colour, width: 1.5 }, (path) => cross(path, centre, y, 3.2));
    case 'box':
      surface.path({ fill: colour }, (path) => roundedRect(path, { x, y: y - 7, width, height: 14 }, 2));
      return drawGlyph();
    case 'sizes':
      return surface.path({ fill: colour }, (path) => {
        circle(path, x + 3, y, 2.2);
        circle(path, x + 13, y, 5.5);
      });
    case 'number':
      surface.path({ stroke: colour }, (path) => circle(path, centre, y, 6.4));
      return surface.text('1', centre, y, { fill: colour, anchor: 'middle' });
    case 'badge':
      surface.path({ stroke: colour }, (path) =>
        roundedRect(path, { x: x + 1, y: y - 6.5, width: 12, height: 13 }, 3),
      );
      return surface.text('1', centre, y, { fill: colour, anchor: 'middle' });
    case 'arc':
      return surface.path({ stroke: colour, width: 2.2 }, (path) => arcFromTop(path, centre, y, 5, 0.7));
    case 'fill':
      surface.path({ stroke: colour }, (path) => circle(path, centre, y, 5.5));
      return surface.path({ fill: colour }, (path) => discBelow(path, centre, y, 5.5, 0.55));
    case 'pie':
      surface.path({ stroke: colour }, (path) => circle(path, centre, y, 5.5));
      return surface.path({ fill: colour }, (path) => slice(path, centre, y, 5.5, 0, 0.35));
    case 'pips':
      surface.path({ stroke: colour }, (path) => circle(path, x + 17, y, 2.2));
      return surface.path({ fill: colour }, (path) => {
        circle(path, x + 3, y, 2.7);
        circle(path, x + 10, y, 2.7);
      });
    case 'ramp':
      for (let step = 0; step < RAMP_STEPS; step++) {
        const fill = mix(secondColour, colour, step / (RAMP_STEPS - 1));
        surface.path({ fill }, (path) =>
          path.rect(x + (step * width) / RAMP_STEPS, y - 5, width / RAMP_STEPS, 10),
        );
      }
  }
}

export const SAMPLE_REMARK = ' (a sample)';

export const samplingNote = (sampling: number, things: string): string =>
  sampling > 1 ? `Showing 1 in ${formatNumber(sampling)} ${things}.` : '';

export const dropSamplingNotes = (notes = ''): string => notes.replace(/Showing 1 in [^.]+\. ?/g, '');

/** Says that only one in `sampling` of an entry's marks is drawn, with the ratio in its tooltip. */
export function asSample(item: LegendItem, sampling: number, things: string): LegendItem {
  if (sampling <= 1) return item;
  return {
    ...item,
    label: `${item.label}${SAMPLE_REMARK}`,
    quantity: item.label,
    isSample: true,
    help: [samplingNote(sampling, things), item.help].filter(Boolean).join(' '),
  };
}

/** Moves the remarks in brackets and the ends of scales into tooltips, unless they tell two entries apart. */
export function shortenLegend(items: readonly LegendItem[]): LegendItem[] {
  const labels = items.map(({ label, mark }) => {
    const isScale = mark === 'ramp' || mark === 'sizes';
    return (isScale ? label.replace(/: [−\d].*/, '') : label).replace(/ \(.*\)$/, '');
  });
  return items.map((item, i) => {
    const label = labels[i];
    const isAmbiguous = labels.indexOf(label) !== labels.lastIndexOf(label);
    return item.help || isAmbiguous || label === item.label ? item : { ...item, label, help: item.label };
  });
}

/** The text that accompanies a canvas. */
export interface PictureSummary {
  legend: LegendItem[];
  /** The picture in words, for screen readers. */
  description: string;
  /** A caveat, such as sampling. */
  note?: string;
}

/** Groups the entries by mark. Boxes are in alphabetical order, since that of their appearance changes. */
export const sortLegend = (items: readonly LegendItem[]): LegendItem[] =>
  items.toSorted(
    (a, b) => a.mark.localeCompare(b.mark) || (a.mark === 'box' ? a.label.localeCompare(b.label) : 0),
  );

/** Keeps legend items once they have appeared, so that the legend and the picture above it do not keep resizing. */
export class LegendHistory {
  private readonly items = new Map<string, LegendItem>();

  extend(summary: PictureSummary): PictureSummary {
    // A ramp's label changes with its range.
    for (const item of summary.legend)
      this.items.set(item.mark === 'ramp' ? 'ramp' : `${item.mark} ${item.label}`, item);
    return { ...summary, legend: sortLegend([...this.items.values()]) };
  }
}
