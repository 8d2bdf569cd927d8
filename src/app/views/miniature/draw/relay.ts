/**
 * A relay of LLM agents, above a lane for each of the latest items that shows how far it got. Each agent
 * rewrites the item as the one before left it, and one wrong rewrite loses it, unless a review has it redone.
 */
import { bisectRight, range, sum } from 'd3';
import { OPEN, RIGHT, WORKING } from '../../../../engine/contract/work.ts';
import type { RunData } from '../../../session/runData.ts';
import { formatCount } from '../../../common/format.ts';
import { BLUE, GREEN, mix, ORANGE, type Palette } from '../../drawing/draw/palette.ts';
import { arrow, circle, cross, drawComet, segment } from '../../drawing/draw/shapes.ts';
import { clamp, type Size, type Surface } from '../../drawing/draw/surface.ts';
import { drawAgents, MAX_RADIUS, type Miniature, PRODUCTIVE, readSetting, WAITING } from './miniature.ts';

/** Ten finished items, and one in progress. */
const SHOWN_ITEMS = 11;
const AGENT_ROW_HEIGHT = 20;
/** Agents that are closer than this have no room for an arrow between them. */
const MIN_ARROW_PITCH = 20;
const MIN_HOLDER_RADIUS = 4;

interface Item {
  /** Items keep their lane, and the next one replaces the oldest. */
  lane: number;
  /** The agent whose rewrite lost it, or null. */
  lostAt: number | null;
  /** The agents that lost it, and got it back in the redo that a review asked for. */
  repairedAt: number[];
}

/** The latest finished items, oldest first, and the one in progress with its position among the agents. */
function readItems(data: RunData, time: number): { finished: Item[]; current: Item; position: number } {
  const { tasks, activities } = data.recording;
  const latest = Math.max(0, bisectRight(tasks.at, time) - 1);
  const first = Math.max(0, latest - SHOWN_ITEMS + 1);
  const items = range(first, latest + 1).map(
    (task): Item => ({ lane: task % SHOWN_ITEMS, lostAt: null, repairedAt: [] }),
  );
  // The last agent to have finished with the current item, or -1, and when it did.
  let [holder, finishedAt] = [-1, tasks.at[latest]];
  data.forEachActivity(tasks.at[first], time, (row) => {
    // Only finished work on a step counts. `account` is the type of an activity.
    if (activities.account[row] !== WORKING || activities.result[row] === OPEN) return;
    // Each item is one task. A piece is a task step, and `tasks.first` has each task's first step.
    const task = bisectRight(tasks.first, activities.piece[row]) - 1;
    const agent = activities.agent[row];
    const item = items[task - first];
    if (!item || activities.to[row] > time) return;
    if (activities.result[row] !== RIGHT) item.lostAt = Math.min(item.lostAt ?? agent, agent);
    else if (item.lostAt === agent) {
      item.lostAt = null;
      item.repairedAt.push(agent);
    }
    if (task === latest && agent > holder) [holder, finishedAt] = [agent, activities.to[row]];
  });
  // Every item takes about equally long, so the one before gives the speed between two agents.
  const stepSeconds = latest > 0 ? (tasks.at[latest] - tasks.at[latest - 1]) / data.n : Infinity;
  const position = clamp(holder + Math.min(1, (time - finishedAt) / stepSeconds), 0, data.n - 1);
  return { finished: items.slice(0, -1), current: items[items.length - 1], position };
}

interface RelayLayout {
  n: number;
  radius: number;
  /** The distance between neighbouring agents, and that between lanes. */
  pitch: number;
  lanePitch: number;
  /** Takes fractions too, for an item between two agents. */
  xOf(agent: number): number;
}

function layOutRelay(n: number, { width, height }: Size): RelayLayout {
  const radius = clamp((0.38 * width) / n, 1.2, MAX_RADIUS - 1);
  const margin = Math.max(radius, MIN_HOLDER_RADIUS) + 1;
  const pitch = (width - 2 * margin) / Math.max(1, n - 1);
  const lanePitch = (height - AGENT_ROW_HEIGHT) / SHOWN_ITEMS;
  return { n, radius, pitch, lanePitch, xOf: (agent) => (n === 1 ? width / 2 : margin + agent * pitch) };
}

/** The agents from left to right. `holder`, which has the current item, is highlighted. */
function drawAgentRow(surface: Surface, palette: Palette, layout: RelayLayout, holder: number): void {
  const { n, radius, pitch } = layout;
  const points = range(n).map((agent) => ({ x: layout.xOf(agent), y: AGENT_ROW_HEIGHT / 2 - 2 }));
  if (pitch >= MIN_ARROW_PITCH)
    surface.path({ stroke: palette.muted }, (path) => {
      for (const { x, y } of points.slice(1))
        arrow(path, x - pitch + radius + 2, y, x - radius - 2, y, 3.5, 'open');
    });
  const states = points.map(() => WAITING);
  drawAgents(surface, palette, { points, radius }, states);
  drawAgents(surface, palette, { points: [points[holder]], radius: Math.max(radius, MIN_HOLDER_RADIUS) }, [
    PRODUCTIVE,
  ]);
}

/**
 * An item's lane has a ring at each repair. It ends in a cross where the item was lost, a dot if it arrived, or a
 * comet if it is still `movingAt` a position.
 */
function drawLane(
  surface: Surface,
  palette: Palette,
  layout: RelayLayout,
  item: Item,
  movingAt?: number,
): void {
  const { n, lanePitch } = layout;
  const markSize = Math.min(3.5, 0.33 * lanePitch);
  const blue = palette.series[BLUE];
  const y = AGENT_ROW_HEIGHT + (item.lane + 0.5) * lanePitch;
  const start = layout.xOf(0);
  const end = layout.xOf(item.lostAt ?? movingAt ?? n - 1);
  surface.path({ stroke: palette.muted, opacity: 0.35 }, (path) =>
    segment(path, end, y, layout.xOf(n - 1), y),
  );
  surface.path({ stroke: mix(palette.paper, blue, 0.45), width: markSize }, (path) =>
    segment(path, start, y, end, y),
  );
  for (const agent of item.repairedAt)
    surface.path({ fill: palette.paper, stroke: palette.series[GREEN], width: 2 }, (path) =>
      circle(path, layout.xOf(agent), y, markSize),
    );
  // The caption counts finished items only, so the cross of the one in progress is faint.
  const opacity = movingAt === undefined ? 1 : 0.35;
  if (item.lostAt !== null)
    surface.path({ stroke: palette.series[ORANGE], width: 2, opacity }, (path) =>
      cross(path, end, y, markSize),
    );
  else if (movingAt === undefined) surface.path({ fill: blue }, (path) => circle(path, end, y, markSize));
  else drawComet(surface, palette.live, { x: Math.max(start, end - 14), y }, { x: end, y }, markSize);
}

const hasReviews = (data: RunData): boolean => readSetting(data, 'checks') === 'handover';
const countRepairs = (items: readonly Item[]): number => sum(items, ({ repairedAt }) => repairedAt.length);

export const relay: Miniature = {
  showsMechanism(data, time) {
    const { finished } = readItems(data, time);
    const lost = finished.filter(({ lostAt }) => lostAt !== null).length;
    const events = hasReviews(data) ? countRepairs(finished) : lost;
    return finished.length === SHOWN_ITEMS - 1 && (data.n === 1 || (events > 0 && lost < finished.length));
  },
  draw(surface, { data, time, palette, size }) {
    const { finished, current, position } = readItems(data, time);
    const layout = layOutRelay(data.n, size);
    drawAgentRow(surface, palette, layout, Math.ceil(position));
    for (const item of finished) drawLane(surface, palette, layout, item);
    // A single agent has no one to pass the item to, so it is shown as arrived.
    drawLane(surface, palette, layout, current, data.n === 1 ? undefined : position);
    const arrived = `${finished.filter(({ lostAt }) => lostAt === null).length} of ${finished.length}`;
    return hasReviews(data)
      ? `${arrived} arrived, ${formatCount(countRepairs(finished), 'repair')}`
      : `${arrived} arrived this time`;
  },
};
