/** Draws the small diagram in each row of the table of runs, which shows who has recently sent messages to whom. */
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
const MAX_HEIGHT = 76;
const RADIUS = { min: 2, max: 7 };
const ARROW_HEAD = 4.5;
/** How far below the bottom row the control point of a link across the whole width lies. */
const MAX_SAG = 26;
/** The agents' area is this much shorter and higher than would fit, which leaves room for the curved links below it. */
const ROOM_FOR_LINKS = { shorter: 8, higher: 2 };
/** The top agent's name starts `gap` to the right of its circle, and may be `overhang` wider than half of the area. */
const NAME = { size: 13, gap: 5, raise: 2, overhang: 36 };

/** The leader, or else the agent that takes part in every exchange; -1 if there is none. */
function findTop({ recording: { leads }, n }: RunData, edges: readonly WeightedEdge[]): number {
  const leader = leads.agent.at(-1) ?? -1;
  const top = leader >= 0 ? leader : findHub(edges);
  return top < Math.min(n, MAX_DRAWN_AGENTS) ? top : -1;
}

/** An organization chart: one agent at the top, and the others evenly spaced along the bottom. */
function placeUnder(top: number, count: number, { x, y, width, height }: Rect): Point[] {
  const gapsInRow = count - 2;
  return range(count).map((agent) => {
    if (agent === top) return { x: x + width / 2, y };
    const placeInRow = agent > top ? agent - 1 : agent;
    const share = gapsInRow === 0 ? 0.5 : placeInRow / gapsInRow;
    return { x: x + share * width, y: y + height };
  });
}

/** Clockwise on an ellipse, unless there is a `top` agent. */
function placeAgents(count: number, top: number, area: Rect): Point[] {
  const { x, y, width, height } = area;
  if (count === 1) return [{ x: x + width / 2, y: y + height / 2 }];
  if (top >= 0) return placeUnder(top, count, area);
  return range(count).map((agent) => {
    const angle = (2 * Math.PI * (agent + 0.5)) / count;
    // Four agents stand in the corners of the rectangle.
    const stretch = count === 4 ? Math.SQRT2 : 1;
    return {
      x: x + (width / 2) * (1 + stretch * Math.sin(angle)),
      y: y + (height / 2) * (1 - stretch * Math.cos(angle)),
    };
  });
}

interface Layout {
  /** The centre of each agent that is drawn. */
  places: Point[];
  radius: number;
  /** The agent above the others, or -1. */
  top: number;
  /** The width of the area in which the centres lie. */
  width: number;
}

function layOut(rect: Rect, data: RunData, edges: readonly WeightedEdge[]): Layout {
  const count = Math.min(data.n, MAX_DRAWN_AGENTS);
  const radius = clamp(rect.width / (3 * count), RADIUS.min, RADIUS.max);
  const top = findTop(data, edges);
  const width = rect.width - 2 * radius;
  const height = Math.min(rect.height, MAX_HEIGHT) - 2 * radius - ROOM_FOR_LINKS.shorter;
  const area = {
    x: rect.x + radius,
    y: rect.y + (rect.height - height) / 2 - ROOM_FOR_LINKS.higher,
    width,
    height,
  };
  return { places: placeAgents(count, top, area), radius, top, width };
}

function drawLink(surface: Surface, palette: Palette, layout: Layout, { from, to }: WeightedEdge): void {
  const { places, radius, top, width } = layout;
  const a = places[from];
  const b = places[to];
  const isCrowded = places.length > MAX_ARROWED_AGENTS;
  const style = { stroke: palette.soft, width: isCrowded ? 0.5 : 1.2 };
  const isWithinBottomRow = top >= 0 && from !== top && to !== top;
  if (isWithinBottomRow) {
    // It curves below the agents between its ends.
    const sag = (MAX_SAG * Math.abs(a.x - b.x)) / width;
    surface.path(style, (path) => {
      path.moveTo(a.x, a.y);
      path.quadraticCurveTo((a.x + b.x) / 2, a.y + sag, b.x, b.y);
    });
  } else if (isCrowded) {
    surface.path(style, (path) => segment(path, a.x, a.y, b.x, b.y));
  } else {
    // An arrow starts and ends just outside the agents' circles.
    const inset = (radius + 1) / Math.hypot(b.x - a.x, b.y - a.y);
    const dx = inset * (b.x - a.x);
    const dy = inset * (b.y - a.y);
    surface.path({ ...style, fill: palette.soft }, (path) =>
      arrow(path, a.x + dx, a.y + dy, b.x - dx, b.y - dy, ARROW_HEAD),
    );
  }
}

/** Draws up to `MAX_DRAWN_AGENTS` agents inside `rect`, with a link for each of the `edges` between them. */
export function drawDiagram(
  surface: Surface,
  palette: Palette,
  rect: Rect,
  data: RunData,
  edges: readonly WeightedEdge[],
): void {
  const layout = layOut(rect, data, edges);
  const { places, radius, top, width } = layout;
  for (const edge of edges)
    if (edge.from < places.length && edge.to < places.length) drawLink(surface, palette, layout, edge);

  // The top agent stands out if its name is a role, such as "Orchestrator".
  const name = top >= 0 ? data.agentName(top) : '';
  const hasRole = name !== '' && !NUMBERED_NAME.test(name);
  places.forEach(({ x, y }, agent) => {
    const fill = agent === top && hasRole ? palette.ink : palette.series[BLUE];
    surface.path({ fill }, (path) => circle(path, x, y, radius));
  });
  if (!hasRole || rect.width < MIN_NAMED_WIDTH) return;
  const maxNameWidth = width / 2 + NAME.overhang;
  const { x, y } = places[top];
  const style = { fill: palette.ink, size: NAME.size };
  writeWithin(surface, maxNameWidth, name, x + radius + NAME.gap, y - NAME.raise, style);
}
