/** Type names from earlier releases. Programs that import them keep compiling. */
import type { LearnerCommand } from '../../engine/contract/command.ts';
import type { Envelope } from '../../engine/contract/envelope.ts';
import type { PlayHooks, TrainingHooks } from '../../engine/contract/environment.ts';
import type { MetricInfo } from '../../engine/contract/frame.ts';
import type { Counts as CurrentCounts } from '../../engine/contract/metric.ts';
import type { Hooks } from '../../engine/contract/module.ts';
import type { Resumable } from '../../engine/contract/resumable.ts';

/** @deprecated Use `Envelope`. */
export type Letter = Envelope;
/** @deprecated Use `Resumable`. */
export type Pausing<T = void> = Resumable<T>;
/** @deprecated Use `Hooks`. */
export type Steps<S, V> = Hooks<S, V>;
/** @deprecated Use `PlayHooks`. */
export type PlaySteps<S, V> = PlayHooks<S, V>;
/** @deprecated Use `TrainingHooks`. */
export type TrainingSteps<S, V> = TrainingHooks<S, V>;
/** @deprecated Use `LearnerCommand`. */
export type LearnerDeed = LearnerCommand;

/** The totals that a `WorldMetric` reads. */
export interface Counts extends CurrentCounts {
  /** @deprecated Use `transport`. */
  readonly wire: CurrentCounts['transport'];
}
/** A metric that every simulation has. */
export interface WorldMetric extends MetricInfo {
  read(counts: Counts): number;
}
