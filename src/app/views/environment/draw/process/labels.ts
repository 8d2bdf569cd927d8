/** The words of the glass: each step's name and settings on the left, and the counts beside what they count. */
import { formatNumber, formatShare } from '../../../../../engine/contract/format.ts';
import type { ProcessStepPicture } from '../../../../../engine/contract/processPicture.ts';
import {
  formatAmount,
  formatLimit,
  formatRate,
  formatStepTime,
  guessPeriodSeconds,
} from '../../../../../engine/contract/processText.ts';
import { SECONDS_PER_HOUR } from '../../../../../engine/contract/processSteps.ts';
import { formatCount } from '../../../../common/format.ts';
import { fitLabel, writeWithin } from '../../../drawing/draw/labels.ts';
import { GREEN, ORANGE } from '../../../drawing/draw/palette.ts';
import { segment } from '../../../drawing/draw/shapes.ts';
import { FONT_SIZE, type TextStyle } from '../../../drawing/draw/surface.ts';
import { textWidth } from '../../../drawing/draw/text.ts';
import type { HitArea } from '../panel.ts';
import { type Glass, isBottleneck, placeBucket } from './glass.ts';
import { hasHandOff } from './layout.ts';
import { LAP_SHARE } from './routes.ts';

/** A name with its notes, which belongs at the height `y` and points to `edge`. */
interface Label {
  name: string;
  notes: string[];
  y: number;
  edge: number;
  step?: number;
}

const FONTS = {
  large: { name: 16, note: 13, line: 18, gap: 7 },
  small: { name: 13, note: 13, line: 14, gap: 2 },
};
/** A queue at a step that is no bottleneck is counted from this length on. */
const MIN_COUNTED = 3;

const formatPercent = (share: number): string => formatShare(share, 1);

function formatArrivals(perHour: number): string {
  const seconds = guessPeriodSeconds(perHour) ?? (perHour < 1 ? 24 : 1) * SECONDS_PER_HOUR;
  return formatRate((perHour * seconds) / SECONDS_PER_HOUR, seconds);
}

function formatTime(step: ProcessStepPicture): string {
  const usual = formatStepTime(step.seconds);
  if (step.steady) return `always ${usual}`;
  if (step.p95Seconds) return `${usual}, p95 ${formatStepTime(step.p95Seconds)}`;
  return step.spread ? `${usual} ± ${formatShare(step.spread)}` : usual;
}

/** A step's settings, the most telling first. */
function listNotes(step: ProcessStepPicture, agents: number): string[] {
  const { rate, resets, uses, share, extraSeconds } = step;
  const limits = (formatLimit(step) || 'no limit').split(', ');
  const notes = [formatTime(step), ...limits];
  if (rate > 0 && resets) notes.push('then resets');
  if (share < 1) notes.push(`${formatPercent(share)} take it`);
  if (extraSeconds > 0 && agents > 1)
    notes.push(`+ ${formatStepTime(extraSeconds * (agents - 1), 3)} for ${formatCount(agents - 1, 'other')}`);
  if (rate > 0 && uses !== 1) notes.push(`${formatAmount(uses)} each`);
  return notes;
}

function listLabels(glass: Glass): Label[] {
  const { picture, layout, routes } = glass;
  const { tray, sections, centre, wide } = layout;
  const labels = picture.steps.map((step, index): Label => {
    const { floor, bottom, half } = sections[index];
    const bucket = step.rate > 0 ? placeBucket(glass, index).x : Infinity;
    const edge = Math.min(centre - half, bucket, ...routes.bypasses[index].map(({ x }) => x));
    const notes = listNotes(step, picture.agents.length);
    return { name: step.name, notes, y: (floor + bottom) / 2, edge, step: index };
  });
  if (!tray) return labels;
  const start = picture.start ? [`${formatStepTime(picture.start.seconds)} to start`] : [];
  const waves = picture.wave === undefined ? [] : ['in waves'];
  const source =
    picture.tasks > 0
      ? { name: 'Batch', notes: [formatCount(picture.tasks, 'task'), ...waves, ...start] }
      : { name: 'Arrivals', notes: [formatArrivals(picture.arrivalsPerHour)] };
  return [{ ...source, y: (tray.top + tray.floor) / 2, edge: centre - wide }, ...labels];
}

/** Joins notes into lines of at most `width`. */
function wrapNotes(notes: readonly string[], width: number, size: number): string[] {
  const lines: string[] = [];
  for (const note of notes) {
    const joined = `${lines.at(-1)}, ${note}`;
    if (lines.length > 0 && textWidth(joined, { size }) <= width) lines[lines.length - 1] = joined;
    else lines.push(note);
  }
  return lines;
}

/** The tops of blocks that stay as near as they can to their centres, in order and without overlap. */
function spread(centres: readonly number[], heights: readonly number[], from: number, to: number): number[] {
  const tops: number[] = [];
  let free = from;
  for (const [index, centre] of centres.entries()) {
    tops[index] = Math.max(free, centre - heights[index] / 2);
    free = tops[index] + heights[index];
  }
  free = to;
  for (let index = tops.length - 1; index >= 0; index--) {
    tops[index] = Math.min(tops[index], free - heights[index]);
    free = tops[index];
  }
  return tops;
}

/** Writes a name at the height `y`, and its lines of notes below it. Without lines, the notes follow it if they fit. */
function drawLabel(
  { surface, palette, layout }: Glass,
  label: Label,
  lines: string[],
  y: number,
  width: number,
): void {
  const { left } = layout;
  const font = FONTS[layout.isSmall ? 'small' : 'large'];
  const noteStyle = { fill: palette.soft, size: font.note };
  // With non-breaking spaces, no part of the user's name is taken for a clause that can be dropped.
  const name = fitLabel(label.name.replaceAll(' ', '\u00a0'), width, { size: font.name, bold: true });
  surface.text(name.text.replaceAll('\u00a0', ' '), left, y, {
    fill: palette.ink,
    size: name.size,
    bold: true,
  });
  let end = left + textWidth(name.text, { size: name.size, bold: true }) + 6;
  for (const [k, line] of lines.entries())
    writeWithin(surface, width, line, left, y + font.line * (k + 1) + 1, noteStyle);
  const [inline] = wrapNotes(label.notes, left + width - end, font.note);
  if (lines.length === 0 && end + textWidth(inline, noteStyle) <= left + width) {
    surface.text(inline, end, y, noteStyle);
    end += textWidth(inline, noteStyle) + 2;
  }
  if (label.edge - end < 24) return;
  // A label that was pushed away from its step still points to it.
  const to = Math.abs(label.y - y) > 1.5 * font.line || lines.length === 0 ? label.y : y;
  surface.path({ stroke: palette.muted, dash: [1, 3] }, (path) =>
    segment(path, end + 4, y + 1, label.edge - 8, to + 1),
  );
}

/** Returns the areas of the steps' names. */
export function drawLabels(glass: Glass): HitArea[] {
  const { rect, left, labelWidth, isSmall, margin } = glass.layout;
  const font = FONTS[isSmall ? 'small' : 'large'];
  const labels = listLabels(glass);
  const widths = labels.map(({ edge }) => Math.min(labelWidth, edge - left) - 6);
  const lines = labels.map(({ notes }, index) => wrapNotes(notes, widths[index], font.note));
  // The lowest strip is for crashed agents.
  const [from, to] = [rect.y, rect.y + rect.height - margin];
  const heightsWith = (most: number): number[] =>
    lines.map(({ length }) => font.line * (1 + Math.min(most, length)) + font.gap);
  let most = 4;
  while (most > 0 && heightsWith(most).reduce((total, height) => total + height) > to - from) most -= 1;
  const heights = heightsWith(most);
  const tops = spread(
    labels.map(({ y }) => y),
    heights,
    from,
    to,
  );
  return labels.flatMap((label, index) => {
    drawLabel(
      glass,
      label,
      lines[index].slice(0, most),
      tops[index] + (font.gap + font.line) / 2 - 1,
      widths[index],
    );
    const area = { x: left, y: tops[index], width: widths[index], height: heights[index] };
    return { rect: area, step: label.step, describe: () => [label.name, ...label.notes] };
  });
}

function drawQueueCounts({ surface, palette, picture, layout }: Glass, style: TextStyle): void {
  for (const [index, step] of picture.steps.entries()) {
    const isFull = isBottleneck(step);
    if (step.waiting < (isFull ? 1 : MIN_COUNTED)) continue;
    const { floor, half } = layout.sections[index];
    const look = isFull ? { ...style, fill: palette.ink, bold: true } : style;
    const x = layout.centre + half + (layout.isSmall ? 7 : 14);
    surface.text(`${formatNumber(step.waiting)} waiting`, x, floor + (layout.isSmall ? 0 : 4), look);
  }
}

function drawBackShares({ surface, palette, picture, layout, routes }: Glass, style: TextStyle): void {
  const look: TextStyle = { ...style, fill: palette.series[ORANGE], anchor: 'end' };
  for (const [index, line] of routes.backs.entries()) {
    if (line.length === 0) continue;
    const { back, backShare = back, conflictAgents = 0 } = picture.steps[index];
    const share = conflictAgents > 0 ? `${formatNumber(100 * backShare, 2)}%` : formatPercent(backShare);
    const text = `${share} ${conflictAgents > 0 ? 'conflict now' : 'back'}`;
    const [start] = line;
    const turn = Math.max(...line.map(({ x }) => x));
    const y = start.y + (layout.isSmall ? 7 : 11);
    const wallAt = layout.centre + (layout.sections.at(index + 1)?.halfAt(y + 6) ?? 0);
    const isRoomy = textWidth(text, look) < turn - Math.max(start.x, wallAt) - 8;
    if (isRoomy) surface.text(text, turn - 6, y, look);
    else surface.text(share, Math.max(start.x + textWidth(share, look) + 2, turn), y, look);
  }
}

/** What lies in the tray, or else what the way up is for. */
function describeTop({ picture }: Glass): string {
  const { fresh, returned, idle, tasks, start, wave } = picture;
  if (start?.agents.length) return `${formatCount(start.agents.length, 'agent')} starting`;
  if (wave !== undefined && idle.length > 0 && fresh + returned > 0)
    return `${formatNumber(idle.length)} waiting for wave ${formatNumber(wave + 1)}`;
  if (fresh + returned > 0)
    return `${formatCount(fresh + returned, 'task')} ${tasks > 0 ? 'to start' : 'waiting'}`;
  return idle.length > 0 ? `${formatNumber(idle.length)} idle` : 'next task';
}

export function drawCounts(glass: Glass): void {
  const { surface, palette, picture, layout } = glass;
  const { sections, tray, centre, margin, isSmall } = layout;
  const size = FONT_SIZE;
  const style = { fill: palette.soft, size, halo: palette.paper };
  const beside: TextStyle = { ...style, anchor: 'end' };
  const x = centre - 12;
  drawQueueCounts(glass, { ...style, size: isSmall ? size : size + 1 });
  const done = `${formatNumber(picture.done)}${picture.tasks > 0 ? ` of ${formatNumber(picture.tasks)}` : ''} done`;
  const doneStyle = { ...beside, fill: palette.series[GREEN], size: size + 1, bold: true };
  surface.text(done, x, sections[sections.length - 1].bottom + 0.9 * LAP_SHARE * margin, doneStyle);
  const isBacklog = picture.tasks === 0 && picture.fresh + picture.returned >= MIN_COUNTED;
  const topStyle = isBacklog ? { ...beside, fill: palette.ink, bold: true } : beside;
  surface.text(describeTop(glass), x, (tray ?? sections[0]).top - margin / 2, topStyle);
  if (hasHandOff(picture))
    surface.text('handed off', x, sections[picture.agentSteps].top - margin / 2, beside);
  drawBackShares(glass, style);
}
