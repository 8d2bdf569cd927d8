/** One bar that divides a team's time into groups. Only the useful work and the largest loss have their full colour. */
import { cumsum, range, sort } from 'd3';
import type { TeamMember } from '../../../../../../engine/contract/flowPicture.ts';
import type { MetricInfo } from '../../../../../../engine/contract/frame.ts';
import {
  findLargestLoss,
  groupUses,
  type TimeGroup,
  type TimeGroupId,
  type TimeUse,
} from '../../../../../../engine/contract/timeUses.ts';
import { inSentence } from '../../../../../../analysis/studies/sweep/format.ts';
import { mix } from '../../../../drawing/draw/palette.ts';
import { roundedRect, segment } from '../../../../drawing/draw/shapes.ts';
import { FONT_SIZE, type Rect, type Surface } from '../../../../drawing/draw/surface.ts';
import { textWidth } from '../../../../drawing/draw/text.ts';
import type { HitArea, PanelContext } from '../../panel.ts';
import { drawDisc } from './agents.ts';
import type { Colours } from './stage.ts';
import type { Team } from './table.ts';

export interface Timesheet {
  uses: readonly TimeUse[];
  /** Follows "Where the time goes". */
  period: string;
  /** It belongs to earlier settings, while the runs of the present ones are computed. */
  isStale: boolean;
  /** Their help defines the uses. */
  metrics: readonly MetricInfo[];
}

interface Part extends TimeGroup {
  box: Rect;
  colour: string;
  /** Defines the use that gives it a long heading. */
  help?: string;
}

const TITLE = 'Where the time goes';
const LINE_HEIGHT = 19;
const MAIN_FONT_SIZE = 18;
/** A lower picture gives the title's line to the team. */
const MIN_TITLED_HEIGHT = 300;
const [PART_GAP, LABEL_GAP, HATCH_GAP] = [2, 10, 6];
/** Smaller parts have only a tooltip. */
const MIN_LABELLED_PERCENT = 3;
const [PALE, STALE] = [0.3, 0.45];
const HUES: Record<TimeGroupId, keyof Colours> = {
  solving: 'blue',
  mistakes: 'orange',
  reading: 'pink',
  overhead: 'soft',
  faults: 'soft',
};
/** In a bar this wide, the labels are also the key to the agents' discs. */
const MIN_KEYED_WIDTH = 560;
const [DISC_RADIUS, DISC_ROOM] = [10, 19];
const DISCS: Partial<Record<TimeGroupId, TeamMember['activity']>> = {
  solving: 'working',
  reading: 'reading',
  overhead: 'other',
};

/** The time of the finished runs behind the headline. Without a headline, as in a lesson, it is that of the run on screen. */
export function readTimesheet({ figures, data }: PanelContext, { uses }: Team): Timesheet {
  const { metrics } = data.recording;
  const means = uses.flatMap(({ metric }) => figures?.readMean?.(figures.run, metric) ?? []);
  if (means.length < uses.length) return { uses, period: 'in this run so far', isStale: false, metrics };
  return {
    uses: uses.map((use, i) => ({ ...use, percent: means[i].value })),
    period: 'in a whole run',
    isStale: means[0].isStale,
    metrics,
  };
}

const labelGroup = ({ main: { use }, percent }: TimeGroup, isLong = false): string =>
  `${(isLong && use.longHeading) || use.heading} ${Math.round(percent)}%`;

export function describeTime({ uses, period }: Timesheet): string {
  const groups = groupUses(uses);
  const spent = groups.filter(({ percent }) => percent >= 0.5);
  if (spent.length === 0) return '';
  return `${TITLE} ${period}: ${spent.map((group) => labelGroup(group)).join(', ')}. Largest loss: ${findLargestLoss(groups).main.use.heading}.`;
}

const areaOf = (group: Part, rect: Rect): HitArea => ({
  rect,
  describe: () => [
    labelGroup(group, true),
    ...(group.help ? [`${group.main.use.label}: ${inSentence(group.help)}`] : []),
    ...(group.uses.length > 1 ? group.uses : []).map(
      ({ label, percent }) => `${label}: ${Math.round(percent)}%`,
    ),
  ],
});

/** Each label starts under its part, unless its neighbours or the edge push it aside. The smallest parts lose theirs first. */
function drawLabels(
  surface: Surface,
  colours: Colours,
  parts: readonly Part[],
  loss: Part,
  line: Rect,
  dim: (colour: string) => string,
): HitArea[] {
  const isMain = (part: Part): boolean => part === loss || part === parts[0];
  const fontOf = (part: Part) => ({
    size: isMain(part) && line.height > LINE_HEIGHT ? MAIN_FONT_SIZE : FONT_SIZE,
    bold: isMain(part),
  });
  const isWide = line.width >= MIN_KEYED_WIDTH;
  const discOf = ({ id }: Part) => (isWide ? DISCS[id] : undefined);
  const indentOf = (part: Part): number => (discOf(part) ? DISC_ROOM : 0);
  const widthOf = (part: Part): number =>
    indentOf(part) + textWidth(labelGroup(part, isWide), fontOf(part)) + LABEL_GAP;
  const large = sort(parts, ({ percent }) => -percent).filter(
    ({ percent }) => percent >= MIN_LABELLED_PERCENT,
  );
  const ranked = [...new Set([loss, parts[0], ...large])];
  const widths = cumsum(ranked, widthOf);
  const labelled = parts.filter(
    (part) => part === loss || widths[ranked.indexOf(part)] <= line.width + LABEL_GAP,
  );
  const widthsToEnd = cumsum(labelled.toReversed(), widthOf).toReversed();
  let free = line.x;
  return labelled.map((part, i) => {
    const x = Math.max(free, Math.min(part.box.x, line.x + line.width + LABEL_GAP - widthsToEnd[i]));
    const y = line.y + line.height / 2 + 1;
    const disc = discOf(part);
    if (disc) drawDisc({ surface, colours }, { x: x + 0.7 * DISC_RADIUS, y, radius: DISC_RADIUS }, disc);
    surface.text(labelGroup(part, isWide), x + indentOf(part), y, {
      ...fontOf(part),
      fill: dim(isMain(part) ? part.colour : colours.soft),
    });
    free = x + widthOf(part);
    return areaOf(part, { ...line, x, width: widthOf(part) - LABEL_GAP });
  });
}

function drawHatching(surface: Surface, box: Rect, stroke: string): void {
  surface.clip(box, () =>
    surface.path({ stroke, width: 1.5, opacity: 0.55 }, (path) => {
      for (const x of range(box.x - box.height, box.x + box.width, HATCH_GAP))
        segment(path, x, box.y + box.height, x + box.height, box.y);
    }),
  );
}

/** Draws the title, the bar and a line of labels at the bottom of `room`, from `top` down. */
export function drawTimeBar(
  surface: Surface,
  colours: Colours,
  room: Rect,
  { uses, period, isStale, metrics }: Timesheet,
): { top: number; areas: HitArea[] } {
  const hasTitle = room.height >= MIN_TITLED_HEIGHT;
  const height = hasTitle ? 16 : 10;
  const labelHeight = hasTitle ? 28 : LINE_HEIGHT;
  const bar = { ...room, y: room.y + room.height - labelHeight - height, height };
  const top = hasTitle ? bar.y - LINE_HEIGHT : bar.y;
  if (hasTitle) surface.text(`${TITLE} ${period}`, room.x, top + LINE_HEIGHT / 2 - 2, { fill: colours.soft });

  const groups = groupUses(uses);
  const ends = cumsum(groups, ({ percent }) => percent);
  if (!(ends[groups.length - 1] > 0)) {
    surface.path({ fill: colours.belt }, (path) => roundedRect(path, bar, 4));
    return { top, areas: [] };
  }
  const scale = (bar.width + PART_GAP) / 100;
  const parts = groups.map((group, i) => ({
    ...group,
    colour: colours[HUES[group.id]],
    help: group.main.use.longHeading && metrics.find(({ id }) => id === group.main.use.metric)?.help,
    box: { ...bar, x: bar.x + scale * (ends[i] - group.percent), width: scale * group.percent - PART_GAP },
  }));
  const loss = findLargestLoss(parts);
  const dim = (colour: string): string => (isStale ? mix(colours.paper, colour, STALE) : colour);
  const shown = parts.filter(({ box }) => box.width > 0);
  for (const part of shown) {
    const fill = dim(
      part === loss || part === parts[0] ? part.colour : mix(colours.paper, part.colour, PALE),
    );
    surface.path({ fill }, (path) => roundedRect(path, part.box, hasTitle ? 4 : 3));
    if (part.id === 'faults') drawHatching(surface, part.box, colours.paper);
  }
  const labels = drawLabels(
    surface,
    colours,
    parts,
    loss,
    { ...room, y: bar.y + height, height: labelHeight },
    dim,
  );
  return { top, areas: [...shown.map((part) => areaOf(part, part.box)), ...labels] };
}
