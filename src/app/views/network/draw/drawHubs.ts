/** Rings the hubs of a graph whose nodes are sized by their links, and names the largest. */
import { greatest, range } from 'd3';
import { degree, minHubDegree } from '../../../../engine/contract/graph.ts';
import { circle, segment } from '../../drawing/draw/shapes.ts';
import type { Surface } from '../../drawing/draw/surface.ts';
import { outerRadius } from './drawGlyphs.ts';
import type { NetworkFrame } from './frame.ts';
import { findGlyph } from './glyphs.ts';

/** A smaller graph shows its hubs without help, and a larger one has too many to ring. */
const MIN_AGENTS = 30;
const MAX_AGENTS = 600;
const RING_GAP = 2.5;
/** In a narrower picture, the name would cover much of the graph. */
const MIN_NAMING_WIDTH = 380;
const LINE_HEIGHT = 18;
/** The line from a label starts this far from the side. */
const LEADER_INSET = 40;

function listHubs({ data: { graph, n }, projection, sizes }: NetworkFrame): number[] {
  if (!sizes || n < MIN_AGENTS || n > MAX_AGENTS) return [];
  const hubDegree = minHubDegree(graph);
  return range(n).filter((agent) => projection.onScreen[agent] && degree(graph, agent) >= hubDegree);
}

/** Two lines in the top left corner, which a round layout leaves free, with a line to the hub. */
function labelHub(surface: Surface, frame: NetworkFrame, hub: number): void {
  const { ink, paper } = frame.palette;
  const [x, y] = [LEADER_INSET, 2 + 2 * LINE_HEIGHT];
  const [dx, dy] = [frame.projection.x[hub] - x, frame.projection.y[hub] - y];
  const share = 1 - (outerRadius(frame, hub) + RING_GAP) / Math.hypot(dx, dy);
  // The casing keeps the line apart from the links and nodes that it crosses.
  for (const line of [
    { stroke: paper, width: 6 },
    { stroke: ink, width: 1.5 },
  ])
    surface.path(line, (path) => segment(path, x, y, x + share * dx, y + share * dy));
  const style = { fill: ink, halo: paper };
  surface.text('Hub', 2, y - 1.5 * LINE_HEIGHT, { ...style, size: 16, bold: true });
  surface.text(`${degree(frame.data.graph, hub)} links`, 2, y - LINE_HEIGHT / 2, { ...style, size: 14 });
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
  // The label's line would strike through the numbers in the nodes that it crosses.
  if (alive[largest] && !findGlyph(frame.glyphs, 'number')) labelHub(surface, frame, largest);
}
