/**
 * Draws the Gantt charts of a schedule scene. Each has a lane of bars for each resource, and may have flights:
 * arrows for messages between two lanes.
 */
import { max, min, pairs, sort, sum } from 'd3';
import type { Schedule, ScheduleScene } from '../../../../engine/contract/scene.ts';
import { drawXAxis } from '../../charts/draw/draw.ts';
import { X_AXIS_HEIGHT } from '../../charts/draw/layout.ts';
import { BLUE, hueColours, type Palette, resolveColour } from '../../drawing/draw/palette.ts';
import { arrow, roundedRect, segment } from '../../drawing/draw/shapes.ts';
import { clamp, FONT_SIZE, type Rect, type Surface } from '../../drawing/draw/surface.ts';
import { writeWithin } from '../../drawing/draw/labels.ts';
import { textWidth, truncate } from '../../drawing/draw/text.ts';
import { capitalize, formatCount, formatQuantity } from '../../../common/format.ts';
import { barOf, type Lanes, timeTicks } from '../../timeline/lanes.ts';
import { agentArea, type DrawnPanel, type HitArea, type Panel, type PanelContext } from './panel.ts';
import { counterparts, keepNumber, MAX_TEXT_SIZE, ScenePainter } from './scenePainter.ts';

/** The line above each schedule, for its label and its finish. */
const HEADER_HEIGHT = 18;
const MAX_LANE_HEIGHT = 64;
/** A summary lane is as high as this many others, one of which is the space around its bars. */
const SUMMARY_LANES = 3.5;
const MIN_NAME_HEIGHT = 13;
/** The width that the lanes' names may take even in a narrow picture. */
const MIN_NAME_ROOM = 68;
const HEADER_FONT = { size: 13, bold: true };
const BAR_FONT = { size: 13, bold: true };
const FLIGHT_FONT = { size: 15, bold: true };

/** The height of a bar, as a share of its lane. */
const BAR_SHARE = { plain: 0.8, withFlights: 0.6 };
/** Lower lanes have no room for flights. */
const MIN_FLIGHT_LANE_HEIGHT = 24;
/** A failure whose bar is narrower than this is widened to it. */
const FAILURE_MARK_SIZE = 14;
const MAX_WAIT_HEIGHT = 6;

const countLanes = ({ lanes }: Schedule): number =>
  sum(lanes, ({ isSummary }) => (isSummary ? SUMMARY_LANES : 1));

const showsFlights = ({ flights }: Schedule, { laneHeight }: Lanes): boolean =>
  flights !== undefined && laneHeight >= MIN_FLIGHT_LANE_HEIGHT;

const measureBarHeight = (schedule: Schedule, lanes: Lanes): number =>
  lanes.laneHeight * (showsFlights(schedule, lanes) ? BAR_SHARE.withFlights : BAR_SHARE.plain);

const shortenBarText = (text: string | undefined, width: number): string | undefined =>
  text && textWidth(text, BAR_FONT) > width - 12 ? keepNumber(text) : text;

const endOf = ({ schedules, horizon }: ScheduleScene): number =>
  Math.max(horizon, max(schedules, ({ bars, finish }) => finish ?? max(bars, ({ to }) => to)) ?? 0);

const formatMoment = (seconds: number): string => formatQuantity(seconds, 's');

function describeSchedule({ label, lanes, bars, finish }: Schedule): string {
  const status = finish === undefined ? 'Not finished' : `Finished at ${formatMoment(finish)}`;
  const contents = `${formatCount(bars.length, 'bar')} in ${formatCount(lanes.length, 'lane')}`;
  return `${[label, contents, status].filter(Boolean).join('. ')}.`;
}

/** Names as many lanes as there is room for, those that declare `isNamed` first. */
function drawLaneNames(surface: Surface, palette: Palette, lanes: Lanes, schedule: Schedule): void {
  const stride = Math.ceil(MIN_NAME_HEIGHT / lanes.laneHeight);
  const { plot, rect } = lanes;
  const fill = palette.ink;
  const named: number[] = [];
  for (const [lane, y] of sort(lanes.rows, ([one]) => !schedule.lanes[one].isNamed)) {
    const { name, label = name, isSummary, isNamed } = schedule.lanes[lane];
    const style = { fill, bold: isSummary };
    if (label === '' || !(isNamed || lane % stride === 0)) continue;
    if (named.some((other) => Math.abs(other - lane) < stride)) continue;
    named.push(lane);
    writeWithin(surface, plot.x - rect.x - 6, label, rect.x, y, style);
  }
}

/** Whether a wait of the route lies over a bar, in a lane too low for it to pass under the bar's text. */
function isUnderWait(
  { route = [] }: Schedule,
  { laneHeight }: Lanes,
  bar: Schedule['bars'][number],
): boolean {
  if (BAR_SHARE.plain * laneHeight >= BAR_FONT.size + 2 * MAX_WAIT_HEIGHT) return false;
  return route.some(
    ({ lane, from, to }) => lane === bar.lane && Math.max(from, bar.from) < Math.min(to, bar.to),
  );
}

function drawBars(
  surface: Surface,
  painter: ScenePainter,
  palette: Palette,
  lanes: Lanes,
  schedule: Schedule,
): HitArea[] {
  return schedule.bars.map((entry) => {
    const { lane, from, to, style, text } = entry;
    const { name, agent, isSummary } = schedule.lanes[lane];
    const height = isSummary ? (SUMMARY_LANES - 1) * lanes.laneHeight : measureBarHeight(schedule, lanes);
    const bar = barOf(lanes, { agent: lane, from, to }, height);
    // An outline has no fill to hide the lane's line behind its text.
    if (style.isMissing) surface.path({ fill: palette.paper }, (path) => roundedRect(path, bar, 0));
    painter.drawTile(
      { ...bar, width: bar.width > 3 ? bar.width - 1 : bar.width },
      style,
      isUnderWait(schedule, lanes, entry) ? '' : shortenBarText(text, bar.width),
      isSummary ? MAX_TEXT_SIZE : clamp(0.36 * lanes.laneHeight, BAR_FONT.size, MAX_TEXT_SIZE),
    );
    const describe = (): string[] => [
      [name, style.label, text].filter(Boolean).join(': '),
      `${formatMoment(from)} to ${formatMoment(to)}`,
    ];
    return { rect: bar, agent, describe };
  });
}

/** One job's way from lane to lane. Its waits lie over the bars that it waits for. */
function drawRoute(surface: Surface, palette: Palette, lanes: Lanes, { route = [] }: Schedule): HitArea[] {
  const fill = resolveColour(palette, hueColours.wrong);
  const height = Math.min(MAX_WAIT_HEIGHT, BAR_SHARE.plain * lanes.laneHeight);
  // In a high lane, they keep clear of the bars' texts.
  const drop = (BAR_SHARE.plain * lanes.laneHeight - height) / 2;
  const waits = route.map(({ lane, from, to, text }) => {
    const bar = barOf(lanes, { agent: lane, from, to }, height);
    return {
      rect: { ...bar, y: bar.y + drop, width: to > from ? bar.width : 0 },
      describe: () => [capitalize(text)],
    };
  });
  for (const [{ rect: left }, { rect: next }] of pairs(waits))
    surface.path({ stroke: palette.series[BLUE] }, (path) =>
      segment(path, next.x, left.y + height / 2, next.x, next.y + height / 2),
    );
  for (const { rect } of waits) surface.path({ fill }, (path) => roundedRect(path, rect, 1));
  return waits;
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
    size: clamp(Math.floor(gap), FONT_SIZE, FLIGHT_FONT.size),
    fill: colour,
    halo: palette.paper,
  };
  const right = lanes.rect.x + lanes.rect.width;
  for (const [text, x, y] of labels) if (x + textWidth(text, style) <= right) surface.text(text, x, y, style);
}

interface Finish {
  finish: number;
  /** The end of a compared run. */
  rival?: number;
  top: number;
  bottom: number;
}

/** Whether the text of a summary bar reaches beyond a time. */
function hasSummaryTextAfter({ lanes, bars }: Schedule, { scale }: Lanes, time: number): boolean {
  return bars.some(({ lane, from, to, text }) => {
    if (!text || !lanes[lane].isSummary || to <= time) return false;
    return scale((from + to) / 2) + textWidth(text, BAR_FONT) / 2 > scale(time);
  });
}

/** A band from the finish to the rival's. */
function drawGap(
  surface: Surface,
  palette: Palette,
  { scale }: Lanes,
  { finish, rival = finish, top, bottom }: Finish,
): void {
  const x = scale(finish);
  const fill = resolveColour(palette, hueColours[rival > finish ? 'grey' : 'wrong']);
  surface.path({ fill, opacity: 0.45 }, (path) => path.rect(x, top, scale(rival) - x, bottom - top));
}

/** A line at the finish. It has a label, unless a band already leads to the rival's. */
function drawFinish(
  surface: Surface,
  palette: Palette,
  { rect, scale }: Lanes,
  { finish, rival = finish, top, bottom }: Finish,
): void {
  const x = scale(finish);
  surface.path({ stroke: palette.ink, width: 3 }, (path) => segment(path, x, top - 2, x, bottom));
  if (Math.abs(scale(rival) - x) >= 1) return;
  const text = `Finished at ${formatMoment(finish)}`;
  const style = { ...HEADER_FONT, fill: palette.ink };
  const half = textWidth(text, style) / 2;
  const centre = clamp(x, rect.x + half, rect.x + rect.width - half - 1);
  surface.text(text, centre, top - HEADER_HEIGHT / 2 - 1, { ...style, anchor: 'middle' });
}

/** The area above the time axis, and to the right of the lanes' names in all the `scenes`. */
function layOutPlot(scenes: readonly ScheduleScene[], rect: Rect): Rect {
  const allLanes = scenes.flatMap(({ schedules }) => schedules.flatMap(({ lanes }) => lanes));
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
  const all = [scene, ...comparedScenes];
  const range = { from: min(all, ({ start = 0 }) => start) ?? 0, to: max(all, endOf) ?? 1 };
  const other = context.peers?.length === 2 ? comparedScenes.at(0)?.schedules.at(0) : undefined;
  const plot = layOutPlot(all, rect);
  const ticks = timeTicks(range, plot);
  const laneCount = sum(schedules, countLanes);
  const laneHeight = Math.max(0.5, (plot.height - HEADER_HEIGHT * schedules.length) / laneCount);
  const painter = new ScenePainter(surface, palette);
  if (!context.neighbours?.below) drawXAxis(surface, palette, plot, ticks, ticks.title);

  const areas: HitArea[][] = [];
  let top = rect.y + HEADER_HEIGHT;
  for (const schedule of schedules) {
    const bottom = top + laneHeight * countLanes(schedule);
    const rows = new Map<number, number>();
    let above = 0;
    for (const [lane, { isSummary, agent }] of schedule.lanes.entries()) {
      const span = isSummary ? SUMMARY_LANES : 1;
      rows.set(lane, top + (above + span / 2) * laneHeight);
      areas.push(
        agentArea(context, agent, { ...plot, y: top + above * laneHeight, height: span * laneHeight }),
      );
      above += span;
    }
    surface.path({ stroke: palette.grid }, (path) => {
      for (const y of rows.values()) segment(path, plot.x, y, plot.x + plot.width, y);
    });
    const lanes = { ...range, ...ticks, rect, plot, laneHeight, rows };
    const { finish } = schedule;
    const rival = other && (other.finish ?? max([finish ?? 0, ...other.bars.map(({ to }) => to)]));
    const end = finish === undefined ? undefined : { finish, rival, top, bottom };
    // The band tints the late bars, unless it would wash out a total.
    const isGapBehind = rival !== undefined && hasSummaryTextAfter(schedule, lanes, rival);
    if (end && isGapBehind) drawGap(surface, palette, lanes, end);
    drawLaneNames(surface, palette, lanes, schedule);
    areas.push(drawBars(surface, painter, palette, lanes, schedule));
    areas.push(drawRoute(surface, palette, lanes, schedule));
    drawBracket(surface, palette, lanes, schedule);
    drawBriefFailures(painter, lanes, schedule);
    if (showsFlights(schedule, lanes)) drawFlights(surface, palette, lanes, schedule);
    if (schedules.length > 1) {
      const style = { ...HEADER_FONT, fill: palette.ink };
      surface.text(
        truncate(schedule.label, rect.width / 2, style),
        rect.x,
        top - HEADER_HEIGHT / 2 - 1,
        style,
      );
    }
    if (end && !isGapBehind) drawGap(surface, palette, lanes, end);
    if (end) drawFinish(surface, palette, lanes, end);
    top = bottom + HEADER_HEIGHT;
  }
  return {
    areas: areas.flat(),
    legend: painter.legend,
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
