/** How an example answers its question in one sentence, and what that sentence can read. */
import type { Value } from '../../engine/contract/params.ts';
import type { CardFinding, Evidence, Finding, Wording } from './finding.ts';
import type { Question } from './question.ts';
import type { Served } from '../../analysis/statistics/leftOut.ts';
import type { Relation } from '../../analysis/statistics/relation.ts';

/** One of the compared runs, finished, over all its seeds. A sentence that quotes a missing value is not shown. */
export interface Reading {
  label: string;
  /** How long a run may last, with its unit. */
  time: string;
  setting: (path: string) => Value | undefined;
  /** Whether a setting differs from the example's, apart from its own controls and the seed. */
  hasOtherSettings?: boolean;
  has(metric: string): boolean;
  isCharted(metric: string): boolean;
  /** The mean of the seeds' final values. A mean, a percentile or a "rate:" covers the whole run. */
  value(metric: string): number;
  /** The value in each seed, or NaN. Compared runs have the same seeds. */
  bySeed(metric: string): readonly number[];
  /** The work that the value leaves out, if any. */
  leftOut(metric: string): Served['leftOut'];
  /** How the value relates to another run's, by the page's rule for a lead. "ahead" means better. */
  compare(metric: string, other: Reading, better: 'more' | 'less'): Relation;
  /** Why a mean is missing: it has no samples, or too few. */
  shortage(metric: string): 'none' | 'few' | undefined;
  /** The metric's value, rounded and with its unit. */
  text(metric: string): string;
}

/** Reads as "Yes: the facts." The page may put a condition between the two, or leave the verdict out. */
export interface Conclusion {
  verdict?: string;
  /** A clause, without a full stop. */
  facts: string;
}

/** Takes the example's own run and then each pinned run. Undefined leaves the sentence to the general wording. */
export type ResultStatement = (...runs: Reading[]) => Conclusion | string | undefined;

export interface ExampleAnswer {
  /**
   * Words the finding of the scaling curve, for Run and Scaling alike: what more agents do, and why. With
   * `sliderStops` it follows a drag. Undefined says that an edit has made the runs other than those it speaks of.
   */
  word?: (finding: CardFinding) => Wording | undefined;
  /**
   * Present if `word` reads only each design's `now`, which is then the dot of its run, and perhaps one more point of a
   * design's line. Run's headline waits for no other point, and Scaling describes the whole curves in general words.
   */
  reads?: 'dots' | { dotsAnd: { design: number; at: number } };
  /** Answers “Why?”, in place of the cause that the modules declare for one curve's shape. */
  why?: (finding: Finding) => Evidence | undefined;
  /** What Ask first asks, where the derived question would be trivial. Undefined falls back on that. */
  ask?: (finding: Finding) => Question | undefined;
  /** In place of `word`, where no curve has the answer: a sentence about the runs on screen, at the end of their timeline. */
  state?: ResultStatement;
  /** `state` reads only the seed on screen, which the example's commands were written for. */
  isScripted?: boolean;
  /** The number of seeds that `state` reads otherwise. Default: `view.seeds`, and at least 6. */
  seeds?: number;
  /** The metrics that the answer reads besides the curve's measure. Every point of the curve records them. */
  metrics?: readonly string[];
  /** The statements find their runs by their settings, so they hold for any number, names and order of runs. */
  isUnordered?: boolean;
}
