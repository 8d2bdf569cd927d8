/** Agents in a row. A task that a handoff loses breaks there, and falls out of the river. */
import { interpolateNumber, pairs, range, scaleLinear, sum } from 'd3';
import { hasOutcome, type TaskReplay } from '../../../../../engine/contract/replay.ts';
import { fitLabel } from '../../../drawing/draw/labels.ts';
import { bend, type Marks, traceCourse } from '../../../drawing/draw/marks.ts';
import { mix, ORANGE } from '../../../drawing/draw/palette.ts';
import { circle } from '../../../drawing/draw/shapes.ts';
import { clamp, type Point } from '../../../drawing/draw/surface.ts';
import { textWidth } from '../../../drawing/draw/text.ts';
import { noteSizeOf } from '../ends.ts';
import { describeBranch } from '../figures.ts';
import { curve, shift } from '../routes.ts';
import type { StageRow } from '../rows.ts';
import type { Disc } from '../script.ts';
import { describeLoss } from './cases.ts';
import {
  createDisc,
  findLatest,
  findWayOut,
  type Graph,
  MIN_WORDY_UNIT,
  type Pane,
  TRAY_WIDTH,
} from './pane.ts';
import { drawBrokenTask, drawTask, fitTray, listFinalStates, ownerOf } from './parts.ts';

const LOST = { has: 'stateLost' } as const;
/** As shares of the way to the ends. */
const [FIRST_AGENT, LAST_AGENT] = [0.21, 0.84];

interface Chain {
  row: StageRow;
  discs: Disc[];
  /** The points halfway between neighbours. */
  handoffs: Point[];
  spacing: number;
  outlet: Point;
  trayWidth: number;
  /** The y at which broken tasks lie. */
  floor: number;
}

/** The handoff before the agent that lost track of a task, or -1. */
const findBreak = ({ handoffs }: Chain, task: TaskReplay): number =>
  hasOutcome(task, LOST) ? clamp((task.causes.at(0)?.agent ?? 0) - 1, 0, handoffs.length - 1) : -1;

/** By handoff: the width of the river that leaves there, and the latest task that did. */
function listLeaks(chain: Chain, { flow, drained }: Pane): { width: number; task?: TaskReplay }[] {
  const lost = flow?.groups.filter(({ latest }) => drained && hasOutcome(latest, LOST)) ?? [];
  const total = (chain.row.riverWidth * (drained?.outcome.percent ?? 0)) / 100;
  return chain.handoffs.map((_, i) => {
    const here = lost.filter(({ latest }) => findBreak(chain, latest) === i);
    const share =
      sum(here, ({ count }) => count) /
      Math.max(
        1,
        sum(lost, ({ count }) => count),
      );
    return { width: share * total, task: findLatest(here, LOST) };
  });
}

function drawRiver(marks: Marks, chain: Chain, pane: Pane): void {
  const { row, handoffs, spacing, outlet, floor, trayWidth } = chain;
  const reach = Math.min(44 * row.unit, spacing / 2);
  const fill = marks.palette.series[ORANGE];
  let bank = outlet.y + row.riverWidth / 2;
  const lower = [{ x: 0, y: bank }];
  for (const [i, { width, task }] of listLeaks(chain, pane).entries()) {
    if (!task) continue;
    const { x } = handoffs[i];
    const [y, bottom] = [bank - width / 2, Math.max(bank, floor - 0.45 * trayWidth - 10 * row.unit)];
    marks.river(bend({ x: x - reach, y }, { x, y }, { x, y: bottom }), width, true);
    marks.surface.path({ fill }, (path) => path.rect(x - width / 2, bottom - 1, width, 9 * row.unit));
    drawBrokenTask(marks, { x, y: floor }, task, fitTray(task.steps.length, trayWidth));
    const caption = fitLabel(describeLoss(task), spacing - 8, { size: 13 });
    const style = { size: caption.size, anchor: 'middle', fill: marks.palette.ink } as const;
    if (row.unit >= MIN_WORDY_UNIT && !caption.text.endsWith('…'))
      marks.word(caption.text, { x, y: floor + 0.42 * trayWidth + 9 }, style);
    lower.push(...curve({ x: x - reach, y: bank }, { x: x + reach / 2, y: bank - width / 2 }));
    bank -= width / 2;
  }
  lower.push({ x: outlet.x, y: bank });
  marks.riverBetween(
    lower,
    lower.map(({ x, y }) => ({ x, y: 2 * outlet.y - y })),
  );
}

function drawChain(marks: Marks, chain: Chain, pane: Pane): void {
  const { row, discs, handoffs, spacing } = chain;
  const { paper, soft, series } = marks.palette;
  drawRiver(marks, chain, pane);
  marks.surface.path({ stroke: mix(paper, soft, 0.55), width: 1.2 }, (path) => traceCourse(path, discs));
  if (row.unit >= MIN_WORDY_UNIT && textWidth('Handoff', { size: marks.wordSize }) < spacing - 4)
    for (const at of handoffs)
      marks.word('Handoff', shift(at, 0, -row.riverWidth / 2 - 8), { anchor: 'middle' });
  if (!pane.drained) return;
  const size = noteSizeOf(row) + 2;
  const at = shift(row.area, (discs[0].x + chain.outlet.x) / 2, row.area.height - size / 2);
  marks.word(describeBranch(pane.drained), at, { fill: series[ORANGE], size, bold: true, anchor: 'middle' });
}

/** The x of each place at which a task rests. */
const listStops = ({ row, handoffs, trayWidth }: Chain): number[] => [
  -trayWidth / 2,
  trayWidth / 2 + 3,
  ...handoffs.map(({ x }) => x),
  row.shore.x,
];

function drawPassing(marks: Marks, chain: Chain, pane: Pane, task: TaskReplay, progress: number): void {
  const { discs, handoffs, outlet, floor, trayWidth, row } = chain;
  const stops = listStops(chain);
  const x = scaleLinear(range(stops.length), stops)(progress);
  const tray = fitTray(task.steps.length, Math.min(trayWidth, 2 * (row.shore.x - x)));
  const handoff = findBreak(chain, task);
  // Two stops precede the first handoff.
  const fallen = progress - handoff - 2;
  if (handoff >= 0 && fallen >= 0) {
    const at = { x: handoffs[handoff].x, y: interpolateNumber(outlet.y, floor)(fallen) };
    if (fallen < 1) drawBrokenTask(marks, at, task, fitTray(task.steps.length, trayWidth));
    return;
  }
  const states = listFinalStates(task).map((state, step) =>
    x > discs[ownerOf(task, step) ?? 0].x ? state : 'moving',
  );
  drawTask(marks, findWayOut(pane, task, outlet, x), states, tray);
  const isSent = task.messages.some(
    ({ sender, recipients }) => discs[sender].x < x && x < discs[recipients[0]].x,
  );
  if (isSent)
    marks.surface.path({ fill: marks.palette.live }, (path) =>
      circle(path, x + tray.width / 2 + 2, outlet.y, trayWidth / 16),
    );
}

export function layOutChain({ agents }: TaskReplay, row: StageRow): Graph {
  const { area, shore, unit, riverWidth } = row;
  const words = unit >= MIN_WORDY_UNIT ? 16 : 0;
  const y = area.y + words + riverWidth / 2;
  const spacing = ((LAST_AGENT - FIRST_AGENT) * shore.x) / (agents - 1);
  const radius = Math.min(24 * unit, 0.18 * spacing);
  const discs = range(agents).map((i) =>
    createDisc(i, { x: FIRST_AGENT * shore.x + i * spacing, y }, radius),
  );
  const trayWidth = Math.min(TRAY_WIDTH * unit, 0.56 * spacing);
  const chain: Chain = {
    row,
    discs,
    spacing,
    trayWidth,
    handoffs: pairs(discs, (left) => shift(left, spacing / 2)),
    outlet: { x: LAST_AGENT * shore.x, y },
    floor: area.y + area.height - noteSizeOf(row) - 6 - words - 0.42 * trayWidth,
  };
  return {
    discs,
    pills: [],
    outlet: chain.outlet,
    legs: listStops(chain).length - 1,
    legOf: (agent) => agent + 1,
    drawStill: (marks, pane) => drawChain(marks, chain, pane),
    drawMoving(marks, pane, task, { progress, isDown }) {
      if (!task.attempts.some(({ agent }) => isDown(agent))) drawPassing(marks, chain, pane, task, progress);
    },
  };
}
