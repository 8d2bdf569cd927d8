import { createContext, use } from 'react';
import type { PanelContext } from './draw/panel.ts';

/** The compared runs from top to bottom, if they stand in one column. */
export const StackedRunsContext = createContext<readonly number[] | undefined>(undefined);

export function useNeighbours(run = -1): PanelContext['neighbours'] {
  const runs = use(StackedRunsContext) ?? [];
  const place = runs.indexOf(run);
  return place < 0 ? undefined : { above: place > 0, below: place < runs.length - 1 };
}
