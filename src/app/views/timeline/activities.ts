/**
 * Styles and draws activities: the periods in which an agent works on a task step, reads or coordinates. `row` is
 * an index into the columns of `recording.activities`.
 */
import {
  CONTAMINATED,
  isWrong,
  OVERLOOKED,
  PROPAGATED,
  resultLabels,
  STATE_LOST,
} from '../../../engine/contract/results.ts';
import { LATE, LISTENING, RIGHT, UNDERSTANDING, WRONG } from '../../../engine/contract/work.ts';
import type { RunData } from '../../session/runData.ts';
import type { LegendItem } from '../drawing/draw/legend.ts';
import {
  BLUE,
  type Colour,
  CYAN,
  mix,
  ORANGE,
  type Palette,
  PURPLE,
  resolveColour,
} from '../drawing/draw/palette.ts';
import { roundedRect } from '../drawing/draw/shapes.ts';
import { FONT_SIZE, type Rect, type Surface } from '../drawing/draw/surface.ts';
import { isType, textWidth } from '../drawing/draw/text.ts';
import type { Interval, Lanes } from './lanes.ts';
import { TRACE_STYLES } from './traceStyles.ts';

const MAX_ACTIVITIES = 3000;

/** The look of a bar or tile. Failures carry a glyph, so that they do not rely on colour. */
export interface TileStyle {
  label: string;
  colour: Colour;
  pale?: boolean;
  glyph?: string;
}

export const WORKING_STYLE: TileStyle = { label: 'Working', colour: BLUE };
const NOT_DONE_STYLE: TileStyle = { label: resultLabels[0], colour: 'muted', pale: true };

/** By activity type, which the recording calls an account. Other types are shown as working. */
const ACCOUNT_STYLES: Record<number, TileStyle> = {
  [UNDERSTANDING]: { label: 'Reading the task', colour: 'muted' },
  [LISTENING]: { label: 'Coordinating', colour: 'live', pale: true },
};

const RESULT_STYLES: Record<number, TileStyle> = {
  [RIGHT]: { label: resultLabels[RIGHT], colour: BLUE, pale: true },
  [WRONG]: { label: resultLabels[WRONG], colour: ORANGE, glyph: '×' },
  [LATE]: { label: resultLabels[LATE], colour: ORANGE, glyph: 'L' },
  [OVERLOOKED]: { label: resultLabels[OVERLOOKED], colour: 'ink', glyph: '?' },
  [STATE_LOST]: { label: resultLabels[STATE_LOST], colour: PURPLE, glyph: '!' },
  [PROPAGATED]: { label: resultLabels[PROPAGATED], colour: ORANGE, pale: true, glyph: '»' },
  [CONTAMINATED]: { label: resultLabels[CONTAMINATED], colour: CYAN, glyph: '+' },
};

export const resultStyle = (result: number): TileStyle => RESULT_STYLES[result] ?? NOT_DONE_STYLE;

export function tileLegendItem({ label, colour, pale, glyph }: TileStyle, palette: Palette): LegendItem {
  const full = resolveColour(palette, colour);
  // The colour of the text or glyph on the tile.
  const secondColour = pale || colour === 'muted' ? palette.ink : palette.paper;
  return { label, mark: 'box', colour: pale ? mix(palette.paper, full, 0.38) : full, secondColour, glyph };
}

/** Draws bars and tiles, and collects the legend of those drawn. */
export class TilePainter {
  private readonly items = new Map<TileStyle, LegendItem>();
  private readonly surface: Surface;
  private readonly palette: Palette;

  constructor(surface: Surface, palette: Palette) {
    this.surface = surface;
    this.palette = palette;
  }

  get legend(): LegendItem[] {
    return [...this.items.values()].filter(({ label }) => label !== '');
  }

  draw(rect: Rect, style: TileStyle, text = style.glyph): void {
    const item = this.items.get(style) ?? tileLegendItem(style, this.palette);
    this.items.set(style, item);
    const width = rect.width > 3 ? rect.width - 1 : rect.width;
    this.surface.path({ fill: item.colour }, (path) => roundedRect(path, { ...rect, width }, 2));
    const font = { size: rect.height < 18 ? 10 : FONT_SIZE, bold: text === style.glyph };
    if (!text || rect.height < (isType(text) ? 11 : 8) || textWidth(text, font) > width - 1) return;
    const fill = item.secondColour ?? this.palette.paper;
    this.surface.text(text, rect.x + width / 2, rect.y + rect.height / 2, {
      ...font,
      fill,
      anchor: 'middle',
    });
  }
}

/** A failure shows only once its activity has ended. */
export function activityStyle(data: RunData, row: number, until: number): TileStyle {
  const { account, to, result } = data.recording.activities;
  const isImportedTrace = Boolean(data.recording.timeAxis);
  if (isImportedTrace) return TRACE_STYLES[account[row]];
  if (to[row] <= until && isWrong(result[row])) return resultStyle(result[row]);
  return ACCOUNT_STYLES[account[row]] ?? WORKING_STYLE;
}

export interface Activity extends Interval {
  row: number;
  style: TileStyle;
}

/** The latest activities of the shown agents, cut off at `until`. */
export function visibleActivities(
  data: RunData,
  lanes: Lanes,
  until: number,
): { activities: Activity[]; note: string } {
  const { agent, from, to } = data.recording.activities;
  const rows: number[] = [];
  data.forEachActivity(lanes.from, Math.min(lanes.to, until), (row) => {
    if (lanes.rows.has(agent[row])) rows.push(row);
  });
  const activities = rows.slice(-MAX_ACTIVITIES).map((row) => {
    const style = activityStyle(data, row, until);
    return { row, style, agent: agent[row], from: from[row], to: Math.min(to[row], until) };
  });
  return { activities, note: rows.length > MAX_ACTIVITIES ? 'Zoom in to see earlier activities.' : '' };
}
