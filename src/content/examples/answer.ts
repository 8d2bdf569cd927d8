/** How an example answers its question in one sentence, and what that sentence can read. */
import type { Value } from '../../engine/contract/params.ts';
import type { CardFinding, Evidence, Finding, Wording } from './finding.ts';
import type { Question } from './question.ts';
import type { Served } from '../../analysis/statistics/leftOut.ts';

/** One of the compared runs, finished, over all its seeds. A sentence that quotes a missing value is not shown. */
export interface Reading {
  label: string;
  /** The simulated seconds that a run may last. */
  duration: number;
  /** The same, with its unit. */
  time: string;
  setting: (path: string) => Value | undefined;
  /** Whether a setting differs from the example's, apart from its own controls and the seed. */
  hasOtherSettings?: boolean;
  /** The id of the run's architecture, if it has one. */
  architecture?: string;
  has(metric: string): boolean;
  unit(metric: string): string | undefined;
  isCharted(metric: string): boolean;
  /** The mean of the seeds' final values. A mean, a percentile or a "rate:" covers the whole run. */
  value(metric: string): number;
  /** Half of the value's 95% interval, or NaN if it is unknown. */
  margin(metric: string): number;
  /** The value in each seed, or NaN. Compared runs have the same seeds. */
  bySeed(metric: string): readonly number[];
  /** The work that the value leaves out, if any. */
  leftOut(metric: string): Served['leftOut'];
  /** Why a mean is missing: it has no samples, or too few. */
  shortage(metric: string): 'none' | 'few' | undefined;
  /** The metric's value, or else `value`, rounded and with the metric's unit. */
  text(metric: string, value?: number): string;
  /** The run at second `to`, where a mean, a percentile or a "rate:" covers only the time since `from`. */
  during(from: number, to: number): Reading;
  /**
   * Each seed at its first sample, from second `from` on, in which a metric's chart is at a level. "world.seconds" is
   * then the time taken. A seed that never gets there has no values.
   */
  when(metric: string, level: { atLeast?: number; atMost?: number; from?: number }): Reading;
  /** Present if the reading comes from the curve's experiment. `target` is the level at which its runs end, if any. */
  curve?: { target?: number };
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
  /** Answers “Why?”, in place of the cause that the modules declare for one curve's shape. */
  why?: (finding: Finding) => Evidence | undefined;
  /** What Ask first asks, where the derived question would be trivial. Undefined falls back on that. */
  ask?: (finding: Finding) => Question | undefined;
  /** In place of `word`: a sentence for the Run tab alone. */
  state?: ResultStatement;
  /**
   * What `state` reads. Default: "runs".
   * - "runs": the runs on screen, to the end of their timeline, over several seeds.
   * - "point": the scaling curve's experiment and seeds, at the user's settings. The measure's metric has its raw
   *   value in each seed. Others have only a mean, and `during` and `when` find nothing.
   * - "script": only the seed on screen, which the example's commands were written for.
   */
  source?: 'runs' | 'point' | 'script';
  /** For "runs". Default: `view.seeds`, and at least 6. */
  seeds?: number;
  /** The metrics that the answer reads besides the curve's measure. Every point of the curve records them. */
  metrics?: readonly string[];
  /** Further runs for `state`, after the compared ones: the first run with these values, by path. */
  baselines?: readonly Readonly<Record<string, Value>>[];
  /** The statements find their runs by their settings, so they hold for any number, names and order of runs. */
  isUnordered?: boolean;
}
