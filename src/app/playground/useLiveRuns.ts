import { useEffect } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { useController, usePlayground } from './context.ts';
import type { PlaygroundState } from './store/state.ts';

/** Keeps some runs playing while the component is shown. Returns all live runs by index, of which 0 is the current one. */
export function useLiveRuns(runs: readonly number[]): PlaygroundState['runs'] {
  const { live } = useController();
  const shown = useShallow((same: readonly number[]) => same)(runs);
  useEffect(() => live.show(shown), [live, shown]);
  return usePlayground('runs');
}
