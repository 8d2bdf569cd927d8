/** Draws a network partition: a shaded region for each side, and whether that side still commits log entries. */
import { groups as groupBy, max, mean, min, polygonContains, polygonHull, range } from 'd3';
import type { RunData } from '../../../session/runData.ts';
import type { LabelPlacer } from '../../drawing/draw/labels.ts';
import { BLUE, CYAN, GREEN, mix, OCHRE, ORANGE, type Palette, PURPLE } from '../../drawing/draw/palette.ts';
import { circle } from '../../drawing/draw/shapes.ts';
import { clamp, type Point, type Surface, type TextStyle } from '../../drawing/draw/surface.ts';
import { type NetworkFrame, nodeRadius } from './frame.ts';

const PARTITION_COLOURS = [CYAN, PURPLE, GREEN, OCHRE, BLUE];
/** A side is blocked once it has been silent for this many of the mean gaps between commits before the split. */
const SILENT_GAPS = 4;
const MAX_JUDGED_AGENTS = 64;

type Corner = [x: number, y: number];

interface Side {
  group: number;
  members: number[];
  hull: Corner[];
  /** No agent of another side lies inside its hull. */
  isApart: boolean;
}

export const partitionColour = (palette: Palette, group: number): string =>
  mix(palette.paper, palette.series[PARTITION_COLOURS[Math.abs(group) % PARTITION_COLOURS.length]], 0.17);

export function listSides({ projection: { x, y, onScreen }, links: { groups } }: NetworkFrame): Side[] {
  if (!groups) return [];
  const agents = range(groups.length).filter((agent) => onScreen[agent]);
  return groupBy(agents, (agent) => groups[agent]).map(([group, members]) => {
    const points = members.map((agent): Corner => [x[agent], y[agent]]);
    const hull = polygonHull(points) ?? points;
    const isApart = !agents.some(
      (agent) => groups[agent] !== group && polygonContains(hull, [x[agent], y[agent]]),
    );
    return { group, members, hull, isApart };
  });
}

/** How far the shading reaches beyond a node. It stays within the margin of a layout that is all in view. */
function paddingOf({ projection: { radius, width, height, extent } }: NetworkFrame): number {
  const margin = Math.min(width - extent.width, height - extent.height) / 2 - radius;
  return Math.min(clamp(0.8 * radius, 4, 11), margin > 0 ? Math.max(2, margin) : Infinity);
}

/** Shades each side as one region. Sides that mingle are shaded agent by agent, and need colours of their own. */
export function drawSides(surface: Surface, frame: NetworkFrame): void {
  const { x, y, radius } = frame.projection;
  const padding = paddingOf(frame);
  const sides = listSides(frame);
  const areApart = sides.every(({ isApart }) => isApart);
  for (const { group, members, hull, isApart } of sides) {
    const fill = areApart ? frame.palette.grid : partitionColour(frame.palette, group);
    for (const agent of members)
      surface.path({ fill }, (path) => circle(path, x[agent], y[agent], nodeRadius(frame, agent) + padding));
    if (!isApart) continue;
    // The wide stroke grows the hull, which passes through the nodes' centres, to enclose them.
    surface.path({ fill, stroke: fill, width: 2 * (radius + padding) }, (path) => {
      path.moveTo(...hull[0]);
      for (const corner of hull.slice(1)) path.lineTo(...corner);
      path.closePath();
    });
  }
}

/** Whether a side still commits log entries since the partition began. Undefined while it is too early to tell. */
function judgeSide(
  data: RunData,
  members: readonly number[],
  time: number,
): 'commits' | 'blocked' | undefined {
  const { agent, place: logIndex, at, count } = data.recording.committed;
  // The present partition began with the first state of the links after the last one without `groups`.
  const history = data.recording.links?.filter((state) => state.at <= time) ?? [];
  const lastUnpartitioned = history.findLastIndex(({ groups }) => !groups);
  const splitAt = history[lastUnpartitioned + 1]?.at ?? time;
  const indicesBeforeSplit = new Set<number>();
  let lastCommitAt = splitAt;
  for (let row = 0; row < count && at[row] <= time; row++) {
    if (at[row] <= splitAt) indicesBeforeSplit.add(logIndex[row]);
    else if (members.includes(agent[row])) lastCommitAt = at[row];
  }
  if (indicesBeforeSplit.size === 0) return undefined;
  // The mean gap between commits is the time before the split divided by the number of entries committed in it.
  const maxSilence = (SILENT_GAPS * splitAt) / indicesBeforeSplit.size;
  if (time - splitAt <= maxSilence) return undefined;
  // A side that has committed long after the split is not blocked by a lull in the commands.
  const hasCommittedLongAfter = lastCommitAt - splitAt > maxSilence;
  const hasCommittedRecently = time - lastCommitAt <= maxSilence;
  return hasCommittedLongAfter || hasCommittedRecently ? 'commits' : 'blocked';
}

/** Whether the sides of the present partition are labelled "commits" or "blocked". */
export const judgesSides = ({ data, links }: NetworkFrame): boolean =>
  Boolean(links.groups) && data.n <= MAX_JUDGED_AGENTS && data.recording.committed.count > 0;

/** Where a side's label may go, best first: left of its hull, right of it, inside it, and under it. */
function listLabelPlaces(hull: Corner[], gap: number): (Point & Pick<TextStyle, 'anchor'>)[] {
  const left = min(hull, ([x]) => x) ?? 0;
  const right = max(hull, ([x]) => x) ?? 0;
  const middle = mean(hull, ([, y]) => y) ?? 0;
  const bottom = max(hull, ([, y]) => y) ?? 0;
  return [
    { x: left - gap, y: middle, anchor: 'end' },
    { x: right + gap, y: middle, anchor: 'start' },
    { x: (left + right) / 2, y: middle, anchor: 'middle' },
    { x: (left + right) / 2, y: bottom + gap, anchor: 'middle' },
  ];
}

export function drawSideLabels(placer: LabelPlacer, frame: NetworkFrame): void {
  const { data, palette, projection, time } = frame;
  if (!judgesSides(frame)) return;
  const reach = projection.radius + paddingOf(frame) + 6;
  for (const { members, hull, isApart } of listSides(frame)) {
    const verdict = isApart && judgeSide(data, members, time);
    if (!verdict) continue;
    const fill = palette.series[verdict === 'commits' ? BLUE : ORANGE];
    const style = { fill, halo: palette.paper, size: projection.width < 300 ? 13 : 17, bold: true };
    const isPlaced = listLabelPlaces(hull, reach).some(({ x, y, anchor }) =>
      placer.place(verdict, x, y, { ...style, anchor }),
    );
    if (!isPlaced) placer.surface.omit?.(verdict);
  }
}
