/** A small diagram of who has recently sent messages to whom. */
import { range } from 'd3';
import type { RunData } from '../../../session/runData.ts';
import { NUMBERED_NAME } from '../../../views/drawing/draw/names.ts';
import { BLUE, type Palette } from '../../../views/drawing/draw/palette.ts';
import { arrow, circle, segment } from '../../../views/drawing/draw/shapes.ts';
import { clamp, type Point, type Rect, type Surface } from '../../../views/drawing/draw/surface.ts';
import { writeWithin } from '../../../views/drawing/draw/labels.ts';
import { findHub, type WeightedEdge } from '../../../views/network/draw/traffic.ts';

const MAX_DRAWN_AGENTS = 24;
const MAX_ARROWED_AGENTS = 8;
/** A narrower diagram has no room for the name of its top agent. */
const MIN_NAMED_WIDTH = 80;

/** The leader, or else the agent that takes part in every exchange; -1 if there is none. */
function findTop({ recording: { leads }, n }: RunData, edges: readonly WeightedEdge[]): number {
  const leader = leads.agent.at(-1) ?? -1;
  const top = leader >= 0 ? leader : findHub(edges);
  return top < Math.min(n, MAX_DRAWN_AGENTS) ? top : -1;
}

/** An organization chart if one agent is on top, and otherwise an ellipse. */
function placeAgents(count: number, top: number, { x, y, width, height }: Rect): Point[] {
  if (count === 1) return [{ x: x + width / 2, y: y + height / 2 }];
  return range(count).map((agent) => {
    if (agent === top) return { x: x + width / 2, y };
    if (top >= 0) {
      const placeInRow = agent > top ? agent - 1 : agent;
      const share = count === 2 ? 0.5 : placeInRow / (count - 2);
      return { x: x + share * width, y: y + height };
    }
    const angle = (2 * Math.PI * (agent + 0.5)) / count;
    // Four agents stand in the corners of the rectangle.
    const stretch = count === 4 ? Math.SQRT2 : 1;
    return {
      x: x + (width / 2) * (1 + stretch * Math.sin(angle)),
      y: y + (height / 2) * (1 - stretch * Math.cos(angle)),
    };
  });
}

/** Draws up to `MAX_DRAWN_AGENTS` agents inside `rect`, with a link for each of the `edges` between them. */
export function drawDiagram(
  surface: Surface,
  palette: Palette,
  rect: Rect,
  data: RunData,
  edges: readonly WeightedEdge[],
): void {
  const count = Math.min(data.n, MAX_DRAWN_AGENTS);
  const radius = clamp(rect.width / (3 * count), 2, 7);
  const top = findTop(data, edges);
  const [width, height] = [rect.width - 2 * radius, Math.min(rect.height, 76) - 2 * radius - 8];
  const inner = { x: rect.x + radius, y: rect.y + (rect.height - height) / 2 - 2, width, height };
  const places = placeAgents(count, top, inner);
  const line = { stroke: palette.soft, width: count > MAX_ARROWED_AGENTS ? 0.5 : 1.2 };
  for (const { from, to } of edges) {
    if (from >= count || to >= count) continue;
    const [a, b] = [places[from], places[to]];
    // A link between two agents of the bottom row curves below the agents between them.
    if (top >= 0 && from !== top && to !== top) {
      surface.path(line, (path) => {
        path.moveTo(a.x, a.y);
        path.quadraticCurveTo((a.x + b.x) / 2, a.y + (26 * Math.abs(a.x - b.x)) / width, b.x, b.y);
      });
    } else if (count > MAX_ARROWED_AGENTS) surface.path(line, (path) => segment(path, a.x, a.y, b.x, b.y));
    else {
      const gap = (radius + 1) / Math.hypot(b.x - a.x, b.y - a.y);
      const [dx, dy] = [gap * (b.x - a.x), gap * (b.y - a.y)];
      surface.path({ ...line, fill: palette.soft }, (path) =>
        arrow(path, a.x + dx, a.y + dy, b.x - dx, b.y - dy, 4.5),
      );
    }
  }
  const name = top >= 0 ? data.agentName(top) : '';
  const hasRole = name !== '' && !NUMBERED_NAME.test(name);
  places.forEach(({ x, y }, agent) =>
    surface.path({ fill: agent === top && hasRole ? palette.ink : palette.series[BLUE] }, (path) =>
      circle(path, x, y, radius),
    ),
  );
  const style = { fill: palette.ink, size: 11 };
  if (hasRole && rect.width >= MIN_NAMED_WIDTH)
    writeWithin(surface, width / 2 + 24, name, places[top].x + radius + 5, places[top].y - 2, style);
}
