/**
 * One node of a workflow: its name above the stack of its copies. A copy is one of the node's parallel instances,
 * drawn as a bar of its time. Critical means on the critical path, and `waitsAs` is the state in whose style a copy's
 * waiting time is drawn.
 */
import { rollups } from 'd3';
import {
  type CopyState,
  copyStyles,
  type PicturedNode,
} from '../../../../../engine/contract/workflowPicture.ts';
import { formatQuantity } from '../../../../common/format.ts';
import { writeWithin } from '../../../drawing/draw/labels.ts';
import type { Palette } from '../../../drawing/draw/palette.ts';
import { roundedRect } from '../../../drawing/draw/shapes.ts';
import { clamp, type Rect, type Surface } from '../../../drawing/draw/surface.ts';
import type { ScenePainter } from '../scenePainter.ts';
import { BOX_PADDING, HEADER_HEIGHT, NOTE_HEIGHT } from './geometry.ts';
import { fitName, NAME_MARGIN } from './names.ts';

export const CRITICAL_WIDTH = 3;
/** Copies that would be lower than this are stacked in several columns. */
const MIN_COPY_HEIGHT = 3;
/** Below the name, a box needs this height for a note as well as its copies. */
const MIN_NOTED_HEIGHT = 26;
const MIN_WRAPPED_HEIGHT = 36;
const WRAPPED_HEADER_HEIGHT = 28;
const MIN_TEXT_HEIGHT = 9;
const LOW_NAME_SIZE = 11;
const WAIT_TEXT_SIZE = 13;
const WAITING: readonly CopyState[] = ['queued', 'rejected', 'retryWait'];

/** Fills a rectangle with equal cells, column by column. */
function stack(count: number, rect: Rect): Rect[] {
  const maxRows = Math.max(1, Math.floor(rect.height / MIN_COPY_HEIGHT));
  const columnsIfSquare = Math.ceil(Math.sqrt((count * rect.width) / rect.height));
  const columns = clamp(Math.ceil(count / maxRows), 1, columnsIfSquare);
  const rows = Math.ceil(count / columns);
  const [width, height] = [rect.width / columns, rect.height / rows];
  const gap = clamp(0.16 * Math.min(width, height), 0.5, 8);
  return Array.from({ length: count }, (_, i) => ({
    x: rect.x + Math.floor(i / rows) * width,
    y: rect.y + (i % rows) * height,
    width: width - (columns > 1 ? gap : 0),
    height: height - (rows > 1 ? gap : 0),
  }));
}

/** Returns the cell of each copy. */
function drawCopies(
  surface: Surface,
  palette: Palette,
  painter: ScenePainter,
  { copies }: PicturedNode,
  rect: Rect,
  waitsAs: CopyState,
): Rect[] {
  const cells = stack(copies.length, rect);
  surface.path({ stroke: palette.grid }, (path) => {
    for (const cell of cells) roundedRect(path, cell, Math.min(4, cell.height / 6));
  });
  // Behind a limit, the last copy to end need not be slow.
  const hasStraggler =
    copies.some(({ idleShare }) => idleShare) && !copies.some(({ waitShare }) => waitShare);
  for (const [i, copy] of copies.entries()) {
    const { state, progress = 1, isCritical, waitShare = 0, idleShare = 0, seconds } = copy;
    if (state === 'idle') continue;
    const { x, width, height } = cells[i];
    const slice = (from: number, share: number): Rect => ({
      ...cells[i],
      x: x + from * width,
      width: Math.max(1, share * width),
    });
    // A waiting copy gets a short stub, because a full bar would look finished.
    const end = WAITING.includes(state) ? Math.min(height / width, 0.5) : progress;
    if (waitShare > 0) painter.drawTile(slice(0, waitShare), copyStyles[waitsAs]);
    if (hasStraggler && idleShare > 0)
      painter.drawTile(slice(end, idleShare), copyStyles.early, 'waits', WAIT_TEXT_SIZE);
    const time = isCritical && seconds ? formatQuantity(Number(seconds.toPrecision(2)), 's') : undefined;
    const text = time && hasStraggler ? `slowest: ${time}` : time;
    painter.drawTile(slice(waitShare, end - waitShare), copyStyles[isCritical ? 'critical' : state], text);
  }
  return cells;
}

/** The fullest form of the name that fits: with the copies and the pass, with the copies, or alone. */
function fitHeading(
  { name, copies, visits }: PicturedNode,
  box: Rect,
): NonNullable<ReturnType<typeof fitName>> {
  const counted = copies.length > 1 ? `${name} ×${copies.length}` : name;
  const forms = visits > 1 ? [`${counted}, pass ${visits}`, counted, name] : [counted, name];
  const maxLines = box.height >= MIN_WRAPPED_HEIGHT ? 2 : 1;
  for (const form of forms) {
    const fitted = fitName(form, box.width, maxLines);
    if (fitted) return fitted;
  }
  return { lines: [name], size: LOW_NAME_SIZE };
}

/** Writes the name at the top of the box, and returns the height that it takes. */
function drawHeader(surface: Surface, palette: Palette, node: PicturedNode, box: Rect): number {
  const { lines, size } = fitHeading(node, box);
  const height = lines.length > 1 ? WRAPPED_HEADER_HEIGHT : Math.min(HEADER_HEIGHT, 0.66 * box.height);
  const fontSize = height < 18 ? Math.min(size, LOW_NAME_SIZE) : size;
  const style = { fill: palette.ink, size: fontSize, bold: true, anchor: 'middle' } as const;
  for (const [i, line] of lines.entries()) {
    const linesFromMiddle = i - (lines.length - 1) / 2;
    const y = box.y + height / 2 + 1 + linesFromMiddle * (size + 1);
    writeWithin(surface, box.width - NAME_MARGIN, line, box.x + box.width / 2, y, style);
  }
  return height;
}

/**
 * A node whose numbers are assumed, not measured, has a dashed outline and a note. One that takes no time has no bars.
 * Returns the cells of its copies.
 */
export function drawNode(
  surface: Surface,
  palette: Palette,
  painter: ScenePainter,
  node: PicturedNode,
  box: Rect,
  waitsAs: CopyState = 'queued',
): Rect[] {
  const { isAssumed, isInstant } = node;
  // Among parallel copies, the critical path runs through one.
  const isCritical = node.isCritical && node.copies.length === 1;
  surface.path(
    {
      fill: palette.paper,
      stroke: isCritical ? palette.ink : palette.soft,
      width: isCritical ? CRITICAL_WIDTH : 1,
      dash: isAssumed && !isCritical ? [4, 3] : undefined,
    },
    (path) => roundedRect(path, box, 7),
  );
  const headerHeight = drawHeader(surface, palette, node, box);
  const centre = box.x + box.width / 2;
  const padding = Math.min(BOX_PADDING, 0.12 * box.height, 0.1 * box.width);
  const noteHeight = isAssumed && box.height - headerHeight >= MIN_NOTED_HEIGHT ? NOTE_HEIGHT : 0;
  const room = box.width - NAME_MARGIN;
  const noteStyle = { fill: palette.soft, size: 11, anchor: 'middle' } as const;
  if (noteHeight > 0)
    writeWithin(surface, room, 'Assumed', centre, box.y + box.height - noteHeight / 2 - 3, noteStyle);
  const inner = {
    x: box.x + padding,
    y: box.y + headerHeight,
    width: box.width - 2 * padding,
    height: Math.max(1, box.height - headerHeight - padding - noteHeight),
  };
  if (!isInstant) return drawCopies(surface, palette, painter, node, inner, waitsAs);
  if (inner.height >= MIN_TEXT_HEIGHT)
    writeWithin(surface, room, 'No work', centre, inner.y + inner.height / 2, noteStyle);
  return [];
}

/** A heading followed by details. */
export function describeNode(node: PicturedNode): string[] {
  const { name, copies, visits, isCritical, isAssumed, isInstant } = node;
  const states = rollups(
    copies,
    ({ length }) => length,
    ({ state }) => copyStyles[state].label,
  );
  return [
    copies.length > 1 ? `${name}, ${copies.length} copies` : name,
    states.map(([label, count]) => (copies.length > 1 ? `${label}: ${count}` : label)).join(', '),
    ...(isInstant ? ['Stands for no work'] : []),
    ...(visits > 1 ? [`Pass ${visits}`] : []),
    ...(isCritical ? ['On the critical path'] : []),
    ...(isAssumed ? ['Some of its numbers are assumed'] : []),
  ];
}
