/** One bar that divides a team's time among its uses. Its labels also explain the colours of the agents. */
import { cumsum, greatest, sort } from 'd3';
import type { TimeUse } from '../../../../../engine/contract/flowPicture.ts';
import { formatShare } from '../../../../../engine/contract/format.ts';
import type { Marks } from '../../../drawing/draw/marks.ts';
import { agentLook, hueColours, resolveColour } from '../../../drawing/draw/palette.ts';
import { circle, roundedRect } from '../../../drawing/draw/shapes.ts';
import { clamp, FONT_SIZE, type PathStyle, type Rect } from '../../../drawing/draw/surface.ts';
import { textWidth } from '../../../drawing/draw/text.ts';
import type { HitArea } from '../panel.ts';

const TITLE = 'Where the team’s time goes';
/** The height of the title's line, and of the labels'. */
const LINE_HEIGHT = 20;
/** A lower picture gives the title's line to the team. */
const MIN_TITLED_HEIGHT = 220;
const PART_GAP = 2;
const [DOT_RADIUS, DOT_ROOM, LABEL_GAP] = [4.5, 13, 10];
/** Smaller parts have only a tooltip. */
const MIN_LABELLED_SHARE = 0.03;

interface Part extends TimeUse {
  box: Rect;
}

export const describeUse = ({ label, share }: TimeUse): string => `${label} ${formatShare(share)}`;

export const lookOfUse = ({ palette }: Marks, { colour }: TimeUse): PathStyle =>
  agentLook(palette, resolveColour(palette, hueColours[colour]));

/** Undefined until some time has been lost. */
export function findLargestLoss<T extends TimeUse>(uses: readonly T[]): T | undefined {
  const losses = uses.slice(1).filter(({ share }) => share > 0);
  return greatest(losses, ({ share }) => share);
}

/** The largest loss, the useful work, and then the other parts by size, for as long as they fit in one line. */
function chooseLabelled(parts: readonly Part[], widthOf: (part: Part) => number, room: number): Part[] {
  const loss = findLargestLoss(parts);
  if (!loss) return [];
  const large = sort(parts, ({ share }) => -share).filter(({ share }) => share >= MIN_LABELLED_SHARE);
  const ranked = [...new Set([loss, parts[0], ...large])];
  const widths = cumsum(ranked, widthOf);
  const fitting = ranked.filter((_, rank) => rank === 0 || widths[rank] <= room);
  return parts.filter((part) => fitting.includes(part));
}

const areaOf = ({ label, meaning, share }: TimeUse, rect: Rect): HitArea => ({
  rect,
  describe: () => [label, `${formatShare(share)} of the team’s time so far was ${meaning}.`],
});

/** Each label starts under its part, unless its neighbours or the edge push it aside. */
function drawLabels(
  marks: Marks,
  parts: readonly Part[],
  { x, y, width }: Rect,
  hasTitle: boolean,
): HitArea[] {
  const { surface, palette } = marks;
  const loss = findLargestLoss(parts);
  const textOf = (part: Part): string =>
    part === loss && !hasTitle ? `Most time lost: ${describeUse(part)}` : describeUse(part);
  const widthOf = (part: Part): number =>
    DOT_ROOM + textWidth(textOf(part), { bold: part === loss }) + LABEL_GAP;
  const labelled = chooseLabelled(parts, widthOf, width + LABEL_GAP);
  const widthsToEnd = cumsum(labelled.toReversed(), widthOf).toReversed();
  const middle = y + LINE_HEIGHT / 2 + 2;
  let free = x;
  return labelled.map((part, i) => {
    const left = Math.max(free, Math.min(part.box.x, x + width + LABEL_GAP - widthsToEnd[i]));
    surface.path(lookOfUse(marks, part), (path) => circle(path, left + DOT_RADIUS + 0.5, middle, DOT_RADIUS));
    const style = part === loss ? { fill: palette.ink, bold: true } : { fill: palette.soft };
    surface.text(textOf(part), left + DOT_ROOM, middle, style);
    free = left + widthOf(part);
    return areaOf(part, { x: left, y, width: widthOf(part) - LABEL_GAP, height: LINE_HEIGHT });
  });
}

function drawTitle({ surface, palette }: Marks, loss: TimeUse | undefined, { x, y, width }: Rect): void {
  const style = { fill: palette.ink, size: FONT_SIZE, bold: true };
  const middle = y + LINE_HEIGHT / 2 - 1;
  surface.text(TITLE, x, middle, style);
  const remark = loss ? `Largest loss so far: ${loss.label.toLowerCase()}` : '';
  if (textWidth(TITLE, style) + LABEL_GAP + textWidth(remark) <= width)
    surface.text(remark, x + width, middle, { fill: palette.soft, anchor: 'end' });
}

/** Draws the title, the bar and a line of labels at the bottom of `room`, from `top` down. */
export function drawTimeBar(
  marks: Marks,
  room: Rect,
  uses: readonly TimeUse[],
): { top: number; areas: HitArea[] } {
  const { surface, palette } = marks;
  const hasTitle = room.height >= MIN_TITLED_HEIGHT;
  const height = clamp(0.06 * room.height, 12, 24);
  const bar = { ...room, y: room.y + room.height - LINE_HEIGHT - height, height };
  const top = hasTitle ? bar.y - LINE_HEIGHT : bar.y;
  const ends = cumsum(uses, ({ share }) => share);
  const parts = uses.map((use, i) => ({
    ...use,
    box: { ...bar, x: bar.x + bar.width * (ends[i] - use.share), width: bar.width * use.share },
  }));
  const shown = parts.filter(({ box }) => box.width > PART_GAP);
  if (shown.length === 0) surface.path({ fill: palette.grid }, (path) => roundedRect(path, bar, 3));
  for (const part of shown) {
    const box = { ...part.box, width: part.box.width - PART_GAP };
    surface.path(lookOfUse(marks, part), (path) => roundedRect(path, box, 3));
  }
  const labelAreas = drawLabels(marks, parts, { ...room, y: bar.y + height }, hasTitle);
  if (hasTitle) drawTitle(marks, findLargestLoss(uses), { ...room, y: top });
  return { top, areas: [...shown.map((part) => areaOf(part, part.box)), ...labelAreas] };
}
