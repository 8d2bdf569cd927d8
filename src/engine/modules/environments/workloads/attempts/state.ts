import type { Totals } from './metrics.ts';

export interface FinishedTask {
  /** Counted from 1. */
  number: number;
  /** Its rank in difficulty for the model that the agents used, from 0 (hardest) to 1. */
  rank: number;
  /** Its attempts, and how many of them were correct. */
  count: number;
  correct: number;
  /** In cents. */
  cost: number;
  outcome: 'solved' | 'notChosen' | 'notFound';
}

export interface AttemptsState extends Totals {
  /** Each model's distribution of task difficulty, from `tabulateDifficulty`. */
  cheapTable: Float64Array;
  strongTable: Float64Array;
  /** The current task's rank in difficulty for the cheap and the strong model, from 0 (hardest) to 1. */
  rank: number;
  strongRank: number;
  /** The latest tasks, in recorded runs only. */
  recent: FinishedTask[];
}
