import type { Queue } from '../../../../engine/contract/scene.ts';
import type { QueuesScene } from '../../../../engine/contract/scene.ts';
import { BLUE } from '../../drawing/draw/palette.ts';
import { circle, roundedRect } from '../../drawing/draw/shapes.ts';
import type { Rect, Surface } from '../../drawing/draw/surface.ts';
import { textWidth } from '../../drawing/draw/text.ts';
import { writeWithin } from '../../drawing/draw/labels.ts';
import { formatCount, formatNumber } from '../../../common/format.ts';
import type { DrawnPanel, Panel, PanelContext } from './panel.ts';

const MIN_ROW_HEIGHT = 15;
const MAX_ROW_HEIGHT = 40;
const MIN_SLOTS = 20;
const COUNT_WIDTH = 92;
const SERVER_PITCH = 14;

function describeQueue({ name, length, capacity, busy, servers }: Queue): string[] {
  const lines = [name, `${formatNumber(length)} waiting`];
  if (capacity !== undefined && Number.isFinite(capacity)) lines.push(`capacity ${formatNumber(capacity)}`);
  if (busy !== undefined)
    lines.push(servers === undefined ? `${busy} in service` : `${busy} of ${servers} busy`);
  return lines;
}

/** Jobs line up towards the servers on the right: as single tiles while they fit, otherwise as a bar. */
function drawWaiting(
  surface: Surface,
  { palette }: PanelContext,
  track: Rect,
  length: number,
  slots: number,
): void {
  const pitch = track.width / slots;
  const right = track.x + track.width;
  surface.path({ fill: palette.grid }, (path) => roundedRect(path, track, 3));
  surface.path({ fill: palette.muted }, (path) => {
    if (pitch < 4) return path.rect(right - length * pitch, track.y, length * pitch, track.height);
    for (let job = 1; job <= length; job++)
      roundedRect(path, { ...track, x: right - job * pitch + 1.5, width: pitch - 1.5 }, 2);
  });
}

function drawServers(
  surface: Surface,
  { palette }: PanelContext,
  box: Rect,
  { busy = 0, servers }: Queue,
): void {
  const y = box.y + box.height / 2;
  const count = Math.max(busy, servers ?? 0);
  if (count * SERVER_PITCH > box.width)
    return surface.text(servers ? `${busy}/${servers} busy` : `${busy} busy`, box.x, y, {
      fill: palette.ink,
    });
  for (let server = 0; server < count; server++) {
    const style = server < busy ? { fill: palette.series[BLUE] } : { stroke: palette.soft };
    surface.path(style, (path) => circle(path, box.x + (server + 0.5) * SERVER_PITCH, y, 5));
  }
}

function drawQueues(surface: Surface, rect: Rect, context: PanelContext, scene: QueuesScene): DrawnPanel {
  const { palette } = context;
  const queues = scene.queues.slice(0, Math.max(1, Math.floor(rect.height / MIN_ROW_HEIGHT)));
  const rowHeight = Math.min(MAX_ROW_HEIGHT, rect.height / queues.length);
  const nameWidth = Math.min(0.3 * rect.width, Math.max(...queues.map(({ name }) => textWidth(name)))) + 4;
  const countWidth = rect.width < 420 ? COUNT_WIDTH / 2 : COUNT_WIDTH;
  const mostServers = Math.max(...queues.map(({ servers = context.data.n }) => servers));
  const serverWidth = Math.min(0.25 * rect.width, SERVER_PITCH * mostServers);
  // The shared scale doubles when a queue outgrows it.
  const longest = Math.max(MIN_SLOTS, ...queues.map(({ length }) => length));
  const slots = MIN_SLOTS * 2 ** Math.ceil(Math.log2(longest / MIN_SLOTS));
  const areas = queues.map((queue, index) => {
    const row = { ...rect, y: rect.y + index * rowHeight, height: rowHeight };
    const y = row.y + rowHeight / 2;
    const x = rect.x + nameWidth + countWidth;
    const track = {
      x,
      y: y - 0.32 * rowHeight,
      width: rect.width - nameWidth - countWidth - serverWidth - 8,
      height: 0.64 * rowHeight,
    };
    const count = formatNumber(queue.length) + (countWidth === COUNT_WIDTH ? ' waiting' : '');
    writeWithin(surface, nameWidth, queue.name, rect.x, y, { fill: palette.ink });
    surface.text(count, x - 6, y, { fill: palette.soft, anchor: 'end' });
    drawWaiting(surface, context, track, queue.length, slots);
    drawServers(surface, context, { ...row, x: x + track.width + 6, width: serverWidth }, queue);
    return { rect: row, agent: queue.agent, describe: () => describeQueue(queue) };
  });
  return {
    areas,
    legend: [
      { label: 'Waiting', mark: 'box', colour: palette.soft },
      { label: 'Busy', mark: 'symbol', colour: palette.ink },
      { label: 'Idle', mark: 'outline', colour: palette.soft },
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
  minHeight: MIN_ROW_HEIGHT * Math.min(10, scene.queues.length) + 4,
  maxHeight: Math.max(MAX_ROW_HEIGHT, 26 * scene.queues.length),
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
