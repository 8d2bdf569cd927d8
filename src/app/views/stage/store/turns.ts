/** The order in which the stage shows outcomes: good and bad alternate, and each comes up in its turn. */
import { sort } from 'd3';
import type { Outcome } from '../draw/figures.ts';

export interface RowOutcome extends Outcome {
  row: number;
  /** It names no reason, as with the rest of the solved or failed tasks. */
  isPlain?: boolean;
}

export const keyOf = ({ row, has, lacks }: RowOutcome): string => [row, has, lacks].join();
const isGood = ({ has }: Outcome): boolean => has === 'solved' || has === 'saved' || has === 'caught';

export class OutcomeTurns {
  private readonly lastTurns = new Map<string, number>();
  private turn = 0;
  private wasGood: boolean | undefined;

  /** The most due first. Outcomes with a reason show the mechanism, so they lead and come from every row. */
  order(outcomes: readonly RowOutcome[]): RowOutcome[] {
    return sort(
      outcomes.filter((outcome) => outcome.row === 0 || !outcome.isPlain),
      (outcome) => isGood(outcome) === this.wasGood,
      (outcome) => this.lastTurns.get(keyOf(outcome)) ?? -1,
      // A wrong part needs no showing first, so the stage then opens on a solved task.
      (outcome) => outcome.isPlain === true || outcome.has === 'error',
    );
  }

  record(outcome: RowOutcome): void {
    this.lastTurns.set(keyOf(outcome), this.turn++);
    this.wasGood = isGood(outcome);
  }
}
