/**
 * A workflow as a graph, with the calls of its current run. Edges and boxes are by vertex: 0 is the start, node i is
 * vertex i + 1, and the end comes after the nodes. Critical means on the critical path. A strip under the graph shows
 * the load on the LLM provider, if the scene has one.
 */
import { max, sort, sum } from 'd3';
import type { WorkflowScene } from '../../../../../engine/contract/scene.ts';
import { END } from '../../../../../engine/contract/workflow.ts';
import { LabelPlacer } from '../../../drawing/draw/labels.ts';
import type { Palette } from '../../../drawing/draw/palette.ts';
import { arrow, circle } from '../../../drawing/draw/shapes.ts';
import { clamp, padRect, type Point, type Rect, type Surface } from '../../../drawing/draw/surface.ts';
import type { WorkflowPart } from '../../editorProps.ts';
import { boxAround, type DrawnPanel, type HitArea, type Panel, type PanelContext } from '../panel.ts';
import { ScenePainter } from '../scenePainter.ts';
import {
  captionOfJunction,
  hasWords,
  LINE_HEIGHT,
  type Place,
  readCaption,
  writeCaptions,
} from './captions.ts';
import {
  CURVE_POINTS,
  curve,
  fullHeight,
  type Geometry,
  layeringOf,
  layOutWorkflow,
  pointAlong,
} from './geometry.ts';
import type { Layering } from './layers.ts';
import { CRITICAL_WIDTH, describeNode, drawDiscNode, drawNode, fitsDisc } from './node.ts';
import { describeProvider, drawProvider, PROVIDER_HEIGHT } from './provider.ts';

/** A hand-off takes no time. Its dot crosses the edge in this share of the visible time range. */
const FLIGHT_SHARE = 0.025;
/** Where along its edge a caption is tried, after the gap in which the edge begins. */
const LABEL_SHARES = [0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8];
/** On a line, or else beside it. */
const SIDES = {
  across: [0, -1, 1].map((y) => ({ x: 0, y })),
  downwards: [1, -1, 0].map((x) => ({ x, y: 0 })),
};
/** No label covers this much around the tip of an arrow. */
const ARROW_ROOM = 8;
/** A line to or from a copy ends level, for its arrowhead. Lower copies have no room for one. */
const STRAIGHT_END = 10;
const MIN_ARROW_PITCH = 12;
const MARGIN = 3;
const MIN_NODE_PITCH = 44;
/** The height that even a chain of single calls asks for. */
const ROOMY_HEIGHT = 480;
/** A workflow with more layers than this may be drawn downwards, and asks for the height. */
const MANY_LAYERS = 6;
const LOOP_ROOM = 24;
const VERTEX_GAP = 16;

/** Follows `line` up to the neck, where the arrowhead begins. */
function drawEdge(surface: Surface, palette: Palette, { line, isCritical, isFaint }: Strand): void {
  if (isFaint)
    return surface.path({ stroke: palette.muted, width: 0.5 }, (path) => {
      for (const [i, { x, y }] of line.entries()) path[i === 0 ? 'moveTo' : 'lineTo'](x, y);
    });
  const colour = isCritical ? palette.ink : palette.soft;
  const headSize = isCritical ? 9 : 7;
  const tip = line[line.length - 1];
  const lastBeforeHead = line.findLastIndex(({ x, y }) => Math.hypot(x - tip.x, y - tip.y) > headSize);
  const shaft = line.slice(0, Math.max(0, lastBeforeHead) + 1);
  const style = { stroke: colour, width: isCritical ? CRITICAL_WIDTH : 1.3 };
  const tail = shaft[shaft.length - 1];
  const length = Math.hypot(tip.x - tail.x, tip.y - tail.y) || 1;
  const neck = pointAlong([tip, tail], headSize / length);
  surface.path(style, (path) => {
    for (const [i, { x, y }] of [...shaft, neck].entries()) path[i === 0 ? 'moveTo' : 'lineTo'](x, y);
  });
  surface.path({ fill: colour, stroke: colour }, (path) =>
    arrow(path, neck.x, neck.y, tip.x, tip.y, headSize),
  );
}

/** One of the lines that an edge is drawn as. */
interface Strand {
  line: readonly Point[];
  isCritical: boolean;
  secondsAgo?: number;
  /** One of many, which is thin and has no arrowhead. */
  isFaint?: boolean;
}

/** An edge between a single call and a column of copies in the next layer has a line for each copy. `cells` is by node. */
function listStrands(
  { nodes, edges }: WorkflowScene,
  { routes }: Layering,
  { lines, isDownwards }: Geometry,
  cells: readonly Rect[][],
): Strand[] {
  return edges.flatMap((edge, index): Strand[] => {
    const { from, to, isCritical, secondsAgo } = edge;
    const line = lines[index];
    const whole = [{ line, isCritical, secondsAgo }];
    const parallel = [from - 1, to - 1].filter((node) => cells[node]?.length > 1);
    if (isDownwards || hasWords(edge) || routes[index]?.length !== 2 || parallel.length !== 1) return whole;
    const [node] = parallel;
    if (cells[node].some(({ x }) => x !== cells[node][0].x)) return whole;
    const [tail, tip] = [line[0], line[line.length - 1]];
    return cells[node].map(({ y, height }, copy) => {
      const middle = y + height / 2;
      const [start, end] = node === to - 1 ? [tail, { ...tip, y: middle }] : [{ ...tail, y: middle }, tip];
      const isOnPath = isCritical && nodes[node].copies[copy].isCritical === true;
      const neck = { ...end, x: end.x - Math.min(STRAIGHT_END, (end.x - start.x) / 2) };
      return {
        line: [...curve(start, neck), end],
        isCritical: isOnPath,
        // A quick copy is done before the dot of its hand-off would reach it.
        secondsAgo: node === to - 1 && nodes[node].copies[copy].state === 'done' ? undefined : secondsAgo,
        isFaint: !isOnPath && height < MIN_ARROW_PITCH,
      };
    });
  });
}

/** The start is a filled circle and the end a hollow one. Each is named above it, or beside it in a downward layout. */
function drawTerminals(
  surface: Surface,
  palette: Palette,
  labels: LabelPlacer,
  { nodes }: WorkflowScene,
  { boxes, isDownwards }: Geometry,
): void {
  const terminals = [
    { text: 'Start', box: boxes[0], fill: palette.ink, anchor: 'start' },
    { text: 'End', box: boxes[nodes.length + 1], fill: palette.paper, anchor: 'end' },
  ] as const;
  for (const { text, box, fill, anchor } of terminals) {
    const { x, y, width, height } = box;
    const centre = { x: x + width / 2, y: y + height / 2 };
    surface.path({ fill, stroke: palette.ink, width: 2 }, (path) =>
      circle(path, centre.x, centre.y, width / 2 - 1),
    );
    const style = { fill: palette.soft };
    const isPlaced = isDownwards
      ? labels.place(text, x + width + 6, centre.y, style)
      : labels.place(text, anchor === 'start' ? x : x + width, y - 11, { ...style, anchor });
    if (!isPlaced) surface.omit?.(text);
  }
}

/** Where an edge's caption may go: in its first gap, where it has parted from its siblings, or else further along. */
function placesOnEdge(line: readonly Point[], isLoop: boolean, isDownwards: boolean): Place[] {
  const along = LABEL_SHARES.map((share) => pointAlong(line, share));
  const onSides = (points: Point[], sides: readonly Point[]): Place[] =>
    points.flatMap((point) => sides.map((side) => ({ ...point, side })));
  if (isLoop) return onSides(along, isDownwards ? SIDES.downwards : SIDES.across);
  const [middle, arrival] = [line[CURVE_POINTS / 2], line[CURVE_POINTS]];
  if (!isDownwards) return onSides([middle, ...along], SIDES.across);
  // Outwards first, so that the captions of a fork part as its arrows do.
  const outwards = arrival.x < line[0].x - 1 ? -1 : 1;
  const sides = SIDES.downwards.map(({ x, y }) => ({ x: outwards * x, y }));
  return onSides([{ x: arrival.x, y: middle.y }, middle, ...along], sides);
}

/** Before the node, on the arrows that meet there or beside them. */
function placesAtJunction({ x, y, width, height }: Rect, isDownwards: boolean): Place[] {
  if (!isDownwards)
    return SIDES.across.map((side) => ({ x: x - ARROW_ROOM, y: y + height / 2, side: { ...side, x: -1 } }));
  return SIDES.downwards.toReversed().map((side) => ({ x: x + width / 2, y: y - LINE_HEIGHT / 2 - 3, side }));
}

/** Writes the captions of the edges and the junctions. Returns their areas, and that of the end. */
function drawMeanings(
  labels: LabelPlacer,
  palette: Palette,
  scene: WorkflowScene,
  { routes }: Layering,
  { boxes, lines, isDownwards }: Geometry,
): HitArea[] {
  const { nodes, edges } = scene;
  if (!isDownwards)
    for (const { x, y } of lines.map((line) => line[line.length - 1])) labels.reserveDisc(x, y, ARROW_ROOM);
  const arrows = edges.flatMap((edge, index) => {
    const { from, to } = edge;
    if (from === 0 || edge.isImplied) return [];
    const line = lines[index];
    const places = hasWords(edge) ? placesOnEdge(line, !routes[index], isDownwards) : [];
    const part: WorkflowPart = {
      kind: 'arrow',
      node: nodes[from - 1].name,
      target: nodes[to - 1]?.name ?? END,
    };
    const title = `${part.node} to ${nameVertex(scene, to)}`;
    return { part, title, caption: edge, places, line, centre: pointAlong(line, 0.5) };
  });
  const junctions = nodes.flatMap((node, row) => {
    if (!node.meeting) return [];
    const places = placesAtJunction(boxes[row + 1], isDownwards);
    const part: WorkflowPart = { kind: 'junction', node: node.name };
    const title = `Paths that meet at ${node.name}`;
    return { part, title, caption: captionOfJunction(node), places, line: undefined, centre: places[0] };
  });
  const parts = [...arrows, ...junctions];
  const rects = writeCaptions(labels, palette, parts);
  const end: HitArea = {
    rect: padRect(boxes[nodes.length + 1], 3),
    part: { kind: 'end' },
    describe: () => ['End', 'A path ends as done, failed or aside'],
  };
  const areas = parts.map(({ part, title, caption, line, centre }, index) => ({
    rect: rects[index] ?? boxAround({ ...centre, radius: ARROW_ROOM / 2 }),
    part,
    line,
    describe: () => [title, readCaption(caption) || 'always'],
  }));
  return [...areas, end];
}

function drawHandOffs(surface: Surface, { palette, range }: PanelContext, strands: readonly Strand[]): void {
  const flight = FLIGHT_SHARE * (range.to - range.from);
  for (const { line, isFaint, secondsAgo = Infinity } of strands) {
    if (secondsAgo >= flight) continue;
    const { x, y } = pointAlong(line, secondsAgo / flight);
    surface.path({ fill: palette.soft, stroke: palette.paper }, (path) =>
      circle(path, x, y, isFaint ? 2 : 5),
    );
  }
}

const nameVertex = ({ nodes }: WorkflowScene, vertex: number): string =>
  vertex === 0 ? 'Start' : (nodes[vertex - 1]?.name ?? 'End');

const listTargets = (scene: WorkflowScene, vertex: number): string =>
  scene.edges
    .filter(({ from }) => from === vertex)
    .map((edge) => nameVertex(scene, edge.to) + (hasWords(edge) ? ` (${readCaption(edge)})` : ''))
    .join(', ');

function drawWorkflow(
  surface: Surface,
  rect: Rect,
  context: PanelContext,
  scene: WorkflowScene,
  layering: Layering,
): DrawnPanel {
  const { palette } = context;
  const { nodes, provider } = scene;
  const stripHeight = provider ? PROVIDER_HEIGHT : 0;
  const graph = { ...rect, height: Math.max(1, rect.height - stripHeight) };
  const inner = { x: graph.x + MARGIN, y: graph.y, width: graph.width - 2 * MARGIN, height: graph.height };
  const geometry = layOutWorkflow(scene, layering, inner);
  const { boxes } = geometry;
  const painter = new ScenePainter(surface, palette);
  const labels = new LabelPlacer(surface, graph, palette.paper);

  const cells = nodes.map((node, row) =>
    !geometry.isDownwards && fitsDisc(node, boxes[row + 1], boxes, graph.y)
      ? drawDiscNode(surface, palette, painter, node, boxes[row + 1])
      : drawNode(surface, palette, painter, node, boxes[row + 1], provider?.waitsAs),
  );
  const strands = listStrands(scene, layering, geometry, cells);
  // Critical edges are drawn last, on top of the others.
  for (const strand of sort(strands, ({ isCritical }) => isCritical)) drawEdge(surface, palette, strand);
  const areas = nodes.map((node, row): HitArea => {
    const box = boxes[row + 1];
    labels.reserve(box);
    const describe = (): string[] => [...describeNode(node), `Leads to ${listTargets(scene, row + 1)}`];
    return { rect: box, node: node.name, describe };
  });
  const parts = drawMeanings(labels, palette, scene, layering, geometry);
  drawTerminals(surface, palette, labels, scene, geometry);
  drawHandOffs(surface, context, strands);
  if (provider) {
    const strip = { ...rect, y: graph.y + graph.height, height: stripHeight };
    drawProvider(surface, palette, painter, provider, strip);
    areas.push({ rect: strip, describe: () => describeProvider(provider) });
  }
  return {
    areas: [...areas, ...parts],
    legend: painter.legend,
    description: areas.map((area) => `${area.describe().join('. ')}.`).join(' '),
  };
}

export function workflowPanel(context: PanelContext, scene: WorkflowScene): Panel {
  const { nodes, provider } = scene;
  const layering = layeringOf(scene);
  const { layers, routes } = layering;
  const tallestLayer = max(layers, (layer) =>
    sum(layer, (vertex) => VERTEX_GAP + (nodes[vertex - 1] ? fullHeight(nodes[vertex - 1]) : 0)),
  );
  const mostNodesInLayer = max(layers, (layer) => layer.filter((vertex) => nodes[vertex - 1]).length);
  const hasLoops = routes.includes(null);
  const extra = (provider ? PROVIDER_HEIGHT : 0) + (hasLoops ? LOOP_ROOM : 0);
  const acrossHeight = MIN_NODE_PITCH * (mostNodesInLayer ?? 1);
  const downwardsHeight = layers.length > MANY_LAYERS ? MIN_NODE_PITCH * (layers.length - 1) : 0;
  const minHeight = extra + clamp(Math.max(acrossHeight, downwardsHeight), 100, 400);
  return {
    title: scene.label,
    minHeight,
    maxHeight: Math.max(minHeight, extra + Math.max(ROOMY_HEIGHT, tallestLayer ?? 0)),
    draw: (surface, rect) => drawWorkflow(surface, rect, context, scene, layering),
    table: () => ({
      headers: ['Node', 'Copies', 'State', 'Passes', 'Critical path', 'Leads to'],
      rows: nodes.map((node, index) => {
        const { name, copies, visits, isCritical } = node;
        const [, state] = describeNode(node);
        return [name, copies.length, state, visits, isCritical ? 'yes' : 'no', listTargets(scene, index + 1)];
      }),
    }),
  };
}
