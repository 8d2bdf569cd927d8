/** Rings the hubs of a graph whose nodes are sized by their links, and names the largest. */
import { greatest, range } from 'd3';
import { degree, minHubDegree } from '../../../../engine/contract/graph.ts';
import { circle } from '../../drawing/draw/shapes.ts';
import type { Surface } from '../../drawing/draw/surface.ts';
import { drawBubble } from './drawCallout.ts';
import { outerRadius } from './drawGlyphs.ts';
import type { NetworkFrame } from './frame.ts';

/** A smaller graph shows its hubs without help, and a larger one has too many to ring. */
const MIN_AGENTS = 30;
const MAX_AGENTS = 600;
const RING_GAP = 2.5;
/** In a narrower picture, the name would cover much of the graph. */
const MIN_NAMING_WIDTH = 380;

function listHubs({ data: { graph, n }, projection, sizes }: NetworkFrame): number[] {
  if (!sizes || n < MIN_AGENTS || n > MAX_AGENTS) return [];
  const hubDegree = minHubDegree(graph);
  return range(n).filter((agent) => projection.onScreen[agent] && degree(graph, agent) >= hubDegree);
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
  const text = alive[largest] ? `Hub: ${degree(data.graph, largest)} links` : 'Crashed hub';
  drawBubble(surface, frame, { agent: largest, text });
}
