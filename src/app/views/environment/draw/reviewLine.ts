/** One queue in the order of service, with a disc for each item, and its servers at the front. */
import { greatest, interpolateObject, max, sort, sum } from 'd3';
import type { Queue, QueueItem, QueuesScene } from '../../../../engine/contract/scene.ts';
import { formatCount, formatNumber, formatQuantity, labelWithUnit } from '../../../common/format.ts';
import { writeWithin } from '../../drawing/draw/labels.ts';
import { BLUE, hueColours, type Palette, resolveColour } from '../../drawing/draw/palette.ts';
import { arrow, circle, roundedRect, segment } from '../../drawing/draw/shapes.ts';
import { clamp, type Rect, type Surface } from '../../drawing/draw/surface.ts';
import { textWidth } from '../../drawing/draw/text.ts';
import {
  agentArea,
  boxAround,
  type DrawnPanel,
  type HitArea,
  type Panel,
  type PanelContext,
} from './panel.ts';
import {
  type Circle,
  type Disc,
  listDesks,
  placeHeld,
  placeServer,
  placeWaiting,
  type RadiusOf,
} from './queueLayout.ts';
import { counterparts, countStyles, ScenePainter } from './scenePainter.ts';

type Measure = NonNullable<QueuesScene['size']>;

/** The lines above and below the discs. */
const HEADER_HEIGHT = 24;
const FOOTER_HEIGHT = 22;
const GAP = 8;
/** The share of the width that the servers take. */
const SERVER_SHARE = 0.27;
const MAX_PITCH = 30;
/** The bounds of the smallest disc's radius, which grows with the room for each place in line. */
const DOT_RADII = [3, 5] as const;
/** The radius of an item of the full size, as a share of the lane's shorter side. */
const FULL_RADIUS_SHARE = 0.27;
/** All discs shrink once they would cover more than this share of the lane. */
const MAX_COVER = 0.36;
const ARC = { width: 5, head: 18 };
/** A server with a cross is larger: its radius is this share of its desk's width. */
const MEDICAL_RADIUS_SHARE = 0.2;
/** The share of its cell that such a desk takes, which sets neighbouring pairs apart. */
const PAIR_SHARE = 0.88;
const FONT = { size: 14, bold: true };
const TEAM_LABEL = 'Team member (work not shown)';

interface Scale {
  /** From one place in line to the next. */
  pitch: number;
  radiusOf: RadiusOf;
}

const sizeOf = ({ size = 0 }: QueueItem): number => size;

/** One scale for the queues of all compared runs. A disc's area is its item's size, down to a dot. */
function findScale(queues: readonly Queue[], fullSize: number, lane: Rect): Scale {
  const places = Math.max(1, ...queues.map(({ length }) => length));
  const pitch = Math.min(MAX_PITCH, lane.width / places);
  const largest = max(queues, ({ items = [] }) => max(items, sizeOf)) ?? 0;
  const total = max(queues, ({ items = [] }) => sum(items, sizeOf)) ?? 0;
  const fullRadius = FULL_RADIUS_SHARE * Math.min(lane.width, lane.height);
  const areaPerUnit = Math.min(
    (Math.PI * fullRadius ** 2) / (Math.max(fullSize, largest) || 1),
    (MAX_COVER * lane.width * lane.height) / (total || 1),
  );
  const dotRadius = clamp(pitch / 3, ...DOT_RADII);
  return {
    pitch,
    radiusOf: (item) => Math.max(dotRadius, Math.sqrt((areaPerUnit * sizeOf(item)) / Math.PI)),
  };
}

/** Writes an item's text above the crowd, with a line down to its disc. */
function drawCallout(
  surface: Surface,
  palette: Palette,
  lane: Rect,
  named: Disc,
  crowd: readonly Disc[],
): void {
  const { text = '', style } = named.item;
  const half = Math.min(lane.width, textWidth(text, FONT)) / 2;
  const x = clamp(named.x, lane.x + half, lane.x + lane.width - half);
  const under = crowd.filter((disc) => Math.abs(disc.x - x) <= half + disc.radius);
  const bottom = Math.max(lane.y, Math.min(named.y, ...under.map((disc) => disc.y - disc.radius)) - GAP);
  const fill = resolveColour(palette, hueColours[style.colour]);
  surface.path({ stroke: fill, width: 1.5 }, (path) =>
    segment(path, named.x, bottom, named.x, named.y - named.radius),
  );
  writeWithin(surface, lane.width, text, x, bottom - HEADER_HEIGHT / 2, { ...FONT, fill, anchor: 'middle' });
}

/** An arc from `startX`, over the queue, to an item that has gone ahead. */
function drawOvertaking(
  surface: Surface,
  palette: Palette,
  lane: Rect,
  startX: number,
  target: Disc,
  text: string,
): void {
  const colour = resolveColour(palette, hueColours[target.item.style.colour]);
  const start = { x: Math.max(lane.x + ARC.width / 2, startX), y: lane.y + 0.35 * lane.height };
  const reach = Math.SQRT1_2 * (target.radius + 1);
  const tip = { x: target.x - reach, y: target.y - reach };
  // With this control point, the quadratic curve's highest point is at `top`.
  const top = Math.min(lane.y, tip.y - GAP);
  const control = {
    x: start.x + (tip.y > start.y ? 0.6 : 0.15) * (tip.x - start.x),
    y: top - Math.sqrt((start.y - top) * (tip.y - top)),
  };
  const headShare = ARC.head / Math.hypot(tip.x - control.x, tip.y - control.y);
  const neck = interpolateObject(tip, control)(0.9 * headShare);
  surface.path({ stroke: colour, width: ARC.width }, (path) => {
    path.moveTo(start.x, start.y);
    path.quadraticCurveTo(control.x, control.y, neck.x, neck.y);
  });
  surface.path({ fill: colour }, (path) => arrow(path, control.x, control.y, tip.x, tip.y, ARC.head));
  const half = Math.min(lane.width, textWidth(text, FONT)) / 2;
  const textX = clamp((start.x + tip.x) / 2, lane.x + half, lane.x + lane.width - half);
  writeWithin(surface, lane.width, text, textX, lane.y - HEADER_HEIGHT / 2 - 3, {
    ...FONT,
    fill: colour,
    anchor: 'middle',
  });
}

/** A desk in the middle of its cell, no wider than two discs. */
function fitPair(cell: Rect): Rect {
  const height = PAIR_SHARE * cell.height;
  const width = Math.min(PAIR_SHARE * cell.width, 2 * height);
  return { x: cell.x + (cell.width - width) / 2, y: cell.y + (cell.height - height) / 2, width, height };
}

function drawMedicalCross(surface: Surface, { x, y, radius }: Circle, stroke: string): void {
  const arm = 0.5 * radius;
  surface.path({ stroke, width: 0.3 * radius }, (path) => {
    segment(path, x - arm, y, x + arm, y);
    segment(path, x, y - arm, x, y + arm);
  });
}

/**
 * The servers under their title, each a disc that is hollow while idle, and grey if its item is unknown (undefined).
 * Returns it and that of the item held.
 */
function drawServers(
  surface: Surface,
  palette: Palette,
  area: Rect,
  title: string,
  serving: readonly (QueueItem | null | undefined)[],
  { radiusOf }: Scale,
  isMedical = false,
): { seat: Circle; held: Disc | null }[] {
  surface.path({ fill: palette.grid, opacity: 0.5 }, (path) => roundedRect(path, area, 8));
  writeWithin(surface, area.width, title, area.x + area.width / 2, area.y + HEADER_HEIGHT / 2 + 1, {
    ...FONT,
    fill: palette.ink,
    anchor: 'middle',
  });
  const floor = {
    x: area.x + GAP / 2,
    y: area.y + HEADER_HEIGHT,
    width: Math.max(1, area.width - 1.5 * GAP),
    height: Math.max(1, area.height - HEADER_HEIGHT - GAP),
  };
  return listDesks(serving.length, floor).map((cell, server) => {
    const item = serving[server];
    const desk = isMedical ? fitPair(cell) : cell;
    const seat = placeServer(desk, isMedical ? MEDICAL_RADIUS_SHARE : undefined);
    const fill = item ? palette.series[BLUE] : palette.soft;
    surface.path(item === null ? { stroke: palette.soft } : { fill }, (path) =>
      circle(path, seat.x, seat.y, seat.radius),
    );
    // A cross in a hollow disc would resemble the mark of a crash.
    if (isMedical && item) drawMedicalCross(surface, seat, palette.paper);
    return { seat, held: item ? placeHeld(item, radiusOf, desk, seat) : null };
  });
}

/** The queue's length, and an arrow towards its front. */
function drawFooter(surface: Surface, { ink, soft }: Palette, lane: Rect, text: string): void {
  const y = lane.y + lane.height + FOOTER_HEIGHT / 2;
  const [tail, head] = [lane.x + textWidth(text, FONT) + GAP, lane.x + lane.width];
  writeWithin(surface, lane.width, text, lane.x, y, { ...FONT, fill: ink });
  if (tail + GAP < head)
    surface.path({ fill: soft, stroke: soft, width: 1.5 }, (path) => arrow(path, tail, y, head, y, 8));
}

/** A disc that is wide enough says what it is. */
const textInside = ({ item: { style }, radius }: Disc): string =>
  textWidth(style.label, FONT) + 2 * GAP < 2 * radius ? style.label : '';

function toHitArea({ item, x, y, radius }: Disc, { label, unit }: Measure): HitArea {
  return {
    rect: boxAround({ x, y, radius }),
    describe: () => [item.name, item.style.label, `${label}: ${formatQuantity(sizeOf(item), unit)}`],
  };
}

function drawReviewLine(
  surface: Surface,
  rect: Rect,
  context: PanelContext,
  scene: QueuesScene,
  size: Measure,
): DrawnPanel {
  const { palette } = context;
  const [{ items = [], serving = [], servers = serving.length, length, overtaking, agents }] = scene.queues;
  const serversWidth = SERVER_SHARE * rect.width;
  const serverArea = { ...rect, x: rect.x + rect.width - serversWidth, width: serversWidth };
  const lane = {
    x: rect.x,
    y: rect.y + HEADER_HEIGHT,
    width: Math.max(1, rect.width - serversWidth - GAP),
    height: Math.max(1, rect.height - HEADER_HEIGHT - FOOTER_HEIGHT),
  };
  const scenes = counterparts(context, scene);
  const fullSize = max(scenes, (one) => one.size?.max) ?? size.max;
  const scale = findScale(
    scenes.map(({ queues }) => queues[0]),
    fullSize,
    lane,
  );

  const serversText = formatCount(servers, scene.serverLabel ?? 'server');
  const alive = context.data.aliveAt(context.time);
  const crashed = sum(agents ?? [], (agent) => Number(alive[agent] === 0));
  const staffText = formatCount(servers - crashed, scene.serverLabel ?? 'server');
  // Agents without an entry in `serving` are a team, whose items stay in the queue until they are answered.
  const team = serving.length === 0 ? (agents ?? []) : [];
  const seated = team.length > 0 ? team.map((agent) => (alive[agent] === 0 ? null : undefined)) : serving;
  const waitingText = `${formatNumber(length)} waiting${team.length > 0 ? ' or in progress' : ''}`;
  const desks = drawServers(surface, palette, serverArea, staffText, seated, scale, scene.isMedical);
  const glide = (disc: Disc): Disc => ({
    ...disc,
    ...context.motion?.place(`${scene.label} ${disc.item.id}`, disc),
  });
  const held = desks.flatMap((desk) => desk.held ?? []).map(glide);
  const waiting = placeWaiting(items, scale.radiusOf, scale.pitch, lane).map(glide);
  const named = greatest(
    waiting.filter(({ item }) => item.text),
    ({ item }) => sizeOf(item),
  );
  const painter = new ScenePainter(surface, palette);
  for (const disc of sort([...held, ...waiting], ({ radius }) => -radius))
    painter.drawDisc(disc, disc.radius, disc.item.style, disc === named ? '' : textInside(disc));
  const ahead = [...held, ...waiting].find(({ item }) => item.id === overtaking?.id);
  if (overtaking && ahead) {
    const startX = lane.x + lane.width - (overtaking.from + 1) * scale.pitch;
    // The arc stops in front of the servers, so that it covers none of them.
    const target = held.includes(ahead)
      ? { ...ahead, x: serverArea.x, y: lane.y + lane.height / 4, radius: 0 }
      : ahead;
    drawOvertaking(surface, palette, lane, startX, target, overtaking.text);
  } else if (named) drawCallout(surface, palette, lane, named, waiting);
  drawFooter(surface, palette, lane, waitingText);

  const shown = countStyles(items.map(({ style }) => style));
  const inOrder = [...held, ...sort(waiting, ({ item }) => item.at)];
  return {
    areas: [
      ...desks.flatMap(({ seat }, server) => agentArea(context, agents?.[server], seat)),
      ...inOrder.map((disc) => toHitArea(disc, size)),
    ],
    legend: [
      ...sort(painter.discLegend, ({ label }) => label),
      ...(team.length > 0 ? [{ label: TEAM_LABEL, mark: 'symbol', colour: palette.soft } as const] : []),
      { label: `Area: ${size.label.toLowerCase()}`, mark: 'sizes', colour: palette.soft },
    ],
    description: `${[staffText, waitingText, overtaking?.text, shown && `Shown: ${shown}`].filter(Boolean).join('. ')}.`,
    note: seated.length < servers ? `Showing ${seated.length} of ${serversText}.` : '',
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
