/** What the cards' words read from a design's line. */
import { formatNumber } from '../../engine/contract/format.ts';
import {
  type DesignPoint,
  type DesignResult,
  type Finding,
  type Lead,
  marked,
  say,
  type Wording,
} from './finding.ts';
import { count } from './resultPhrases.ts';

type Points = Pick<DesignResult, 'points'>;

export const firstPoint = ({ points }: Points): DesignPoint => points[0];
export const lastPoint = ({ points }: Points): DesignPoint => points[points.length - 1];

/** Its mean and metrics are NaN if the line has no result there. */
export const pointAt = ({ points }: Points, at: number): DesignPoint =>
  points.find((point) => point.at === at) ?? { at, mean: NaN, metric: () => NaN };

/** Whether the line keeps improving, or improves and then levels off. */
export const gains = ({ shape }: DesignResult): boolean =>
  shape.kind === 'improves' || shape.kind === 'levelsOff';

export const worsens = ({ shape }: DesignResult): boolean => shape.kind === 'worsens';

/** Whether a design is clearly better than another at the largest size. */
export const endsAhead = (design: DesignResult, other: DesignResult): boolean =>
  design.beats(other, lastPoint(design).at);

/** The last mean as a multiple of the first. */
export const wholeFactor = (design: Points): number => lastPoint(design).mean / firstPoint(design).mean;

/** How many times higher a line gets if the size doubles, read from its largest sizes. */
export function doublingFactor(design: Points): number {
  const last = lastPoint(design);
  const earlier = design.points.findLast(({ at }) => at <= last.at / 2) ?? firstPoint(design);
  return (last.mean / earlier.mean) ** (1 / Math.log2(last.at / earlier.at));
}

/** A line hardly rises if its `doublingFactor` is below this. */
export const SLIGHT = 1.25;

/** "twice" or "four times" for a factor within a tenth of those, and otherwise "1.6 times". */
export function nameFactor(factor: number): string {
  if (Math.abs(factor / 2 - 1) < 0.1) return 'twice';
  return Math.abs(factor / 4 - 1) < 0.1 ? 'four times' : `${formatNumber(factor, 2)} times`;
}

/** The first size from which every result is good enough. */
export const findEnough = ({ points }: Points, isGood: (mean: number) => boolean): number | undefined =>
  points.at(points.findLastIndex(({ mean }) => !isGood(mean)) + 1)?.at;

/** The last value of the axis up to which every result is good enough. */
export const findWithstood = ({ points }: Points, isGood: (mean: number) => boolean): number | undefined =>
  points.findLast((_, i) => points.slice(0, i + 1).every(({ mean }) => isGood(mean)))?.at;

/** A design's lead that lasts to the largest size. */
export const findFinalLead = ({ leads }: Finding, design: DesignResult): Lead | undefined =>
  leads.find((lead) => lead.design === design && lead.to === lastPoint(design).at);

/** A design's lead that begins at the smallest size. */
export const findFirstLead = ({ leads }: Finding, design: DesignResult): Lead | undefined =>
  leads.find((lead) => lead.design === design && lead.from === firstPoint(design).at);

/** "8 agents", as a size that the chart marks. */
export const sizeOf = (at: number, noun = 'agent'): Wording => marked(at, count(at, noun));

/** " up to about 16", or with a noun " up to about 16 agents", for a line that levels off. */
export const upToBend = ({ shape: { bend } }: DesignResult, noun?: string): Wording | false =>
  bend !== undefined && say` up to about ${noun ? sizeOf(bend, noun) : marked(bend)}`;

/** A sentence for a design whose line levels off. "Sharing helps up to about 16" would seem to warn against sharing beyond. */
export const beyondBend = ({ shape: { bend } }: DesignResult): Wording | false =>
  bend !== undefined && say` Beyond about ${sizeOf(bend)}, more add little.`;

/** Whether a learner's values start at 0. Optimistic ones would draw it to untried moves, and so shorten its search. */
export const startsBlank = ({ setting }: DesignResult): boolean => setting('learner.firstValue') === 0;

/** The clause for a cause, if the example's settings are intact and its metrics bear it out. */
export const because = (finding: Finding, holds: boolean, cause: Wording | string): Wording | false =>
  holds && !finding.hasOtherSettings && say`, because ${cause}`;
