/**
 * A row for each queue. From left to right, it has the name and length, a track of slots that the waiting jobs fill
 * as tiles from the right, and the servers. `counterparts` gives the same scene in every compared run, so that all
 * share one scale.
 */
import { cumsum, max, range } from 'd3';
import type { Queue, QueuesScene, SceneStyle } from '../../../../engine/contract/scene.ts';
import { BLUE } from '../../drawing/draw/palette.ts';
import { circle, roundedRect } from '../../drawing/draw/shapes.ts';
import { clamp, type Rect, type Surface } from '../../drawing/draw/surface.ts';
import { textWidth } from '../../drawing/draw/text.ts';
import { writeWithin } from '../../drawing/draw/labels.ts';
import { formatCount, formatNumber } from '../../../common/format.ts';
import type { DrawnPanel, HitArea, Panel, PanelContext } from './panel.ts';
import { counterparts, ScenePainter } from './scenePainter.ts';

const MIN_ROW_HEIGHT = 15;
const MAX_ROW_HEIGHT = 110;
/** In a lower row, the length stands beside the name. */
const TWO_LINE_HEIGHT = 40;
const TRACK_SHARE = 0.86;
const TILE_PITCH = 17;
const MIN_SERVER_PITCH = 8;
const MAX_SERVER_PITCH = 26;
const SERVERS_SHARE = 0.13;
const SCALE_HEIGHT = 14;
const GAP = 8;
const NAME_FONT = { size: 14, bold: true };
const LENGTH_FONT = { size: 14 };
const WAITING: SceneStyle = { label: 'Waiting', colour: 'grey' };

const partsOf = ({ parts, length }: Queue): NonNullable<Queue['parts']> =>
  parts ?? [{ style: WAITING, count: length }];

function describeQueue({ name, length, parts = [], capacity, busy, servers }: Queue): string[] {
  const lines = [name, `${formatNumber(length)} waiting`];
  for (const { style, count } of parts) if (count > 0) lines.push(`${style.label}: ${formatNumber(count)}`);
  if (capacity !== undefined && Number.isFinite(capacity)) lines.push(`capacity ${formatNumber(capacity)}`);
  if (busy !== undefined)
    lines.push(servers === undefined ? `${busy} in service` : `${busy} of ${servers} busy`);
  return lines;
}

/** The least round number of jobs per tile at which a queue fits its slots. */
function findJobsPerTile(length: number, slots: number): number {
  const needed = Math.max(1, length / slots);
  const power = 10 ** Math.floor(Math.log10(needed));
  return power * Math.ceil(needed / power);
}

/** The slots of a track, column by column from the servers. */
function listSlots(track: Rect): Rect[] {
  const lines = Math.max(1, Math.round(track.height / TILE_PITCH));
  const pitch = track.height / lines;
  const size = 0.88 * pitch;
  return range(lines * Math.max(1, Math.floor(track.width / pitch))).map((slot) => ({
    x: track.x + track.width - Math.floor(slot / lines) * pitch - size,
    y: track.y + track.height - (slot % lines) * pitch - size,
    width: size,
    height: size,
  }));
}

function drawServers(
  surface: Surface,
  { palette }: PanelContext,
  box: Rect,
  { busy = 0, servers }: Queue,
): void {
  const middle = box.y + box.height / 2;
  const count = Math.max(busy, servers ?? 0);
  if (count === 0) return;
  const lines = clamp(Math.round(Math.sqrt((count * box.height) / box.width)), 1, count);
  const columns = Math.ceil(count / lines);
  const pitch = Math.min(MAX_SERVER_PITCH, box.width / columns, box.height / lines);
  if (pitch < MIN_SERVER_PITCH) {
    const share = servers ? `${busy}/${servers}` : `${busy}`;
    const text = textWidth(`${share} busy`) <= box.width ? `${share} busy` : share;
    return writeWithin(surface, box.width, text, box.x, middle, { fill: palette.ink });
  }
  for (let server = 0; server < count; server++) {
    const x = box.x + ((server % columns) + 0.5) * pitch;
    const y = middle + (Math.floor(server / columns) - (Math.ceil(count / columns) - 1) / 2) * pitch;
    const style = server < busy ? { fill: palette.series[BLUE] } : { stroke: palette.soft };
    surface.path(style, (path) => circle(path, x, y, 0.4 * pitch));
  }
}

/** The widths of the parts of a row, which are the same in all rows. */
interface Columns {
  nameWidth: number;
  lengthWidth: number;
  /** Of the name and the length together. */
  labelWidth: number;
  serversWidth: number;
  /** The length stands under the name. */
  hasTwoLines: boolean;
}

function measureColumns(queues: readonly Queue[], width: number, rowHeight: number): Columns {
  const hasTwoLines = rowHeight >= TWO_LINE_HEIGHT;
  const nameWidth = Math.min(0.3 * width, max(queues, ({ name }) => textWidth(name, NAME_FONT)) ?? 0);
  const lengthWidth = Math.min(0.3 * width, textWidth('0,000 waiting', LENGTH_FONT));
  const labelWidth = hasTwoLines ? Math.max(nameWidth, lengthWidth) : nameWidth + GAP + lengthWidth;
  return { nameWidth, lengthWidth, labelWidth, serversWidth: SERVERS_SHARE * width, hasTwoLines };
}

const placeTrack = (row: Rect, { labelWidth, serversWidth }: Columns): Rect => ({
  x: row.x + labelWidth + GAP / 2,
  y: row.y + row.height / 2 - (TRACK_SHARE * row.height) / 2,
  width: row.width - labelWidth - serversWidth - 1.5 * GAP,
  height: TRACK_SHARE * row.height,
});

function drawLabels(
  surface: Surface,
  { palette }: PanelContext,
  queue: Queue,
  row: Rect,
  columns: Columns,
): void {
  const { nameWidth, lengthWidth, hasTwoLines } = columns;
  const middle = row.y + row.height / 2;
  const lineOffset = hasTwoLines ? 10 : 0;
  const lengthX = hasTwoLines ? row.x : row.x + nameWidth + GAP;
  const length = `${formatNumber(queue.length)} waiting`;
  const fill = palette.ink;
  writeWithin(surface, nameWidth, queue.name, row.x, middle - lineOffset, { ...NAME_FONT, fill });
  writeWithin(surface, lengthWidth, length, lengthX, middle + lineOffset, { ...LENGTH_FONT, fill });
}

/** A tile takes the style of the middle one of the jobs that it stands for. */
function drawJobs(
  painter: ScenePainter,
  queue: Queue,
  filledSlots: readonly Rect[],
  jobsPerTile: number,
): void {
  const parts = partsOf(queue);
  const partEnds = cumsum(parts, ({ count }) => count);
  for (const [tile, slot] of filledSlots.entries()) {
    const job = Math.min(queue.length - 1, Math.floor((tile + 0.5) * jobsPerTile));
    painter.drawTile(slot, parts.find((_, part) => job < partEnds[part])?.style);
  }
}

function drawQueues(surface: Surface, rect: Rect, context: PanelContext, scene: QueuesScene): DrawnPanel {
  const { palette } = context;
  const fitting = Math.max(1, Math.floor((rect.height - SCALE_HEIGHT) / MIN_ROW_HEIGHT));
  const queues = scene.queues.slice(0, fitting);
  const rowHeight = Math.min(MAX_ROW_HEIGHT, Math.max(1, rect.height - SCALE_HEIGHT) / queues.length);
  const columns = measureColumns(queues, rect.width, rowHeight);
  const longest = max(counterparts(context, scene), (one) => max(one.queues, ({ length }) => length)) ?? 0;
  const painter = new ScenePainter(surface, palette);
  // It comes out the same in every row, because all tracks have the same size.
  let jobsPerTile = 1;
  const areas: HitArea[] = [];
  for (const [index, queue] of queues.entries()) {
    const row = { ...rect, y: rect.y + index * rowHeight, height: rowHeight };
    drawLabels(surface, context, queue, row, columns);
    const track = placeTrack(row, columns);
    const slots = listSlots(track);
    jobsPerTile = findJobsPerTile(longest, slots.length);
    const filled = Math.ceil(queue.length / jobsPerTile);
    surface.path({ fill: palette.grid, opacity: 0.5 }, (path) => {
      for (const slot of slots.slice(filled)) roundedRect(path, slot, slot.height / 6);
    });
    drawJobs(painter, queue, slots.slice(0, filled), jobsPerTile);
    drawServers(
      surface,
      context,
      { ...track, x: track.x + track.width + GAP, width: columns.serversWidth },
      queue,
    );
    areas.push({ rect: row, agent: queue.agent, shape: 'box', describe: () => describeQueue(queue) });
  }
  if (jobsPerTile > 1) {
    const right = rect.x + rect.width - columns.serversWidth - GAP;
    const y = rect.y + rowHeight * queues.length + SCALE_HEIGHT / 2 - 2;
    const scale = `One tile is ${formatNumber(jobsPerTile)} waiting`;
    writeWithin(surface, rect.width, scale, right, y, { fill: palette.soft, anchor: 'end' });
  }
  return { areas, ...summarizeQueues(context, scene, queues, painter) };
}

function summarizeQueues(
  { palette }: PanelContext,
  scene: QueuesScene,
  queues: readonly Queue[],
  painter: ScenePainter,
): Omit<DrawnPanel, 'areas'> {
  return {
    legend: [
      ...painter.legend,
      { label: `Busy ${scene.serverLabel ?? 'server'}`, mark: 'symbol', colour: palette.series[BLUE] },
    ],
    description: queues.map((queue) => `${describeQueue(queue).join(', ')}.`).join(' '),
    note:
      queues.length < scene.queues.length
        ? `Showing ${queues.length} of ${formatCount(scene.queues.length, 'queue')}.`
        : '',
  };
}

export const queuesPanel = (context: PanelContext, scene: QueuesScene): Panel => ({
  title: scene.label,
  minHeight: MIN_ROW_HEIGHT * Math.min(10, scene.queues.length) + SCALE_HEIGHT,
  maxHeight:
    SCALE_HEIGHT + (scene.main ? MAX_ROW_HEIGHT : TWO_LINE_HEIGHT) * Math.max(1, scene.queues.length),
  draw: (surface, rect) => drawQueues(surface, rect, context, scene),
  table: () => ({
    headers: ['Queue', 'Waiting', 'Capacity', 'In service', 'Servers'],
    rows: scene.queues.map(({ name, length, capacity, busy, servers }) => [
      name,
      length,
      capacity ?? '',
      busy ?? '',
      servers ?? '',
    ]),
  }),
});
