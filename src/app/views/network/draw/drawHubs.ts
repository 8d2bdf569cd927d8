/** Rings the hubs of a graph whose nodes are sized by their links, and names the largest or the layout's rings. */
import { greatest, least, range } from 'd3';
import { degree, minHubDegree } from '../../../../engine/contract/graph.ts';
import { circle, segment } from '../../drawing/draw/shapes.ts';
import type { Surface } from '../../drawing/draw/surface.ts';
import { findRing } from '../layout/degreeLayout.ts';
import { outerRadius } from './drawGlyphs.ts';
import type { NetworkFrame } from './frame.ts';

/** A smaller graph shows its hubs without help, and a larger one has too many to ring. */
const MIN_AGENTS = 30;
const MAX_AGENTS = 600;
const RING_GAP = 2.5;
/** In a narrower picture, the name would cover much of the graph. */
const MIN_NAMING_WIDTH = 380;
const LINE_HEIGHT = 18;
/** The line from a label starts this far from the side. */
const LEADER_INSET = 40;

interface Corner {
  isRight?: boolean;
  isBottom?: boolean;
}

/** From the centre outwards. */
const RINGS: readonly (Corner & { name: string })[] = [
  { name: 'Hubs' },
  { name: 'Middle ring', isRight: true },
  { name: 'Few links', isRight: true, isBottom: true },
];

function listHubs({ data: { graph, n }, projection, sizes }: NetworkFrame): number[] {
  if (!sizes || n < MIN_AGENTS || n > MAX_AGENTS) return [];
  const hubDegree = minHubDegree(graph);
  return range(n).filter((agent) => projection.onScreen[agent] && degree(graph, agent) >= hubDegree);
}

/** Two lines in a corner, which a round layout leaves free, with a line to the nearest of some agents. */
function labelFromCorner(
  surface: Surface,
  frame: NetworkFrame,
  { isRight, isBottom }: Corner,
  agents: readonly number[],
  [name, note]: [string, string],
): void {
  const { x, y, width, height } = frame.projection;
  const { ink, paper } = frame.palette;
  const top = isBottom ? height - 2 * LINE_HEIGHT - 2 : 2;
  const from = {
    x: isRight ? width - LEADER_INSET : LEADER_INSET,
    y: isBottom ? top : top + 2 * LINE_HEIGHT,
  };
  const distanceTo = (agent: number): number => Math.hypot(x[agent] - from.x, y[agent] - from.y);
  const nearest = least(
    agents.filter((agent) => frame.projection.onScreen[agent]),
    distanceTo,
  );
  if (nearest === undefined) return;
  const share = 1 - (outerRadius(frame, nearest) + RING_GAP) / distanceTo(nearest);
  surface.path({ stroke: ink }, (path) =>
    segment(
      path,
      from.x,
      from.y,
      from.x + share * (x[nearest] - from.x),
      from.y + share * (y[nearest] - from.y),
    ),
  );
  const style = { fill: ink, halo: paper, anchor: isRight ? 'end' : 'start' } as const;
  const side = isRight ? width - 2 : 2;
  surface.text(name, side, top + LINE_HEIGHT / 2, { ...style, size: 16, bold: true });
  surface.text(note, side, top + 1.5 * LINE_HEIGHT, { ...style, size: 14 });
}

/** Says how many of each ring's running agents are in `category`, the second of the colours' two. */
function labelRings(surface: Surface, frame: NetworkFrame, category: string): void {
  const { data, alive, colours } = frame;
  for (const [index, ring] of RINGS.entries()) {
    const agents = range(data.n).filter((agent) => alive[agent] && findRing(data.graph, agent) === index);
    const count = agents.filter((agent) => colours.classes[agent] === 1).length;
    labelFromCorner(surface, frame, ring, agents, [
      ring.name,
      `${count} of ${agents.length} ${category.toLowerCase()}`,
    ]);
  }
}

export function drawHubs(surface: Surface, frame: NetworkFrame): void {
  const { data, alive, palette, projection } = frame;
  const hubs = listHubs(frame);
  for (const hub of hubs.filter((agent) => alive[agent]))
    surface.path({ stroke: palette.ink, width: 2 }, (path) =>
      circle(path, projection.x[hub], projection.y[hub], outerRadius(frame, hub) + RING_GAP),
    );
  const largest = greatest(hubs, (agent) => degree(data.graph, agent));
  if (largest === undefined || projection.width < MIN_NAMING_WIDTH) return;
  const { categories } = frame.colours;
  if (frame.hasRings && categories?.length === 2) labelRings(surface, frame, categories[1]);
  else if (alive[largest])
    labelFromCorner(surface, frame, {}, [largest], ['Hub', `${degree(data.graph, largest)} links`]);
}
