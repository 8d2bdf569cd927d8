/** What the general headline is made from. */
import type { Served } from '../../analysis/statistics/leftOut.ts';
import type { Subject } from '../../analysis/studies/scaling/findings.ts';
import type { MetricLabel } from '../../analysis/studies/sweep/sweep.ts';
import type { Line } from '../finding.ts';
import type { Rules } from '../judge.ts';

/** What is plotted against what, with the words for both. */
export interface Topic extends Subject {
  /** For a measure that should be small: a duration, or an amount such as messages or an error. */
  kind?: 'time' | 'cost';
  /** The measure counts what the runs send, and so may be called "the cost". */
  isTraffic?: boolean;
  /** The visitor has chosen another measure than the one that the example's title asks about. */
  isChosen?: boolean;
  /** Stands for the measure once an earlier sentence has named it. */
  shortName?: string;
}

/** Why a design has no result at one value of the axis. */
export interface Lack {
  at: number;
  /** A clause: "no read finishes". */
  reason: string;
  /** Some of its runs did give a result. */
  isPartial?: boolean;
  /** It has a mean, which leaves out too much work. */
  isFailing?: boolean;
}

/** One line of the chart. Its figures are those at the visitor's size. */
export interface Design extends Line {
  /** In ascending order of the axis. */
  lacks?: readonly Lack[];
  /** The values of the axis at which it was stopped as unsafe or diverging, and whether only in some runs at the visitor's. */
  violations?: { sizes: readonly number[]; isPartial: boolean };
  /** What its modules say about the sizes at which its runs fail, and whether a value of the axis is one of them. */
  sizeLimit?: { text: string; isExceededAt(at: number): boolean };
  /** Its number of agents, if its topology has rounded the visitor's. */
  ranWith?: number;
  /** In the unit of the facts' `cost`. */
  cost?: number;
  leftOutOfCost?: Served['leftOut'];
  /** For a team whose measure is no percentage: the percentage of its tasks that are solved. */
  solved?: number;
  /** The liars that harm other designs cannot act on it, so its results would flatter it. */
  ignoresLies?: boolean;
  /** Why its list in Compare does not rank it, as a text without a full stop. */
  unranked?: string;
}

export interface Facts {
  topic: Topic;
  rules: Rules;
  /** The values of the axis, in ascending order. */
  sizes: readonly number[];
  /** The visitor's. */
  at: number;
  /** The visitor's own first. */
  designs: readonly Design[];
  /** The designs to compare, if the page asks about certain ones. */
  asked?: readonly Design[];
  /** The design of the row that was ticked last in Compare. The headline compares it with the visitor's. */
  ticked?: Design;
  /** The design that the visitor has clicked. The headline compares it with the best of the others instead. */
  selected?: Design;
  cost?: MetricLabel;
  /** The measure is one of several that the page plots, so a lone design's headline begins by naming it and its value. */
  hasOthersBeside?: boolean;
  /** The number of tasks after which the measure ends a run, if it does. */
  taskLimit?: number;
  /** A violation is a model that diverges. */
  isLearning?: boolean;
  /** The labels of the faults that the visitor has added to an example, if they have moved its results. */
  addedFaults?: readonly string[];
  /** The sizes at which a fault's share of the agents rounds to none. */
  sparedSizes?: readonly number[];
  /** A sentence without which the results would mislead. */
  caveat?: string;
}

export const lackAt = ({ lacks }: Design, at: number): Lack | undefined =>
  lacks?.find((one) => one.at === at);
