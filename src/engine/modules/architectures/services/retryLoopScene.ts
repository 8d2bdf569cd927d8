/**
 * The feedback loop of retries. Requests flow from left to right through one box with all queues and workers, and the
 * clients' retries arch back over it. A ribbon's width is its recent rate. The picture is 2 wide and 1 high.
 */
import { formatFixed, formatNumber } from '../../../contract/format.ts';
import type {
  PlotFlow,
  PlotLine,
  PlotPoint,
  PlotPosition,
  PlotScene,
  Queue,
  SceneStyle,
} from '../../../contract/scene.ts';
import { sum } from '../../../math/sum.ts';
import { drawFlow, FLOW_WINDOW_SECONDS, measureFlows } from './recentFlows.ts';
import type { Deployment } from './state.ts';
import { listWorkers, pickEvenly } from './workers.ts';

const BOX = { left: 0.47, right: 1.53, bottom: 0, top: 0.5 };
/** The top of the pile and of the workers, and their height. Their labels stand below. */
const FLOOR = { top: 0.47, height: 0.34, labelY: 0.06 };
/** A tile stands for as many calls as there are requests in `tileSeconds`. A longer queue only fills the pile. */
const PILE = { right: 1.12, rows: 5, columns: 9, tileSeconds: 1 };
const WORKERS = { left: 1.16, max: 64 };
const LOOP = { x: 1, radius: 0.33, steps: 16, headAt: 0.5 };
const GATE = { halfWidth: 0.03, height: 0.11 };
/** The width of the usual request rate, which is the same in compared runs, and the limit of each ribbon. */
const WIDTHS = { usual: 0.08, loop: 0.32, entrance: 0.36, exit: 0.2, thread: 0.008 };
const RIBBON_Y = { upper: 0.37, lower: 0.16 };
const HEAD = { length: 0.1, overhang: 0.03 };

const NEW: SceneStyle = { label: '', colour: 'grey' };
const IN_TIME: SceneStyle = { label: '', colour: 'blue' };
const MISSED: SceneStyle = { label: '', colour: 'wrong', pale: true };
const RETRIED: SceneStyle = { label: '', colour: 'wrong' };
const BUDGET: SceneStyle = { label: '', colour: 'ink' };
const BUSY: SceneStyle = { label: 'Busy worker', colour: 'blue' };
const FREE: SceneStyle = { label: '', colour: 'grey', pale: true };

type Landmark = NonNullable<PlotScene['landmarks']>[number];

const fill = (positions: PlotPosition[], style: SceneStyle): PlotLine => ({
  positions,
  style,
  look: 'filled',
});

const listCorners = ({ left, right, bottom, top }: typeof BOX): PlotPosition[] => [
  [left, bottom],
  [right, bottom],
  [right, top],
  [left, top],
];

function drawRibbon(left: number, right: number, y: number, width: number, style: SceneStyle): PlotLine[] {
  if (width === 0) return [];
  const half = Math.max(WIDTHS.thread, width) / 2;
  const neck = right - HEAD.length;
  const edge = (side: number): PlotPosition[] => [
    [left, y + side * half],
    [neck, y + side * half],
    [neck, y + side * (half + HEAD.overhang)],
  ];
  return [fill([...edge(1), [right, y], ...edge(-1).reverse()], style)];
}

/** A point `offset` outside the loop's half circle. `t`, the tangent of half the angle, runs from -1 on the right to 1. */
function placeOnLoop(t: number, offset: number): PlotPosition {
  const reach = (LOOP.radius + offset) / (1 + t * t);
  return [LOOP.x - 2 * t * reach, BOX.top + (1 - t * t) * reach];
}

const traceLoop = (from: number, to: number, offset: number): PlotPosition[] =>
  Array.from({ length: LOOP.steps + 1 }, (_, step) =>
    placeOnLoop(from + ((to - from) * step) / LOOP.steps, offset),
  );

/** The loop is as wide as the `wanted` retries up to its top, and then as those `sent`. Unused, it is dashed. */
function drawLoop(wanted: number, sent: number): PlotLine {
  if (wanted === 0) return { positions: traceLoop(-1, 1, 0), style: RETRIED, look: 'dashed', isArrow: true };
  const [before, after] = [wanted, sent].map((width) => Math.max(WIDTHS.thread, width) / 2);
  const edge = (side: number): PlotPosition[] => [
    ...traceLoop(-1, 0, side * before),
    ...traceLoop(0, LOOP.headAt, side * after),
    placeOnLoop(LOOP.headAt, side * (1.25 * after + HEAD.overhang)),
  ];
  return fill([...edge(1), placeOnLoop(1, 0), ...edge(-1).reverse()], RETRIED);
}

/** Two jaws at the top of the loop, which leave a gap of `opening`. */
const drawGate = (opening: number): PlotLine[] =>
  [-1, 1].map((side) => {
    const [x, bottom] = placeOnLoop(0, side * (opening / 2 + WIDTHS.thread));
    return fill(
      listCorners({
        left: x - GATE.halfWidth,
        right: x + GATE.halfWidth,
        bottom,
        top: bottom + side * GATE.height,
      }),
      BUDGET,
    );
  });

function drawPile(queues: readonly Queue[], callsPerTile: number): PlotPoint[] {
  const counts = new Map<SceneStyle, number>();
  for (const { style, count } of queues.flatMap(({ parts = [] }) => parts))
    counts.set(style, (counts.get(style) ?? 0) + count);
  const total = sum([...counts.values()]);
  const tileCount = Math.min(PILE.rows * PILE.columns, Math.ceil(total / callsPerTile));
  const pitch = FLOOR.height / PILE.rows;
  const tiles: PlotPoint[] = [];
  let counted = 0;
  for (const [style, count] of counts) {
    counted += count;
    while (tiles.length < Math.round((tileCount * counted) / total)) {
      const [column, row] = [Math.floor(tiles.length / PILE.rows), tiles.length % PILE.rows];
      tiles.push({
        name: `${style.label}: ${formatNumber(count)} of ${formatNumber(total)} waiting calls`,
        at: [PILE.right - (column + 0.5) * pitch, FLOOR.top - FLOOR.height + (row + 0.5) * pitch],
        style,
        size: 'tile',
        room: [0.86 * pitch, 0.86 * pitch],
      });
    }
  }
  return tiles;
}

/** Of too many workers, an even sample is drawn. */
function drawWorkers(deployment: Deployment): PlotPoint[] {
  const all = listWorkers(deployment);
  const busyCount = all.filter(({ job }) => job).length;
  const shown = Math.min(WORKERS.max, all.length);
  const rows = Math.ceil(Math.sqrt(shown));
  const pitch = FLOOR.height / rows;
  const left = WORKERS.left + ((rows - Math.ceil(shown / rows)) * pitch) / 2;
  return pickEvenly(all, shown).map(({ agent, job }, index) => ({
    name: `Busy workers: ${busyCount} of ${all.length}`,
    agent,
    at: [left + (Math.floor(index / rows) + 0.5) * pitch, FLOOR.top - ((index % rows) + 0.5) * pitch],
    style: job ? BUSY : FREE,
    size: 'node',
    room: [0.92 * pitch, 0.92 * pitch],
  }));
}

function listFlows(deployment: Deployment): PlotFlow[] {
  const across = (y: number, ...xs: number[]): PlotPosition[] => xs.map((x) => [x, y]);
  return [
    drawFlow(deployment, 'arrived', across(RIBBON_Y.upper, 0, BOX.left)),
    drawFlow(deployment, 'inTime', across(RIBBON_Y.upper, BOX.right, 2)),
    drawFlow(deployment, 'missed', across(RIBBON_Y.lower, BOX.right, 2)),
    drawFlow(deployment, 'retried', traceLoop(-1, 1, 0)),
    drawFlow(deployment, 'refused', traceLoop(-1, 0, 0)),
  ];
}

const labelRate = (name: string, rate: number, at: PlotPosition, colour: Landmark['colour']): Landmark[] =>
  rate > 0 ? [{ at, text: `${name} ${formatFixed(rate, rate < 1 ? 1 : 0)}/s`, colour, isLarge: true }] : [];

export function retryLoopScene(deployment: Deployment, queues: readonly Queue[]): PlotScene {
  const { host, values } = deployment;
  const { arrived, retried, refused, inTime, missed } = measureFlows(deployment);
  const usualRate = host.demand?.rate || arrived || 1;
  const widthOf = (rate: number, limit: number): number => Math.min(limit, (WIDTHS.usual * rate) / usualRate);
  const entrance = widthOf(arrived, WIDTHS.entrance);
  const [upperExit, lowerExit] = [inTime, missed].map((rate) => widthOf(rate, WIDTHS.exit));
  const [wanted, sent] = [retried + refused, retried].map((rate) => widthOf(rate, WIDTHS.loop));
  const hasLoop = values.retries > 0 || retried > 0;
  const hasGate = hasLoop && values.retryBudget > 0;
  const waiting = sum(queues.map(({ length }) => length));
  const landmarks: Landmark[] = [
    ...labelRate('new', arrived, [0.2, 0.46 + entrance / 2], 'ink'),
    ...labelRate('client retries', retried, [0.33, 0.99], 'wrong'),
    ...labelRate('in time', inTime, [1.78, 0.46 + upperExit / 2], 'blue'),
    { at: [LOOP.x, FLOOR.labelY], text: `${formatNumber(waiting)} waiting`, colour: 'ink', isLarge: true },
  ];
  if (missed > 0)
    landmarks.push({
      at: [1.79, 0.07 - lowerExit / 2],
      text: 'failed or late',
      colour: 'wrong',
      isLarge: true,
    });
  if (hasGate)
    landmarks.push({
      at: [1.06, 0.99],
      anchor: 'start',
      text: 'budget',
      colour: BUDGET.colour,
      isLarge: true,
    });
  return {
    kind: 'plot',
    label: 'Retry loop',
    caption: `rates over the last ${FLOW_WINDOW_SECONDS} s`,
    isLabelled: true,
    showsFigure: true,
    aspect: 2,
    data: [
      {
        'New (1/s)': arrived,
        'Retried (1/s)': retried,
        'Retries refused (1/s)': refused,
        'In time (1/s)': inTime,
        'Failed or late (1/s)': missed,
        Waiting: waiting,
      },
    ],
    x: { range: [0, 2] },
    y: { range: [0, 1] },
    lines: [
      { positions: listCorners(BOX), style: NEW, look: 'area' },
      ...drawRibbon(0, BOX.left, RIBBON_Y.upper, entrance, NEW),
      ...drawRibbon(BOX.right, 2, RIBBON_Y.upper, upperExit, IN_TIME),
      ...drawRibbon(BOX.right, 2, RIBBON_Y.lower, lowerExit, MISSED),
      ...(hasLoop ? [drawLoop(wanted, sent)] : []),
      ...(hasGate ? drawGate(sent) : []),
    ],
    flows: listFlows(deployment),
    points: [...drawPile(queues, Math.max(1, PILE.tileSeconds * usualRate)), ...drawWorkers(deployment)],
    landmarks,
  };
}
