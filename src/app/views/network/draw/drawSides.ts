/** The sides of a partition: their regions, and whether each one still commits. */
import { groups as groupBy, max, mean, min, polygonContains, polygonHull, range } from 'd3';
import type { RunData } from '../../../session/runData.ts';
import type { LabelPlacer } from '../../drawing/draw/labels.ts';
import { BLUE, CYAN, GREEN, mix, OCHRE, ORANGE, type Palette, PURPLE } from '../../drawing/draw/palette.ts';
import { circle } from '../../drawing/draw/shapes.ts';
import { clamp, type Surface } from '../../drawing/draw/surface.ts';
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

const paddingOf = ({ projection }: NetworkFrame): number => clamp(0.8 * projection.radius, 4, 11);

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
    surface.path({ fill, stroke: fill, width: 2 * (radius + padding) }, (path) => {
      path.moveTo(...hull[0]);
      for (const corner of hull.slice(1)) path.lineTo(...corner);
      path.closePath();
    });
  }
}

/** Whether a side still commits log entries since the partition began. Undefined while it is too early to tell. */
export function judgeSide(
  data: RunData,
  members: readonly number[],
  time: number,
): 'commits' | 'blocked' | undefined {
  const { agent, place: logIndex, at, count } = data.recording.committed;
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

export function drawSideLabels(placer: LabelPlacer, frame: NetworkFrame): void {
  const { data, palette, projection, time } = frame;
  if (!judgesSides(frame)) return;
  const reach = projection.radius + paddingOf(frame) + 6;
  for (const { members, hull, isApart } of listSides(frame)) {
    const verdict = isApart && judgeSide(data, members, time);
    if (!verdict) continue;
    const fill = palette.series[verdict === 'commits' ? BLUE : ORANGE];
    const style = { fill, halo: palette.paper, size: projection.width < 300 ? 13 : 17, bold: true };
    const [left = 0, right = 0] = [min(hull, ([x]) => x), max(hull, ([x]) => x)];
    const y = mean(hull, (corner) => corner[1]) ?? 0;
    const places = [
      { x: left - reach, y, anchor: 'end' },
      { x: right + reach, y, anchor: 'start' },
      { x: (left + right) / 2, y, anchor: 'middle' },
      { x: (left + right) / 2, y: (max(hull, (corner) => corner[1]) ?? 0) + reach, anchor: 'middle' },
    ] as const;
    places.some((place) => placer.place(verdict, place.x, place.y, { ...style, anchor: place.anchor }));
  }
}
