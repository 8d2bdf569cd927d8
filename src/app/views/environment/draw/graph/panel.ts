/** Lays a graph scene out for its pane, and draws it as a plot whose units are pixels. */
import { greatest, group } from 'd3';
import type {
  GraphScene,
  PlotLine,
  PlotPoint,
  PlotPosition,
  PlotScene,
} from '../../../../../engine/contract/scene.ts';
import { Memo } from '../../../drawing/draw/memo.ts';
import type { Size } from '../../../drawing/draw/surface.ts';
import type { DataTable } from '../../../export/draw/figure.ts';
import type { Panel, PanelContext } from '../panel.ts';
import { plotPanel } from '../plot.ts';
import { MARGIN } from '../plotSizes.ts';
import { graphLayouts, type Seat } from './layouts.ts';

type Landmarks = NonNullable<PlotScene['landmarks']>;

const ARROW_GAP = 4;
/** In pixels. */
const BAR = { gap: 6, textWidth: 48, textHeight: 14 };

/** By scene, which lasts for several frames. */
const plots = new WeakMap<GraphScene, Memo<PlotScene>>();

const createEmptyPlot = (label: string, { width, height }: Size): PlotScene => ({
  kind: 'plot',
  label,
  x: { range: [0, width] },
  y: { range: [0, height] },
  lines: [],
  points: [],
});

/** The place just outside a node, on the way to another. */
function findRim({ at: [x, y], room }: Seat, { at: [toX, toY] }: Seat): PlotPosition {
  const share = Math.min(0.5, (room[0] / 2 + ARROW_GAP) / Math.hypot(toX - x, toY - y));
  return [x + share * (toX - x), y + share * (toY - y)];
}

/** The nodes' bars, between them and the right edge. In a crowded column only the longest has its text. */
function layOutBars({ nodes }: GraphScene, seats: readonly Seat[], { width }: Size) {
  const bars = nodes.flatMap(({ bar }, index) => {
    if (!bar?.share) return [];
    const { at, room } = seats[index];
    const left = at[0] + room[0] / 2 + BAR.gap;
    const right = left + bar.share * Math.max(0, width - BAR.textWidth - left);
    return { ...bar, left, right, y: at[1], height: room[1] };
  });
  const longest = greatest(bars, ({ share }) => share);
  const lines = bars.map(({ left, right, y, height, style }): PlotLine => {
    const [top, bottom] = [y + height / 4, y - height / 4];
    return {
      positions: [
        [left, top],
        [right, top],
        [right, bottom],
        [left, bottom],
      ],
      style,
      look: 'filled',
    };
  });
  const landmarks: Landmarks = bars
    .filter((bar) => bar === longest || bar.height >= BAR.textHeight)
    .map(({ right, y, text, style }) => ({
      at: [right + BAR.gap, y],
      text,
      colour: style.colour,
      anchor: 'start',
    }));
  return { lines, landmarks };
}

export function layOutGraph(scene: GraphScene, room: Size): PlotScene {
  const { seats, route, landmarks = [] } = graphLayouts[scene.layout](scene, room);
  const indices = new Map(scene.nodes.map(({ id }, index) => [id, index]));
  const lines = scene.links.flatMap(({ from, to, ...link }) => {
    const [start, end] = [indices.get(from), indices.get(to)];
    if (start === undefined || end === undefined) return [];
    const [tail, head] = [seats[start], seats[end]];
    const straight = link.isArrow ? [findRim(tail, head), findRim(head, tail)] : [tail.at, head.at];
    return { ...link, positions: route?.(start, end) ?? straight };
  });
  // Large nodes are drawn over the others.
  const [plain, large]: PlotPoint[][] = [[], []];
  for (const [index, { name, state, style, size, text, icon, agent }] of scene.nodes.entries()) {
    if (!style) continue;
    const point = { name, note: state, style, text, icon, agent, ...seats[index] };
    // A tile would write its note.
    if (size === 'tile') plain.push({ ...point, name: `${name}, ${state}`, note: undefined, size });
    else (size === 'large' ? large : plain).push({ ...point, size: 'node' });
  }
  const bars = layOutBars(scene, seats, room);
  return {
    ...createEmptyPlot(scene.label, room),
    lines: [...lines, ...bars.lines],
    points: [...plain, ...large],
    landmarks: [...landmarks, ...bars.landmarks],
  };
}

function tabulate({ groups, nodes, links }: GraphScene): DataTable {
  const names = new Map(nodes.map(({ id, name }) => [id, name]));
  const outgoing = group(links, ({ from }) => from);
  const listTargets = (id: number): string =>
    (outgoing.get(id) ?? []).map(({ to }) => names.get(to)).join('; ');
  return {
    headers: ['Group', 'Name', 'State', 'Linked to'],
    rows: nodes.map((node) => [groups[node.group]?.name ?? '', node.name, node.state, listTargets(node.id)]),
  };
}

export function graphPanel(context: PanelContext, scene: GraphScene): Panel {
  const aspect = scene.layout === 'ring' ? 1 : undefined;
  return {
    ...plotPanel(context, { ...createEmptyPlot(scene.label, { width: 1, height: 1 }), aspect }),
    draw(surface, rect) {
      const [width, height] = [rect.width, rect.height].map((side) => Math.max(1, side - 2 * MARGIN));
      const memo = plots.get(scene) ?? new Memo<PlotScene>();
      plots.set(scene, memo);
      const plot = memo.get([width, height], () => layOutGraph(scene, { width, height }));
      return plotPanel(context, plot).draw(surface, rect);
    },
    table: () => tabulate(scene),
  };
}
