/**
 * One node of a workflow: its name above the stack of its copies. A copy is one of the node's parallel instances,
 * drawn as a bar of its time. Critical means on the critical path, and `waitsAs` is the state in whose style a copy's
 * waiting time is drawn.
 */
import { maxIndex, rollups } from 'd3';
import {
  type CopyState,
  copyStyles,
  countCopies,
  describeOverflow,
  type PicturedCopy,
  type PicturedNode,
} from '../../../../../engine/contract/workflowPicture.ts';
import { formatQuantity } from '../../../../common/format.ts';
import { fitLabel, writeWithin } from '../../../drawing/draw/labels.ts';
import { ORANGE, type Palette } from '../../../drawing/draw/palette.ts';
import { roundedRect, segment } from '../../../drawing/draw/shapes.ts';
import { clamp, FONT_SIZE, overlaps, type Rect, type Surface } from '../../../drawing/draw/surface.ts';
import { drawFittedText, type ScenePainter } from '../scenePainter.ts';
import { captionOfJunction } from './captions.ts';
import { BOX_PADDING, HEADER_HEIGHT, NOTE_HEIGHT } from './geometry.ts';
import { fitName, NAME_MARGIN } from './names.ts';

export const CRITICAL_WIDTH = 3;
/** Copies that would be lower than this are stacked in several columns. */
const MIN_COPY_HEIGHT = 3;
/** Below the name, a box needs this height for a note as well as its copies. */
const MIN_NOTED_HEIGHT = 26;
const MIN_WRAPPED_HEIGHT = 36;
const WRAPPED_HEADER_HEIGHT = 28;
const MIN_TEXT_HEIGHT = 11;
/** In a cell at least this high, a copy is a disc followed by a slimmer bar. */
const MIN_LANE_HEIGHT = 18;
const MIN_LANE_ASPECT = 4.5;
const LANE_BAR_SHARE = 0.58;
const LANE_RADIUS_SHARE = 0.44;
/** A box that is at most this much wider than high can be drawn as a disc. */
const MAX_DISC_ASPECT = 1.15;
/** The most that the label under the mean times takes. */
const BARRIER_LABEL_HEIGHT = 28;
const MAX_REDONE_WIDTH = 28;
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

const formatSeconds = (seconds: number): string => formatQuantity(Number(seconds.toPrecision(2)), 's');

function styleOf({
  state,
  isCritical,
  result,
  rejects,
  redone,
}: PicturedCopy): (typeof copyStyles)[keyof typeof copyStyles] {
  if (rejects !== undefined) return copyStyles.checked;
  if (result === 'wrong' && redone?.at(-1) === 'caught') return copyStyles.stillWrong;
  return copyStyles[result ?? (isCritical ? 'critical' : state)];
}

/** The words on a copy's bar. */
function labelCopy(
  { isCritical, seconds, result, rejects }: PicturedCopy,
  showsWaits: boolean,
): string | undefined {
  if (rejects !== undefined) return rejects > 0 ? `rejects ${rejects}` : 'OK';
  if (result) return undefined;
  const time = isCritical && seconds ? formatSeconds(seconds) : undefined;
  return time && showsWaits ? `slowest: ${time}` : time;
}

/** A tile at the left of a copy's bar for each of its results that was sent back. Returns the rest of the bar. */
function drawRedone(painter: ScenePainter, { redone = [] }: PicturedCopy, bar: Rect): Rect {
  const step = Math.min(MAX_REDONE_WIDTH, bar.width / (redone.length + 1));
  for (const [pass, style] of redone.entries())
    painter.drawTile({ ...bar, x: bar.x + pass * step, width: Math.max(1, step - 2) }, copyStyles[style]);
  return { ...bar, x: bar.x + redone.length * step, width: bar.width - redone.length * step };
}

/** Behind a limit, the last copy to end need not be slow. */
const hasStraggler = (copies: readonly PicturedCopy[]): boolean =>
  copies.some(({ idleShare }) => idleShare) && !copies.some(({ waitShare }) => waitShare);

const measureLane = ({ width, height }: Rect): number => Math.min(height, width / MIN_LANE_ASPECT);

/** The bar of a lane, to the right of its disc. */
function trackOf(cell: Rect): Rect {
  const size = measureLane(cell);
  const height = Math.min(size, LANE_BAR_SHARE * cell.height);
  return { x: cell.x + size, y: cell.y + (cell.height - height) / 2, width: cell.width - size, height };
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
  const hasLanes = cells.length > 1 && measureLane(cells[0]) >= MIN_LANE_HEIGHT;
  const bars = hasLanes ? cells.map(trackOf) : cells;
  surface.path({ stroke: palette.grid }, (path) => {
    for (const bar of bars) roundedRect(path, bar, Math.min(4, bar.height / 6));
  });
  const showsWaits = hasStraggler(copies);
  const fastest = maxIndex(copies, ({ idleShare }) => idleShare);
  for (const [i, copy] of copies.entries()) {
    const { state, progress = 1, waitShare = 0, idleShare = 0 } = copy;
    const { x, y, width, height } = drawRedone(painter, copy, bars[i]);
    const radius = LANE_RADIUS_SHARE * measureLane(cells[i]);
    if (hasLanes) painter.drawDisc({ x: rect.x + radius, y: y + height / 2 }, radius, styleOf(copy));
    if (state === 'idle') continue;
    const slice = (from: number, share: number): Rect => ({
      ...bars[i],
      x: x + from * width,
      width: Math.max(1, share * width),
    });
    // A waiting copy gets a short stub, because a full bar would look finished.
    const end = WAITING.includes(state) ? Math.min(height / width, 0.5) : progress;
    if (waitShare > 0) painter.drawTile(slice(0, waitShare), copyStyles[waitsAs]);
    if (showsWaits && idleShare > 0)
      painter.drawTile(slice(end, idleShare), copyStyles.early, i === fastest ? 'waits' : '');
    painter.drawTile(slice(waitShare, end - waitShare), styleOf(copy), labelCopy(copy, showsWaits));
  }
  return cells;
}

/** A disc for each copy of the current run, beside the mean time of its rank and the wait that follows. Returns the cells. */
function drawMeanTimes(
  surface: Surface,
  palette: Palette,
  painter: ScenePainter,
  { copies }: PicturedNode,
  means: readonly number[],
  rect: Rect,
): Rect[] {
  const labelHeight = Math.min(BARRIER_LABEL_HEIGHT, 0.12 * rect.height);
  const height = rect.height - labelHeight;
  const cells = stack(copies.length, { ...rect, height });
  const slowest = means[means.length - 1];
  for (const [rank, cell] of cells.entries()) {
    const size = Math.min(cell.height, cell.width / 7);
    const middle = cell.y + cell.height / 2;
    const radius = LANE_RADIUS_SHARE * size;
    painter.drawDisc({ x: cell.x + radius, y: middle }, radius, styleOf(copies[rank]));
    const track = { x: cell.x + size, y: middle - size / 2, width: cell.width - size, height: size };
    const width = (track.width * means[rank]) / slowest;
    if (rank === cells.length - 1) {
      painter.drawTile(track, { label: '', colour: 'ink' }, `slowest: mean ${formatSeconds(slowest)}`);
      continue;
    }
    const wait = { ...track, x: track.x + width, width: track.width - width };
    painter.drawTile(wait, copyStyles.early, rank === 0 ? 'waits' : '');
    painter.drawTile({ ...track, width }, { label: 'Mean time', colour: 'grey' });
  }
  const [right, bottom] = [rect.x + rect.width, rect.y + height];
  surface.path({ stroke: palette.ink, width: CRITICAL_WIDTH }, (path) =>
    segment(path, right, rect.y, right, bottom),
  );
  drawFittedText(
    surface,
    'All wait for the slowest',
    { ...rect, y: bottom, height: labelHeight },
    palette.ink,
  );
  return cells;
}

/** Whether a node is a single plain call in a nearly square box, with free room above it for its name. */
export function fitsDisc(node: PicturedNode, box: Rect, boxes: readonly Rect[], top: number): boolean {
  const header = { ...box, y: box.y - HEADER_HEIGHT, height: HEADER_HEIGHT - 1 };
  const isPlain =
    node.copies.length === 1 && !node.isAssumed && !node.isInstant && !node.model && !node.overflow;
  const hasRoom = header.y >= top && !boxes.some((other) => overlaps(header, other));
  return (
    isPlain &&
    hasRoom &&
    box.width <= MAX_DISC_ASPECT * box.height &&
    fitName(node.name, box.width, 1) !== undefined
  );
}

/** A single call as a disc under its name. Returns its cell. */
export function drawDiscNode(
  surface: Surface,
  palette: Palette,
  painter: ScenePainter,
  node: PicturedNode,
  box: Rect,
): Rect[] {
  const [copy] = node.copies;
  const radius = Math.min(box.width, box.height) / 2;
  const centre = { x: box.x + box.width / 2, y: box.y + box.height / 2 };
  painter.drawDisc(centre, radius, styleOf(copy), copy.seconds ? formatSeconds(copy.seconds) : undefined);
  drawHeader(surface, palette, node, { ...box, y: centre.y - radius - HEADER_HEIGHT });
  return [box];
}

/** The fullest form of the name that fits: with the copies and the pass, with the copies, or alone. */
function fitHeading(
  { name, copies, visits }: PicturedNode,
  box: Rect,
): NonNullable<ReturnType<typeof fitName>> {
  const counted = copies.length > 1 ? countCopies(name, copies.length) : name;
  const forms = visits > 1 ? [`${counted}, pass ${visits}`, counted, name] : [counted, name];
  const maxLines = box.height >= MIN_WRAPPED_HEIGHT ? 2 : 1;
  for (const form of forms) {
    const fitted = fitName(form, box.width, maxLines);
    if (fitted) return fitted;
  }
  return { lines: [name], size: FONT_SIZE };
}

/** Writes the name at the top of the box, and returns the height that it takes. */
function drawHeader(surface: Surface, palette: Palette, node: PicturedNode, box: Rect): number {
  const { lines, size } = fitHeading(node, box);
  const height = lines.length > 1 ? WRAPPED_HEADER_HEIGHT : Math.min(HEADER_HEIGHT, 0.66 * box.height);
  const fontSize = height < 18 ? FONT_SIZE : size;
  const style = { fill: palette.ink, size: fontSize, bold: true, anchor: 'middle' } as const;
  for (const [i, line] of lines.entries()) {
    const linesFromMiddle = i - (lines.length - 1) / 2;
    const y = box.y + height / 2 + 1 + linesFromMiddle * (size + 1);
    writeWithin(surface, box.width - NAME_MARGIN, line, box.x + box.width / 2, y, style);
  }
  return height;
}

const OVERFLOWS = 'Overflows';

const noteOverflow = (room: number): string =>
  fitLabel(OVERFLOWS, room).text === OVERFLOWS ? OVERFLOWS : 'Too big';

/**
 * A node whose numbers are assumed, not measured, has a dashed outline, and a note unless that names its model. One that takes no time has no bars.
 * An overflow takes over both the outline and the note. Returns the cells of its copies.
 */
export function drawNode(
  surface: Surface,
  palette: Palette,
  painter: ScenePainter,
  node: PicturedNode,
  box: Rect,
  waitsAs: CopyState = 'queued',
): Rect[] {
  const { isAssumed, isInstant, overflow } = node;
  // Among parallel copies, the critical path runs through one.
  const isCritical = node.isCritical && node.copies.length === 1;
  const stress = overflow ? palette.series[ORANGE] : isCritical && palette.ink;
  const outline = node.copies.length > 1 && !isAssumed ? palette.grid : palette.soft;
  surface.path(
    {
      fill: palette.paper,
      stroke: stress || outline,
      width: stress ? CRITICAL_WIDTH : 1,
      dash: isAssumed && !stress ? [4, 3] : undefined,
    },
    (path) => roundedRect(path, box, 7),
  );
  const headerHeight = drawHeader(surface, palette, node, box);
  const centre = box.x + box.width / 2;
  const padding = Math.min(BOX_PADDING, 0.12 * box.height, 0.1 * box.width);
  const room = box.width - NAME_MARGIN;
  const note = overflow ? noteOverflow(room) : (node.model ?? (isAssumed && 'Assumed'));
  const noteHeight = note && box.height - headerHeight >= MIN_NOTED_HEIGHT ? NOTE_HEIGHT : 0;
  const noteStyle = { fill: overflow ? palette.ink : palette.soft, anchor: 'middle' } as const;
  if (note && noteHeight > 0)
    writeWithin(surface, room, note, centre, box.y + box.height - noteHeight / 2 - 3, noteStyle);
  const inner = {
    x: box.x + padding,
    y: box.y + headerHeight,
    width: box.width - 2 * padding,
    height: Math.max(1, box.height - headerHeight - padding - noteHeight),
  };
  if (node.meanSeconds) return drawMeanTimes(surface, palette, painter, node, node.meanSeconds, inner);
  if (!isInstant) return drawCopies(surface, palette, painter, node, inner, waitsAs);
  if (inner.height >= MIN_TEXT_HEIGHT)
    writeWithin(surface, room, 'No work', centre, inner.y + inner.height / 2, noteStyle);
  return [];
}

/** A heading followed by details. */
export function describeNode(node: PicturedNode): string[] {
  const { name, copies, model, visits, isCritical, isAssumed, isInstant, overflow } = node;
  const states = rollups(
    copies,
    ({ length }) => length,
    ({ state, result }) => copyStyles[result ?? state].label,
  );
  return [
    copies.length > 1 ? `${name}, ${copies.length} copies` : name,
    states.map(([label, count]) => (copies.length > 1 ? `${label}: ${count}` : label)).join(', '),
    ...(node.meanSeconds ?? [])
      .slice(-1)
      .map((seconds) => `The slowest copy averages ${formatSeconds(seconds)}`),
    ...(overflow ? [`It ${describeOverflow(overflow.tokens, overflow.window)}`] : []),
    ...(model ? [`${model} model`] : []),
    ...(node.meeting ? [`Where its paths meet: ${captionOfJunction(node).meaning}`] : []),
    ...(isInstant ? ['Stands for no work'] : []),
    ...(visits > 1 ? [`Pass ${visits}`] : []),
    ...(isCritical ? ['On the critical path'] : []),
    ...(isAssumed ? ['Some of its numbers are assumed'] : []),
  ];
}
