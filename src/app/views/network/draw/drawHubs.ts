/** Rings the hubs of a graph whose nodes are sized by their links. */
import { range } from 'd3';
import { degree, minHubDegree } from '../../../../engine/contract/graph.ts';
import type { LegendItem } from '../../drawing/draw/legend.ts';
import { circle } from '../../drawing/draw/shapes.ts';
import type { Surface } from '../../drawing/draw/surface.ts';
import { outerRadius } from './drawGlyphs.ts';
import type { NetworkFrame } from './frame.ts';

/** A smaller graph shows its hubs without help, and a larger one has too many to ring. */
const MIN_AGENTS = 30;
const MAX_AGENTS = 600;
const RING_GAP = 2.5;

function listHubs({ data: { graph, n }, projection, sizes, alive }: NetworkFrame): number[] {
  if (!sizes || n < MIN_AGENTS || n > MAX_AGENTS) return [];
  const hubDegree = minHubDegree(graph);
  return range(n).filter(
    (agent) => alive[agent] && projection.onScreen[agent] && degree(graph, agent) >= hubDegree,
  );
}

export const hubLegend = (frame: NetworkFrame): LegendItem[] =>
  listHubs(frame).length > 0 ? [{ label: 'Hub', mark: 'outline', colour: frame.palette.ink }] : [];

export function drawHubs(surface: Surface, frame: NetworkFrame): void {
  const { palette, projection } = frame;
  for (const hub of listHubs(frame))
    surface.path({ stroke: palette.ink, width: 2 }, (path) =>
      circle(path, projection.x[hub], projection.y[hub], outerRadius(frame, hub) + RING_GAP),
    );
}
