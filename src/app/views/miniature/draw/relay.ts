/** A relay of LLM agents, above a lane for each of the latest items that shows how far it got. */
import { bisectRight, range } from 'd3';
import { OPEN, RIGHT, WORKING } from '../../../../engine/contract/work.ts';
import type { RunData } from '../../../session/runData.ts';
import { BLUE, mix, ORANGE } from '../../drawing/draw/palette.ts';
import { arrow, circle, cross, drawComet, segment } from '../../drawing/draw/shapes.ts';
import { clamp } from '../../drawing/draw/surface.ts';
import { drawAgents, MAX_RADIUS, type Miniature, PRODUCTIVE, WAITING } from './miniature.ts';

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
}

/** The latest finished items, oldest first, and the one in progress with its position among the agents. */
function readItems(data: RunData, time: number): { finished: Item[]; current: Item; position: number } {
  const { tasks, activities } = data.recording;
  const latest = Math.max(0, bisectRight(tasks.at, time) - 1);
  const first = Math.max(0, latest - SHOWN_ITEMS + 1);
  const items = range(first, latest + 1).map((task): Item => ({ lane: task % SHOWN_ITEMS, lostAt: null }));
  // The last agent to have finished with the current item, or -1, and when it did.
  let [holder, finishedAt] = [-1, tasks.at[latest]];
  data.forEachActivity(tasks.at[first], time, (row) => {
    if (activities.account[row] !== WORKING || activities.result[row] === OPEN) return;
    const [task, agent] = [bisectRight(tasks.first, activities.piece[row]) - 1, activities.agent[row]];
    const item = items[task - first];
    if (!item || activities.to[row] > time) return;
    if (activities.result[row] !== RIGHT) item.lostAt = Math.min(item.lostAt ?? agent, agent);
    if (task === latest && agent > holder) [holder, finishedAt] = [agent, activities.to[row]];
  });
  // Every item takes equally long, so the one before gives the speed between two agents.
  const stepSeconds = latest > 0 ? (tasks.at[latest] - tasks.at[latest - 1]) / data.n : Infinity;
  const position = clamp(holder + Math.min(1, (time - finishedAt) / stepSeconds), 0, data.n - 1);
  return { finished: items.slice(0, -1), current: items[items.length - 1], position };
}

export const relay: Miniature = {
  showsMechanism(data, time) {
    const { finished } = readItems(data, time);
    const lost = finished.filter(({ lostAt }) => lostAt !== null).length;
    return finished.length === SHOWN_ITEMS - 1 && (data.n === 1 || (lost > 0 && lost < finished.length));
  },
  draw(surface, { data, time, palette, size }) {
    const { finished, current, position } = readItems(data, time);
    const radius = clamp((0.38 * size.width) / data.n, 1.2, MAX_RADIUS - 1);
    const margin = Math.max(radius, MIN_HOLDER_RADIUS) + 1;
    const pitch = (size.width - 2 * margin) / Math.max(1, data.n - 1);
    const xOf = (agent: number): number => (data.n === 1 ? size.width / 2 : margin + agent * pitch);
    const lanePitch = (size.height - AGENT_ROW_HEIGHT) / SHOWN_ITEMS;
    const markSize = Math.min(3.5, 0.33 * lanePitch);
    const [blue, orange] = [palette.series[BLUE], palette.series[ORANGE]];

    const agentY = AGENT_ROW_HEIGHT / 2 - 2;
    const points = range(data.n).map((agent) => ({ x: xOf(agent), y: agentY }));
    if (pitch >= MIN_ARROW_PITCH)
      surface.path({ stroke: palette.muted }, (path) => {
        for (const { x, y } of points.slice(1))
          arrow(path, x - pitch + radius + 2, y, x - radius - 2, y, 3.5, 'open');
      });
    drawAgents(
      surface,
      palette,
      { points, radius },
      points.map(() => WAITING),
    );
    const holder = { points: [points[Math.ceil(position)]], radius: Math.max(radius, MIN_HOLDER_RADIUS) };
    drawAgents(surface, palette, holder, [PRODUCTIVE]);

    for (const item of [...finished, current]) {
      const y = AGENT_ROW_HEIGHT + (item.lane + 0.5) * lanePitch;
      const end = xOf(item.lostAt ?? (item === current ? position : data.n - 1));
      surface.path({ stroke: palette.muted, opacity: 0.35 }, (path) =>
        segment(path, end, y, xOf(data.n - 1), y),
      );
      surface.path({ stroke: mix(palette.paper, blue, 0.45), width: markSize }, (path) =>
        segment(path, xOf(0), y, end, y),
      );
      if (item.lostAt !== null)
        surface.path({ stroke: orange, width: 2 }, (path) => cross(path, end, y, markSize));
      else if (item !== current || data.n === 1)
        surface.path({ fill: blue }, (path) => circle(path, end, y, markSize));
      else drawComet(surface, palette.live, { x: Math.max(xOf(0), end - 14), y }, { x: end, y }, markSize);
    }
    return `${finished.filter(({ lostAt }) => lostAt === null).length} of ${finished.length} items arrived`;
  },
};
