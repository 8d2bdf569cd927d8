/** The title and the caption above a panel. */
import { capitalize } from '../../../common/format.ts';
import type { Palette } from '../../drawing/draw/palette.ts';
import type { Rect, Surface } from '../../drawing/draw/surface.ts';
import { textWidth, wrapText } from '../../drawing/draw/text.ts';
import { listShorterForms, writeWithin } from '../../drawing/draw/labels.ts';
import type { Panel } from './panel.ts';

const TITLE_HEIGHT = 24;
const CAPTION_HEIGHT = 15;
/** Sets a caption apart from the column names under it. */
const CAPTION_GAP = 4;
const TITLE_FONT = { size: 13, bold: true };
const MAX_CAPTION_LINES = 2;
/** In narrower panels, the caption has a line of its own. */
const MIN_INLINE_WIDTH = 420;
/** The export button covers the top right corner of a compact view. */
export const CORNER_WIDTH = 26;

/** The lines of a caption under its title. One that would need too many loses its last clauses. */
function wrapCaption({ caption }: Panel, width: number): string[] {
  if (!caption || width >= MIN_INLINE_WIDTH) return [];
  const forms = listShorterForms(caption).map((form) => wrapText(form, width));
  return forms.find(({ length }) => length <= MAX_CAPTION_LINES) ?? [];
}

/** Under a compared run's name, a one-word title of its only panel adds nothing to the caption. */
export function dropGenericTitle(panels: Panel[]): Panel[] {
  if (panels.length !== 1) return panels;
  const [{ title, caption }] = panels;
  if (!caption || title.includes(' ')) return panels;
  return [{ ...panels[0], caption: capitalize(caption), isCaptionOnly: true }];
}

export function headingHeight(panel: Panel, width: number): number {
  if (panel.isUntitled) return 0;
  const lines = wrapCaption(panel, width).length;
  if (panel.isCaptionOnly) return TITLE_HEIGHT + CAPTION_HEIGHT * Math.max(0, lines - 1);
  return TITLE_HEIGHT + (lines > 0 ? CAPTION_HEIGHT * lines + CAPTION_GAP : 0);
}

export function drawHeading(surface: Surface, { ink: fill }: Palette, panel: Panel, box: Rect): void {
  if (panel.isUntitled) return;
  const { title, caption, isCaptionOnly } = panel;
  const y = box.y + TITLE_HEIGHT / 2;
  if (!isCaptionOnly) writeWithin(surface, box.width, title, box.x, y, { ...TITLE_FONT, fill });
  const indent = isCaptionOnly ? 0 : textWidth(title, TITLE_FONT) + 8;
  if (caption && box.width >= MIN_INLINE_WIDTH)
    writeWithin(surface, box.width - indent - CORNER_WIDTH, caption, box.x + indent, y, { fill });
  const top = isCaptionOnly ? y : y + 1 + CAPTION_HEIGHT;
  const lines = wrapCaption(panel, box.width);
  if (caption && box.width < MIN_INLINE_WIDTH && lines.length === 0) surface.omit?.(caption);
  for (const [line, text] of lines.entries())
    writeWithin(surface, box.width, text, box.x, top + line * CAPTION_HEIGHT, { fill });
}
