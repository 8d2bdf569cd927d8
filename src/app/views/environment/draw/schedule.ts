/**
 * Draws the Gantt charts of a schedule scene. Each has a lane of bars for each resource, and may have flights:
 * arrows for messages between two lanes.
 */
import { greatest, max, pairs, sort, sum } from 'd3';
import type { Schedule, ScheduleScene } from '../../../../engine/contract/scene.ts';
import { drawXAxis } from '../../charts/draw/draw.ts';
import { X_AXIS_HEIGHT } from '../../charts/draw/layout.ts';
import type { LegendItem } from '../../drawing/draw/legend.ts';
import { hueColours, type Palette, resolveColour } from '../../drawing/draw/palette.ts';
import { arrow, roundedRect, segment } from '../../drawing/draw/shapes.ts';
import { clamp, type Rect, type Surface } from '../../drawing/draw/surface.ts';
import { LabelPlacer, writeWithin } from '../../drawing/draw/labels.ts';
import { textWidth, truncate } from '../../drawing/draw/text.ts';
import { formatCount, formatQuantity } from '../../../common/format.ts';
import { barOf, type Lanes, timeTicks } from '../../timeline/lanes.ts';
import { agentArea, type DrawnPanel, type HitArea, type Panel, type PanelContext } from './panel.ts';
import { counterparts, keepNumber, MAX_TEXT_SIZE, ScenePainter } from './scenePainter.ts';

/** The line above each schedule, for its label and that of its finish line. */
const HEADER_HEIGHT = 18;
const MAX_LANE_HEIGHT = 64;
const MIN_NAME_HEIGHT = 13;
/** The width that the lanes' names may take even in a narrow picture. */
const MIN_NAME_ROOM = 56;
const HEADER_FONT = { size: 13, bold: true };
const BAR_FONT = { size: 12, bold: true };
const FLIGHT_FONT = { size: 15, bold: true };

/** The height of a bar, as a share of its lane. */
const BAR_SHARE = { plain: 0.8, withFlights: 0.6 };
/** Lower lanes have no room for flights. */
const MIN_FLIGHT_LANE_HEIGHT = 24;
/** A failure whose bar is narrower than this is widened to it. */
const FAILURE_MARK_SIZE = 14;

const showsFlights = ({ flights }: Schedule, { laneHeight }: Lanes): boolean =>
  flights !== undefined && laneHeight >= MIN_FLIGHT_LANE_HEIGHT;

const measureBarHeight = (schedule: Schedule, lanes: Lanes): number =>
  lanes.laneHeight * (showsFlights(schedule, lanes) ? BAR_SHARE.withFlights : BAR_SHARE.plain);

const shortenBarText = (text: string | undefined, width: number): string | undefined =>
  text && textWidth(text, BAR_FONT) > width - 12 ? keepNumber(text) : text;

const endOf = ({ schedules, horizon }: ScheduleScene): number =>
  Math.max(horizon, max(schedules, ({ bars, finish }) => finish ?? max(bars, ({ to }) => to)) ?? 0);

const formatTime = (seconds: number): string => formatQuantity(seconds, 's');

function describeSchedule({ label, lanes, bars, finish }: Schedule): string {
  const status = finish === undefined ? 'Not finished' : `Finished at ${formatTime(finish)}`;
  const contents = `${formatCount(bars.length, 'bar')} in ${formatCount(lanes.length, 'lane')}`;
  return `${[label, contents, status].filter(Boolean).join('. ')}.`;
}

/** Names as many lanes as there is room for, those that declare `isNamed` first. A summary lane gets a rule above it. */
function drawLaneNames(surface: Surface, palette: Palette, lanes: Lanes, schedule: Schedule): void {
  const stride = Math.ceil(MIN_NAME_HEIGHT / lanes.laneHeight);
  const { plot, rect, laneHeight } = lanes;
  const fill = palette.ink;
  const named: number[] = [];
  for (const [lane, y] of sort(lanes.rows, ([one]) => !schedule.lanes[one].isNamed)) {
    const { name, label = name, isSummary, isNamed } = schedule.lanes[lane];
    const style = { fill, bold: isSummary };
    const top = y - laneHeight / 2;
    if (isSummary)
      surface.path({ stroke: fill }, (path) => segment(path, rect.x, top, plot.x + plot.width, top));
    if (label === '' || !(isNamed || lane % stride === 0)) continue;
    if (named.some((other) => Math.abs(other - lane) < stride)) continue;
    named.push(lane);
    writeWithin(surface, plot.x - rect.x - 6, label, rect.x, y, style);
  }
}

function drawBars(
  surface: Surface,
  painter: ScenePainter,
  palette: Palette,
  lanes: Lanes,
  schedule: Schedule,
): HitArea[] {
  return schedule.bars.map(({ lane, from, to, style, text }) => {
    const { name, agent } = schedule.lanes[lane];
    const bar = barOf(lanes, { agent: lane, from, to }, measureBarHeight(schedule, lanes));
    // An outline has no fill to hide the lane's line behind its text.
    if (style.isMissing) surface.path({ fill: palette.paper }, (path) => roundedRect(path, bar, 0));
    painter.drawTile(
      { ...bar, width: bar.width > 3 ? bar.width - 1 : bar.width },
      style,
      shortenBarText(text, bar.width),
      clamp(0.36 * lanes.laneHeight, BAR_FONT.size, MAX_TEXT_SIZE),
    );
    const describe = (): string[] => [
      [name, style.label, text].filter(Boolean).join(': '),
      `${formatTime(from)} to ${formatTime(to)}`,
    ];
    return { rect: bar, agent, describe };
  });
}

/** Marks the failures that ended too soon for their bars to be seen. */
function drawBriefFailures(painter: ScenePainter, lanes: Lanes, schedule: Schedule): void {
  if (lanes.laneHeight < FAILURE_MARK_SIZE) return;
  for (const { lane, from, to, style } of schedule.bars) {
    const { x, y, width, height } = barOf(
      lanes,
      { agent: lane, from, to },
      measureBarHeight(schedule, lanes),
    );
    if (style.colour === 'wrong' && style.glyph && width < FAILURE_MARK_SIZE / 2)
      painter.drawTile(
        { x: x + (width - FAILURE_MARK_SIZE) / 2, y, width: FAILURE_MARK_SIZE, height },
        style,
      );
  }
}

/** Joins one job's bars: it steps to the next lane as soon as it is ready, and runs level there while it waits. */
function drawRoute(surface: Surface, palette: Palette, lanes: Lanes, { route = [] }: Schedule): void {
  const [colour, waitColour] = [hueColours.blue, hueColours.wrong].map((hue) => resolveColour(palette, hue));
  const width = clamp(lanes.laneHeight / 12, 1, 3);
  const stops = route.map(({ lane, from, to, text }) => ({
    left: lanes.scale(from),
    right: lanes.scale(to),
    y: lanes.rows.get(lane) ?? 0,
    text,
  }));
  for (const [before, { left, y }] of pairs(stops))
    surface.path({ stroke: colour, width }, (path) => segment(path, left, before.y, left, y));
  for (const { left, right, y } of stops.filter((stop) => stop.right - stop.left >= 1))
    surface.path({ fill: waitColour }, (path) => path.rect(left, y - 1.5 * width, right - left, 3 * width));
  const longest = greatest(stops, ({ left, right }) => right - left);
  const font = { ...FLIGHT_FONT, fill: waitColour, halo: palette.paper, anchor: 'middle' } as const;
  if (!longest || textWidth(longest.text, font) > longest.right - longest.left) return;
  const top = longest.y - (BAR_SHARE.plain * lanes.laneHeight) / 2;
  surface.text(longest.text, (longest.left + longest.right) / 2, top - 0.6 * font.size, font);
}

/** Left out if its text does not fit. */
function drawBracket(surface: Surface, palette: Palette, lanes: Lanes, { bracket }: Schedule): void {
  if (!bracket) return;
  const { rect, rows, laneHeight, scale } = lanes;
  const x = scale(bracket.at) + 8;
  const top = (rows.get(bracket.lane) ?? 0) - laneHeight / 2 + 1;
  const bottom = top + bracket.count * laneHeight - 2;
  const font = [FLIGHT_FONT, BAR_FONT].find(
    (one) => x + 6 + textWidth(bracket.text, one) <= rect.x + rect.width,
  );
  if (!font) return;
  surface.path({ stroke: palette.ink, width: 2 }, (path) => {
    segment(path, x - 5, top, x, top);
    path.lineTo(x, bottom);
    path.lineTo(x - 5, bottom);
  });
  surface.text(bracket.text, x + 6, (top + bottom) / 2, { ...font, fill: palette.ink, halo: palette.paper });
}

function drawFlights(surface: Surface, palette: Palette, lanes: Lanes, schedule: Schedule): void {
  const colour = resolveColour(palette, hueColours.pink);
  const barHeight = measureBarHeight(schedule, lanes);
  const gap = lanes.laneHeight - barHeight;
  const named = new Set<string>();
  const labels: [text: string, x: number, y: number][] = [];
  for (const { lane, toLane, from, to, text } of schedule.flights ?? []) {
    const { x, y: top, width } = barOf(lanes, { agent: lane, from, to }, barHeight);
    const middle = top + barHeight / 2;
    const drop = (toLane - lane) * lanes.laneHeight;
    // A message leaves the edge of its sender's bar that faces the receiver.
    const side = drop < 0 ? -1 : 1;
    const [tail, tip] = [middle + (side * barHeight) / 2, middle + drop - (side * barHeight) / 2];
    surface.path({ fill: colour, stroke: colour, width: 1.75 }, (path) =>
      arrow(path, x, tail, x + width - 1, tip, 7),
    );
    if (!named.has(text)) labels.push([text, x + width + 6, middle + drop - (side * lanes.laneHeight) / 2]);
    named.add(text);
  }
  const style = {
    ...FLIGHT_FONT,
    size: clamp(Math.floor(gap), 11, FLIGHT_FONT.size),
    fill: colour,
    halo: palette.paper,
  };
  const right = lanes.rect.x + lanes.rect.width;
  for (const [text, x, y] of labels) if (x + textWidth(text, style) <= right) surface.text(text, x, y, style);
}

/** The line above a schedule: its heading, and if it has finished, the label of a vertical line at that time. */
function drawHeader(
  surface: Surface,
  palette: Palette,
  { rect, scale }: Lanes,
  { heading, finish, top, bottom }: { heading: string; finish?: number; top: number; bottom: number },
): void {
  const style = { ...HEADER_FONT, fill: palette.ink };
  const y = top - HEADER_HEIGHT / 2 - 1;
  const title = heading && truncate(heading, rect.width / 2, style);
  if (title) surface.text(title, rect.x, y, style);
  if (finish === undefined) return;

  const x = scale(finish);
  surface.path({ stroke: palette.ink, width: 3 }, (path) => segment(path, x, top - 2, x, bottom));
  const text = `Finished at ${formatTime(finish)}`;
  const half = textWidth(text, style) / 2;
  const titleWidth = textWidth(title, style);
  const centre = clamp(x, rect.x + titleWidth + 8 + half, rect.x + rect.width - half - 1);
  const labels = new LabelPlacer(surface, rect);
  labels.reserve({ x: rect.x, y: y - 6, width: titleWidth, height: 12 });
  if (!labels.place(text, centre, y, { ...style, anchor: 'middle' })) surface.omit?.(text);
}

/** The area to the right of the lanes' names and above the time axis. */
function layOutPlot({ schedules }: ScheduleScene, rect: Rect): Rect {
  const allLanes = schedules.flatMap(({ lanes }) => lanes);
  const widestName =
    max(allLanes, ({ name, label = name, isSummary }) => textWidth(label, { bold: isSummary })) ?? 0;
  const left = Math.min(widestName, Math.max(MIN_NAME_ROOM, 0.25 * rect.width)) + 8;
  return {
    x: rect.x + left,
    y: rect.y,
    width: Math.max(1, rect.width - left - 10),
    height: Math.max(1, rect.height - X_AXIS_HEIGHT),
  };
}

/** Leaves out an entry such as "Job 3" if its bars say "3". */
function dropNumberedEntries(legend: readonly LegendItem[], { schedules }: ScheduleScene): LegendItem[] {
  const texts = new Set(schedules.flatMap(({ bars }) => bars.map(({ text }) => text)));
  const isOnBars = ({ label }: LegendItem): boolean =>
    keepNumber(label) !== label && texts.has(keepNumber(label));
  return legend.filter((item) => !isOnBars(item));
}

function drawSchedules(
  surface: Surface,
  rect: Rect,
  context: PanelContext,
  scene: ScheduleScene,
): DrawnPanel {
  const { palette } = context;
  const { schedules } = scene;
  // Compared runs share the time axis.
  const [, ...comparedScenes] = counterparts(context, scene);
  const range = { from: scene.start ?? 0, to: max([scene, ...comparedScenes], endOf) ?? 1 };
  const plot = layOutPlot(scene, rect);
  const ticks = timeTicks(range, plot);
  const laneCount = sum(schedules, ({ lanes }) => lanes.length);
  const laneHeight = Math.max(0.5, (plot.height - HEADER_HEIGHT * schedules.length) / laneCount);
  const painter = new ScenePainter(surface, palette);
  drawXAxis(surface, palette, plot, ticks, ticks.title);

  const areas: HitArea[][] = [];
  let top = rect.y + HEADER_HEIGHT;
  for (const schedule of schedules) {
    const bottom = top + laneHeight * schedule.lanes.length;
    const rows = new Map<number, number>();
    for (const lane of schedule.lanes.keys()) rows.set(lane, top + (lane + 0.5) * laneHeight);
    surface.path({ stroke: palette.grid }, (path) => {
      for (const y of rows.values()) segment(path, plot.x, y, plot.x + plot.width, y);
    });
    const lanes = { ...range, ...ticks, rect, plot, laneHeight, rows };
    drawLaneNames(surface, palette, lanes, schedule);
    for (const [lane, { agent }] of schedule.lanes.entries())
      areas.push(agentArea(context, agent, { ...plot, y: top + lane * laneHeight, height: laneHeight }));
    areas.push(drawBars(surface, painter, palette, lanes, schedule));
    drawRoute(surface, palette, lanes, schedule);
    drawBracket(surface, palette, lanes, schedule);
    drawBriefFailures(painter, lanes, schedule);
    if (showsFlights(schedule, lanes)) drawFlights(surface, palette, lanes, schedule);
    const heading = schedules.length > 1 ? schedule.label : '';
    drawHeader(surface, palette, lanes, { heading, finish: schedule.finish, top, bottom });
    top = bottom + HEADER_HEIGHT;
  }
  return {
    areas: areas.flat(),
    legend: dropNumberedEntries(painter.legend, scene),
    description: schedules.map(describeSchedule).join(' '),
  };
}

/** Gantt charts that a module supplies, one above the other on a shared time axis. */
export function schedulePanel(context: PanelContext, scene: ScheduleScene): Panel {
  const { schedules } = scene;
  const laneCount = sum(schedules, ({ lanes }) => lanes.length);
  const frame = X_AXIS_HEIGHT + HEADER_HEIGHT * schedules.length;
  return {
    title: scene.label,
    minHeight: frame + Math.min(140, 14 * laneCount),
    maxHeight: frame + MAX_LANE_HEIGHT * laneCount,
    draw: (surface, rect) => drawSchedules(surface, rect, context, scene),
    table: () => ({
      headers: ['Schedule', 'Lane', 'Kind', 'Text', 'Start (s)', 'End (s)'],
      rows: schedules.flatMap(({ label, lanes, bars }) =>
        bars.map(({ lane, style, text = '', from, to }) => [
          label,
          lanes[lane].name,
          style.label,
          text,
          from,
          to,
        ]),
      ),
    }),
  };
}
