/** Places the chart of real teams: a row for each kind of task, and a dot for each study at its mean gain. */
import { extent, least, range, scaleLinear } from 'd3';
import type { PairGroup } from '../../../../../content/measuredTeams/pairs.ts';
import {
  gainOf,
  type StudyMean,
  studyMeans,
  taskKinds,
} from '../../../../../content/measuredTeams/studies.ts';
import { type RealTeam, realTeamBounds } from '../../../../../content/measuredTeams/tasks.ts';
import {
  clamp,
  type Point,
  type Rect,
  type Scale,
  type Size,
} from '../../../../../app/views/drawing/draw/surface.ts';
import { judgeKind } from './describe.ts';

export interface GainsSpec {
  /** Drawn faintly behind the dots. */
  pairs?: readonly PairGroup[];
  /** The task and design on screen, which gets a diamond. */
  real?: RealTeam;
}

export interface GainMark extends Point {
  row: number;
  result: StudyMean | RealTeam;
}

export interface GainRow {
  top: number;
  height: number;
  /** The middle of the row's name, and that of the line of text under it. */
  nameY: number;
  verdictY: number;
  /** The dots are between `top` and this. */
  dotsBottom: number;
  /** In the row of the chosen task: the middle of its diamond, and that of the label under it. */
  diamond?: { y: number; labelY: number };
}

export interface GainsLayout extends GainsSpec {
  size: Size;
  /** Evidence's chart, if it has the room, counts the studies in place of giving verdicts. */
  hasCounts: boolean;
  plot: Rect;
  rows: GainRow[];
  radius: number;
  x: Scale;
  /** By row, and then from left to right. */
  marks: GainMark[];
}

const WITH_VERDICTS = { left: 84, right: 4, top: 20, bottom: 20 };
const WITH_COUNTS = { left: 185, right: 170, top: 36, bottom: 22 };
const TEXT_LINE = 16;
/** The height of a diamond with its label. */
const DIAMOND_STRIP = 30;
/** The width of a row's name or short verdict. */
const NAME_WIDTH = 110;
/** How far the pointer may be from a mark. */
const REACH = 24;

const distance = (a: Point, b: Point): number => Math.hypot(a.x - b.x, a.y - b.y);

/** The free place nearest to the middle of a row, or else the least crowded one. */
function dodge({ x, y }: Point, placed: readonly Point[], spacing: number, reach: number): Point {
  const places = range(0, reach, 0.5).flatMap((offset) => [
    { x, y: y - offset },
    { x, y: y + offset },
  ]);
  const room = (place: Point): number => Math.min(spacing, ...placed.map((other) => distance(place, other)));
  return least(places, (place) => -room(place)) ?? { x, y };
}

function layOutRows(plot: Rect, hasCounts: boolean, real?: RealTeam): GainRow[] {
  const height = (plot.height - (real ? DIAMOND_STRIP : 0)) / taskKinds.length;
  const chosen = taskKinds.findIndex(({ id }) => id === real?.kind);
  return taskKinds.map(({ id }, row) => {
    const top = plot.y + row * height + (real && row > chosen ? DIAMOND_STRIP : 0);
    const bottom = top + height;
    // The verdict of a divided row is so long that it runs under the dots.
    const isLong = !hasCounts && judgeKind(id).sign === 0;
    const verdictY = isLong ? bottom - TEXT_LINE / 2 - 2 : top + (height + TEXT_LINE) / 2 + 1;
    const dotsBottom = isLong ? verdictY - TEXT_LINE / 2 + 1 : bottom;
    const usual = { top, height, nameY: verdictY - TEXT_LINE - 1, verdictY, dotsBottom };
    if (row !== chosen) return usual;
    const diamond = { y: bottom + 4, labelY: bottom + DIAMOND_STRIP - 10 };
    return { ...usual, height: height + DIAMOND_STRIP, diamond };
  });
}

export function layOutGains({ pairs, real }: GainsSpec, size: Size): GainsLayout {
  const hasCounts = pairs !== undefined && size.width >= 640 && size.height >= 230;
  const { left, right, top, bottom } = hasCounts ? WITH_COUNTS : WITH_VERDICTS;
  const plot = { x: left, y: top, width: size.width - left - right, height: size.height - top - bottom };
  const rows = layOutRows(plot, hasCounts, real);
  const radius = clamp(Math.min(plot.height / 60, plot.width / 70), 3.2, 6.5);
  const pairGains = pairs?.flatMap((group) => group.pairs.map(([single, team]) => team - single));
  // The axis holds every task's whisker, so that it keeps still when the task changes.
  const [lowest = 0, highest = 0] = extent(pairGains ?? [...studyMeans.map(gainOf), ...realTeamBounds]);
  const x = scaleLinear([lowest - 2, highest + 2], [left, left + plot.width]);
  const marks = rows.flatMap(({ top: rowTop, dotsBottom, diamond }, row) => {
    const placed: GainMark[] = [];
    const reach = (dotsBottom - rowTop) / 2 - radius - 1;
    for (const result of studyMeans.filter(({ kind }) => kind === taskKinds[row].id)) {
      const middle = { x: x(gainOf(result)), y: (rowTop + dotsBottom) / 2 };
      placed.push({ ...dodge(middle, placed, 2 * radius + 1, reach), row, result });
    }
    if (real && diamond) placed.push({ x: x(gainOf(real)), y: diamond.y, row, result: real });
    return placed.sort((a, b) => a.x - b.x);
  });
  return { pairs, real, size, hasCounts, plot, rows, radius, x, marks };
}

/** The index of the mark under the pointer, or -1. */
export function findMark({ marks }: GainsLayout, pointer: Point): number {
  const nearest = least(marks, (mark) => distance(mark, pointer));
  return nearest && distance(nearest, pointer) <= REACH ? marks.indexOf(nearest) : -1;
}

/** The row whose name or counts are under the pointer, or -1. Their headings belong to the nearest row. */
export function findRow({ plot, rows }: GainsLayout, { x, y }: Point): number {
  if (x >= Math.max(plot.x, NAME_WIDTH) && x <= plot.x + plot.width) return -1;
  return Math.max(
    0,
    rows.findLastIndex(({ top }) => top <= y),
  );
}

/** The index of the mark to which a key leads. Undefined for other keys. */
export function moveMark({ marks }: GainsLayout, index: number, key: string): number | undefined {
  const last = marks.length - 1;
  const from = marks[clamp(index, 0, last)];
  function nearestIn(row: number): number {
    const inRow = marks.filter((mark) => mark.row === row);
    return marks.indexOf(least(inRow, ({ x }) => Math.abs(x - from.x)) ?? from);
  }
  const targets: Partial<Record<string, number>> = {
    ArrowLeft: Math.max(0, index - 1),
    ArrowRight: Math.min(last, index + 1),
    ArrowUp: nearestIn(from.row - 1),
    ArrowDown: nearestIn(from.row + 1),
    Home: 0,
    End: last,
  };
  return targets[key];
}
