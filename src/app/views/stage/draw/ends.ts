/** The river of a run's tasks divides by how they ended. Each branch is as wide as its share, and has a solid end. */
import { sum } from 'd3';
import { type Marks, traceCourse } from '../../drawing/draw/marks.ts';
import { BLUE, GREEN, ORANGE } from '../../drawing/draw/palette.ts';
import { clamp, FONT_SIZE, type Rect } from '../../drawing/draw/surface.ts';
import { wrapText } from '../../drawing/draw/text.ts';
import { type Branch, describeBranch, namesCause } from './figures.ts';
import { curve, type Route, shift } from './routes.ts';
import type { StageRow } from './rows.ts';

export const HUES = { right: BLUE, saved: GREEN, lost: ORANGE, other: ORANGE };
const TINTS = { right: 0.16, saved: 0.28, lost: 0.26, other: 0.12 };
const LEADING = 1.15;
const CASE_HEIGHT = { usual: 62, least: 20 };
/** In multiples of the row's unit. */
const MAX_GAP = 64;

export interface End extends Branch {
  /** The middle of its river. */
  course: Route;
  bar: Rect;
  /** Its name, and the box and the font size of that. */
  lines: string[];
  label: Rect;
  size: number;
  /** The room for one task that ended here. */
  caseRoom?: Rect;
}

export const noteSizeOf = ({ unit, bounds }: StageRow): number =>
  Math.round(clamp(Math.min(22 * unit, bounds.width / 42), FONT_SIZE, 18));

/** The header has the share of solved tasks, so only a cause gets a number. */
function nameBranch(branch: Branch, hasLoss: boolean): string {
  const { label, percent } = branch.outcome;
  if (namesCause(branch)) return branch.namesTasks ? `${percent}% of tasks ${label}` : describeBranch(branch);
  if (branch.kind === 'other') return hasLoss ? 'Other failures' : 'Failed';
  return branch.name ?? 'Solved';
}

/** The end of the branch `kept` gets room for a case. The branch `drained` has left the river before the outlet. */
export function layOutEnds(
  row: StageRow,
  branches: readonly Branch[],
  { kept, drained }: { kept?: Branch; drained?: Branch } = {},
): End[] {
  const { shore, outlet, riverWidth, unit } = row;
  const barWidth = Math.max(7, 15 * unit);
  const x = shore.x + 1.45 * barWidth;
  const width = shore.x + shore.width - x;
  const hasLoss = branches.some(({ kind }) => kind === 'lost');
  const measure = (size: number, namesOthers = true) =>
    branches
      .filter((branch) => branch !== drained)
      .map((branch) => {
        const name = namesOthers || branch.kind !== 'other' ? nameBranch(branch, hasLoss) : '';
        const lines = wrapText(name, width, { size, bold: branch.kind !== 'other' });
        const [thickness, text] = [
          (riverWidth * branch.outcome.percent) / 100,
          lines.length * LEADING * size,
        ];
        return { branch, lines, thickness, text, height: Math.max(thickness, text) };
      });
  const spareAt = (size: number): number => shore.height - sum(measure(size), ({ height }) => height);
  let size = noteSizeOf(row);
  while (size > FONT_SIZE && spareAt(size) < 0) size--;
  // If even the smallest type does not fit, the remaining failures lose their name.
  const blocks = measure(size, spareAt(size) >= 0);
  const caseHeight = Math.min(CASE_HEIGHT.usual * Math.max(unit, 0.55), spareAt(size) - 2);
  const keeper = blocks.find(({ branch }) => branch === kept && caseHeight >= CASE_HEIGHT.least);
  if (keeper) keeper.height = Math.max(keeper.thickness, keeper.text + caseHeight);
  // The rescued tasks are solved too, so no gap parts their ends.
  const gaps = blocks.filter(({ branch }, i) => i > 0 && branch.kind !== 'saved').length;
  const spare = shore.height - sum(blocks, ({ height }) => height);
  const gap = clamp(spare / Math.max(1, gaps), 0, MAX_GAP * unit);
  let y = shore.y + (spare - gaps * gap) / 2;
  let bank = outlet.y - sum(blocks, ({ thickness }) => thickness) / 2;
  return blocks.map((block, i) => {
    const { branch, lines, thickness, text, height } = block;
    if (i > 0 && branch.kind !== 'saved') y += gap;
    let inset = branch.kind === 'saved' ? 0 : Math.max(0, text - thickness) / 2;
    if (blocks[i + 1]?.branch.kind === 'saved') inset = height - thickness;
    const bar = { x: shore.x, y: y + inset, width: barWidth, height: thickness };
    const course = curve({ x: outlet.x, y: bank + thickness / 2 }, shift(bar, 0, thickness / 2));
    const label = { x, y: block === keeper ? y : y + (height - text) / 2, width, height: text };
    const caseRoom = block === keeper ? { x, y: y + text + 3, width, height: caseHeight - 5 } : undefined;
    y += height;
    bank += thickness;
    return { ...branch, course, bar, lines, label, size, caseRoom };
  });
}

/** A river whose width is measured upright, so that neighbours meet without a gap. */
export function drawBand(marks: Marks, course: Route, width: number, kind: Branch['kind'] = 'right'): void {
  const bank = (side: number): Route => course.map((at) => shift(at, 0, (side * width) / 2));
  const fill = marks.tint(HUES[kind], TINTS[kind]);
  marks.surface.path({ fill, stroke: fill, width: 0.75 }, (path) => {
    traceCourse(path, [...bank(-1), ...bank(1).toReversed()]);
    path.closePath();
  });
}

export function paintEnds(marks: Marks, ends: readonly End[]): void {
  for (const { kind, course, bar, lines, label, size } of ends) {
    const isMinor = kind === 'other';
    const colour = marks.tint(HUES[kind], isMinor ? 0.45 : 1);
    drawBand(marks, course, bar.height, kind);
    marks.surface.path({ fill: colour }, (path) => path.rect(bar.x, bar.y, bar.width, bar.height));
    for (const [i, line] of lines.entries())
      marks.word(line, shift(label, 0, (i + 0.5) * LEADING * size), {
        size,
        ...(!isMinor && { fill: colour, bold: true }),
      });
  }
}
