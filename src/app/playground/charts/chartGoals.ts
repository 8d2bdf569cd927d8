import { createContext, type ReactNode } from 'react';

/** What a lesson's challenge adds to the charts. */
export interface ChartGoals {
  /** The plot of attempts, which comes before the other charts. */
  plot: ReactNode;
  /** Bounds on metrics of the whole run. */
  lines: readonly { metric: string; y: number; label: string }[];
}

export const ChartGoalsContext = createContext<ChartGoals | null>(null);
