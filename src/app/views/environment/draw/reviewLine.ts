/** One queue in the order of service, with a bar for each item, and its servers at the front. */
import { greatest, groups, max } from 'd3';
import type { QueueItem, QueuesScene } from '../../../../engine/contract/scene.ts';
import { formatCount, formatNumber, formatQuantity, labelWithUnit } from '../../../common/format.ts';
import { writeWithin } from '../../drawing/draw/labels.ts';
import { BLUE, hueColours, resolveColour } from '../../drawing/draw/palette.ts';
import { arrow, circle, roundedRect, segment } from '../../drawing/draw/shapes.ts';
import { clamp, type Rect, type Surface } from '../../drawing/draw/surface.ts';
import { textWidth } from '../../drawing/draw/text.ts';
import type { DrawnPanel, HitArea, Panel, PanelContext } from './panel.ts';
import { counterparts, countStyles, ScenePainter } from './scenePainter.ts';

type Measure = NonNullable<QueuesScene['size']>;

/** The lines above and below the bars. */
const HEADER_HEIGHT = 20;
const FOOTER_HEIGHT = 26;
const GAP = 8;
/** The shares of the width that the servers may take. */
const MIN_SERVER_SHARE = 0.25;
const MAX_SERVER_SHARE = 0.55;
const MIN_PITCH = 9;
const MAX_PITCH = 24;
const MIN_BAR_HEIGHT = 8;
/** How an item's size maps to the height of its bar. */
const SCALES = {
  linear: { transform: (size: number) => size, note: '' },
  log: { transform: Math.log1p, note: ', log scale' },
  sqrt: { transform: Math.sqrt, note: ', root scale' },
};
const FONT = { size: 14, bold: true };

interface Bar {
  item: QueueItem;
  box: Rect;
}

/** Divides the line into columns, with the front on the right. Where several items share a column, the largest is shown. */
function placeWaiting(items: readonly QueueItem[], places: number, line: Rect): [QueueItem, Rect][] {
  const pitch = clamp(line.width / places, MIN_PITCH, MAX_PITCH);
  const columns = Math.max(1, Math.floor(line.width / pitch + 1e-9));
  const columnOf = ({ at }: QueueItem): number => Math.floor(at * Math.min(1, columns / places));
  return groups(items, columnOf).map(([column, sharing]) => [
    greatest(sharing, ({ size = 0 }) => size) ?? sharing[0],
    { ...line, x: line.x + line.width - (column + 1) * pitch, width: 0.8 * pitch },
  ]);
}

/** Names the tallest waiting item that has a text. */
function labelTallest(surface: Surface, { palette }: PanelContext, line: Rect, bars: readonly Bar[]): void {
  const tallest = greatest(
    bars.filter(({ item }) => item.text),
    ({ box }) => box.height,
  );
  if (!tallest?.item.text) return;
  const { text, style } = tallest.item;
  const half = Math.min(line.width, textWidth(text, FONT)) / 2;
  const middle = tallest.box.x + tallest.box.width / 2;
  const x = clamp(middle, line.x + half, line.x + line.width - half);
  const under = bars.filter(({ box }) => box.x < x + half && box.x + box.width > x - half);
  const y = Math.min(...under.map(({ box }) => box.y)) - HEADER_HEIGHT / 2;
  const fill = style.colour === 'grey' ? palette.soft : resolveColour(palette, hueColours[style.colour]);
  surface.path({ stroke: fill }, (path) =>
    segment(path, middle, y + HEADER_HEIGHT / 2 - 2, middle, tallest.box.y),
  );
  writeWithin(surface, line.width, text, x, y, { ...FONT, fill, anchor: 'middle' });
}

function drawReviewLine(
  surface: Surface,
  rect: Rect,
  context: PanelContext,
  scene: QueuesScene,
  size: Measure,
): DrawnPanel {
  const { palette } = context;
  const [{ items = [], serving = [], servers = serving.length, length }] = scene.queues;
  // Compared runs share the scales of both axes and the width of the servers' area.
  const scenes = counterparts(context, scene);
  const places = Math.max(1, ...scenes.map(({ queues }) => queues[0].length));
  const shownItems = scenes.flatMap(({ queues: [one] }) => [...(one.items ?? []), ...(one.serving ?? [])]);
  const fullSize = Math.max(
    ...scenes.map((one) => one.size?.max ?? 0),
    max(shownItems, (item) => item?.size) ?? 0,
  );
  const serverCount = max(scenes, ({ queues }) => queues[0].serving?.length) ?? 0;
  const serverAreaWidth = clamp(
    MIN_PITCH * serverCount + GAP,
    MIN_SERVER_SHARE * rect.width,
    MAX_SERVER_SHARE * rect.width,
  );
  const serverArea = { ...rect, x: rect.x + rect.width - serverAreaWidth, width: serverAreaWidth };
  const line = {
    x: rect.x,
    y: rect.y + HEADER_HEIGHT,
    width: Math.max(1, serverArea.x - rect.x - GAP),
    height: Math.max(MIN_BAR_HEIGHT, rect.height - HEADER_HEIGHT - FOOTER_HEIGHT),
  };
  const floor = line.y + line.height;
  const { transform, note } = SCALES[size.scale ?? 'linear'];
  function toBar([item, column]: [QueueItem, Rect]): Bar {
    const share = clamp(transform(item.size ?? 0) / transform(fullSize), 0, 1) || 0;
    const height = MIN_BAR_HEIGHT + share * (line.height - MIN_BAR_HEIGHT);
    return { item, box: { ...column, y: floor - height, height } };
  }

  const ink = { ...FONT, fill: palette.ink };
  const footerY = floor + FOOTER_HEIGHT / 2;
  const waitingText = `${formatNumber(length)} waiting`;
  const serversText = formatCount(servers, scene.serverLabel ?? 'server');
  surface.path({ fill: palette.grid, opacity: 0.5 }, (path) => roundedRect(path, serverArea, 8));
  writeWithin(
    surface,
    serverArea.width,
    serversText,
    serverArea.x + serverArea.width / 2,
    rect.y + HEADER_HEIGHT / 2 + 1,
    {
      ...ink,
      anchor: 'middle',
    },
  );
  writeWithin(surface, line.width, waitingText, line.x, footerY, ink);
  const tail = line.x + textWidth(waitingText, FONT) + GAP;
  if (tail + GAP < line.x + line.width)
    surface.path({ fill: palette.soft, stroke: palette.soft, width: 1.5 }, (path) =>
      arrow(path, tail, footerY, line.x + line.width, footerY, 8),
    );

  const pitch = Math.min(MAX_PITCH, (serverArea.width - GAP) / Math.max(1, serving.length));
  const served = serving.flatMap((item, server) => {
    const x = serverArea.x + serverArea.width / 2 + (server - (serving.length - 1) / 2) * pitch;
    surface.path(item ? { fill: palette.series[BLUE] } : { stroke: palette.soft }, (path) =>
      circle(path, x, footerY, 0.4 * pitch),
    );
    return item ? toBar([item, { ...line, x: x - 0.35 * pitch, width: 0.7 * pitch }]) : [];
  });
  const waiting = placeWaiting(items, places, line).map(toBar);
  const painter = new ScenePainter(surface, palette);
  const areas = [...served, ...waiting].map(({ item, box }): HitArea => {
    painter.drawTile(box, item.style, '');
    const measure = `${size.label}: ${formatQuantity(item.size ?? 0, size.unit)}`;
    return { rect: box, describe: () => [item.name, item.style.label, measure] };
  });
  labelTallest(surface, context, line, waiting);
  const axis = `↑ ${size.label}${note}`;
  writeWithin(surface, line.width, axis, line.x, rect.y + HEADER_HEIGHT / 2, { fill: palette.soft });

  const shown = countStyles(waiting.map(({ item }) => item.style));
  return {
    areas,
    legend: painter.legend,
    description: `${[serversText, waitingText, shown && `Shown: ${shown}`].filter(Boolean).join('. ')}.`,
    note: serving.length < servers ? `Showing ${serving.length} of ${serversText}.` : '',
  };
}

export const reviewLinePanel = (context: PanelContext, scene: QueuesScene, size: Measure): Panel => ({
  title: scene.label,
  minHeight: 90,
  maxHeight: 320,
  draw: (surface, rect) => drawReviewLine(surface, rect, context, scene, size),
  table: () => ({
    headers: ['Place', 'Item', 'Kind', labelWithUnit(size.label, size.unit)],
    rows: scene.queues.flatMap(({ items = [], serving = [] }) => {
      const toRow = (place: string, item: QueueItem) => [place, item.name, item.style.label, item.size ?? ''];
      return [
        ...serving.flatMap((item) => (item ? [toRow('in service', item)] : [])),
        ...items.map((item) => toRow(`${item.at + 1}`, item)),
      ];
    }),
  }),
});
