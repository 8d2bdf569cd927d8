/** Arranges the panels of the environment view under their titles. */
import { sum } from 'd3';
import type { Palette } from '../../drawing/draw/palette.ts';
import { clamp, type Rect, type Size, type Surface } from '../../drawing/draw/surface.ts';
import { textWidth, wrapText } from '../../drawing/draw/text.ts';
import { fitLabel, guardLabels, listShorterForms, writeWithin } from '../../drawing/draw/labels.ts';
import type { DrawnPanel, Panel } from './panel.ts';

const TITLE_HEIGHT = 24;
const CAPTION_HEIGHT = 15;
const PANEL_GAP = 8;
const COLUMN_GAP = 20;
const FOOTER_SHARE = 0.2;
const TITLE_FONT = { size: 13, bold: true };
const CAPTION_FONT = { size: 12 };
const MAX_CAPTION_LINES = 2;
/** In narrower panels, the caption has a line of its own. */
const MIN_INLINE_WIDTH = 420;
/** The export button covers the top right corner of a compact view. */
const CORNER_WIDTH = 26;

/** The lines of a caption under its title. One that would need too many loses its last clauses. */
function wrapCaption({ caption }: Panel, width: number): string[] {
  if (!caption || width >= MIN_INLINE_WIDTH) return [];
  // A smaller font is better than a second line, which would move the picture whenever the caption changes.
  if (fitLabel(caption, width, CAPTION_FONT).text === caption) return [caption];
  const forms = listShorterForms(caption).map((form) => wrapText(form, width, CAPTION_FONT));
  return forms.find(({ length }) => length <= MAX_CAPTION_LINES) ?? [];
}

const headingHeight = (panel: Panel, width: number): number =>
  TITLE_HEIGHT + CAPTION_HEIGHT * wrapCaption(panel, width).length;

const neededHeight = (panels: readonly Panel[], width: number): number =>
  sum(panels, (panel) => panel.minHeight + headingHeight(panel, width) + PANEL_GAP) - PANEL_GAP;

/** The main panels, or else as many as fit. A footer does not displace the others. */
export function overviewPanels(panels: readonly Panel[], { width, height }: Size): Panel[] {
  const fit = (some: readonly Panel[]): boolean =>
    neededHeight(some, width) <= height || arrangeInRow(some, { width, height }) !== null;
  const mainPanels = panels.filter(({ main }) => main);
  if (mainPanels.some(({ isFooter }) => !isFooter))
    return fit(mainPanels) ? mainPanels : mainPanels.filter(({ yields }) => !yields);
  return panels.filter((_, i) => i === 0 || fit(panels.slice(0, i + 1)));
}

/** Null unless the view is wider than tall, has room for every panel, and is too low to stack them at full size. */
function arrangeInRow(panels: readonly Panel[], { width, height }: Size): Rect[] | null {
  const room = width - COLUMN_GAP * (panels.length - 1);
  const widths = panels.map(({ minWidth = Infinity }) => minWidth);
  if (panels.length < 2 || width < height || sum(widths) > room) return null;
  if (sum(panels, ({ maxHeight }) => maxHeight + TITLE_HEIGHT) <= height) return null;
  let x = 0;
  return widths.map((minWidth) => {
    const box = { x, y: 0, width: (minWidth * room) / sum(widths), height };
    x += box.width + COLUMN_GAP;
    return box;
  });
}

/** The height that stacked panels need for their minimum, or 0 if they fit side by side. */
export function measureStack(panels: readonly Panel[], size: Size): number {
  const row = arrangeInRow(panels, { ...size, height: 0 });
  return row ? 0 : Math.ceil(neededHeight(panels, size.width));
}

/** Stacks the panels. They share any spare height, or shrink in proportion if there is too little. */
function arrangeInColumn(panels: readonly Panel[], { width, height }: Size): Rect[] {
  const spare = height - neededHeight(panels, width);
  const slack = ({ minHeight, maxHeight }: Panel): number =>
    Math.max(1, spare < 0 ? minHeight : Math.min(maxHeight, height) - minHeight);
  const growth = clamp(spare / sum(panels, slack), -1, 1);
  let y = 0;
  return panels.map((panel) => {
    const box = {
      x: 0,
      y,
      width,
      height: headingHeight(panel, width) + panel.minHeight + growth * slack(panel),
    };
    y += box.height + PANEL_GAP;
    return box;
  });
}

/** Null unless the last of several panels is a footer. */
function placeFooter(panels: readonly Panel[], size: Size): Rect | null {
  const last = panels.at(-1);
  if (panels.length < 2 || !last?.isFooter) return null;
  const height = headingHeight(last, size.width) + Math.max(last.minHeight, FOOTER_SHARE * size.height);
  return { x: 0, y: size.height - height, width: size.width, height };
}

function drawHeading(surface: Surface, { ink: fill }: Palette, panel: Panel, box: Rect): void {
  const { title, caption } = panel;
  const isInline = box.width >= MIN_INLINE_WIDTH;
  const y = box.y + TITLE_HEIGHT / 2;
  writeWithin(surface, box.width, title, box.x, y, { ...TITLE_FONT, fill });
  const indent = textWidth(title, TITLE_FONT) + 8;
  if (caption && isInline)
    writeWithin(surface, box.width - indent - CORNER_WIDTH, caption, box.x + indent, y, { fill, size: 13 });
  for (const [line, text] of wrapCaption(panel, box.width).entries())
    writeWithin(surface, box.width, text, box.x, y + 1 + (line + 1) * CAPTION_HEIGHT, {
      ...CAPTION_FONT,
      fill,
    });
}

export function drawPanels(
  target: Surface,
  palette: Palette,
  panels: readonly Panel[],
  size: Size,
): DrawnPanel {
  const surface = guardLabels(target, size);
  if (panels.length === 0) {
    const description = 'Nothing to show in the environment yet.';
    surface.text(description, size.width / 2, size.height / 2, {
      fill: palette.soft,
      size: 14,
      anchor: 'middle',
    });
    return { areas: [], legend: [], description };
  }

  const footer = placeFooter(panels, size);
  const upper = footer ? panels.slice(0, -1) : panels;
  const room = footer ? { ...size, height: footer.y - PANEL_GAP } : size;
  const row = arrangeInRow(upper, room);
  const boxes = [...(row ?? arrangeInColumn(upper, room)), ...(footer ? [footer] : [])];
  const headings = panels.map((panel, i) => headingHeight(panel, boxes[i].width));
  const drawn = panels.map((panel, i) => {
    const box = boxes[i];
    const top = row?.[i] ? Math.max(...headings.slice(0, row.length)) : headings[i];
    drawHeading(surface, palette, panel, box);
    return panel.draw(surface, { ...box, y: box.y + top, height: Math.max(1, box.height - top) });
  });
  return {
    areas: drawn.flatMap(({ areas }) => areas),
    legend: drawn.flatMap(({ legend }) => legend),
    description: panels
      .map(({ title, caption }, i) => [title, caption, drawn[i].description].filter(Boolean).join('. '))
      .join(' '),
    note: drawn.flatMap(({ note }) => note || []).join(' '),
  };
}
