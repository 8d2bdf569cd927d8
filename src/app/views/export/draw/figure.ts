import type { LegendItem } from '../../drawing/draw/legend.ts';
import type { Palette } from '../../drawing/draw/palette.ts';
import type { Size, Surface } from '../../drawing/draw/surface.ts';
import type { PictureShape } from '../../drawing/draw/pictureShape.ts';
import type { RunHeader, SharedMeasure } from './header.ts';

export type Cell = string | number;

export interface DataTable {
  headers: string[];
  rows: Cell[][];
  /** By row, the position of its run among the compared ones, if it has one. */
  runs?: readonly (number | undefined)[];
  /** The paths of the settings that vary from row to row within a run. */
  varied?: readonly string[];
}

/** How the pictures of compared runs stand together. */
export interface PaneLayout {
  columns: number;
  /** Where each run's name and figure are. Default: above its picture, at the left. */
  titles?: 'above' | 'centred' | 'beside';
  /** The heading above all panes. A header whose measure is `said` then leaves it out. */
  measure?: SharedMeasure;
  /** A picture is at most this many times as high as it is wide. */
  maxAspect?: number;
  /** The legend keeps to what the pictures cannot be read without. */
  hasBriefLegend?: boolean;
}

/** What a view supplies so that it can be exported as SVG, PNG, CSV and video. */
export interface ExportableFigure {
  title: string;
  /** The title in the two parts that stand above a chart on screen. */
  heading?: { title: string; subtitle?: string };
  /** Stands between the title and the picture of one run. */
  runHeader?: RunHeader | null;
  /** The picture draws its runs' names itself. */
  hasHeaders?: boolean;
  caption: string;
  /** The caption without the run's name, if it has one. */
  remarks?: string;
  /** Replaces the note on screen, because a larger picture may leave out less. */
  note?: string;
  palette: Palette;
  legend: readonly LegendItem[];
  size: Size;
  /** Decides whether compared pictures stand side by side on a slide, or one under another. */
  shape?: PictureShape;
  /** Replaces `shape` where the page has a layout for what its runs differ in. */
  arrange?(room: Size): PaneLayout;
  /** Something that it shows is still being computed. */
  isPending?: boolean;
  draw(surface: Surface): void;
  /** A cheaper drawing for video frames. Default: `draw`. */
  drawFrame?(surface: Surface): void;
  /** The data behind the picture, by the name shown in the menu. */
  tables: Record<string, () => DataTable | Promise<DataTable>>;
}

/** Lays a view out at a size. Without one, the view chooses. */
export type GetFigure = (size?: Size) => ExportableFigure;

/** Views in side panels are laid out again at this size or more when exported. A portrait is higher than it is wide. */
export const exportSize = ({ width, height }: Size, isPortrait = false): Size => ({
  width: Math.round(Math.max(width, isPortrait ? 400 : 720)),
  height: Math.round(Math.max(height, isPortrait ? 600 : 400)),
});
