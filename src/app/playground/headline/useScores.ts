import { useLayoutEffect } from 'react';
import { useStore } from 'zustand';
import { buildsDesign } from '../../../content/schema/rows.ts';
import { isRatedWorkflow } from '../../../document/customWorkflow.ts';
import type { Scores } from '../../../findings/scores.ts';
import { useController, usePlayground } from '../context.ts';
import { scoreStoreOf, type ShownScores } from './store/shownScores.ts';

export const MEASURING = 'measuring';

/** The results in the headers of compared runs. Undefined while those show live figures, as most lone runs' do. */
export function useScores(): ShownScores | undefined {
  const { scenario, pinned, view, display } = usePlayground('document');
  // A lone workflow's or team's run so far would seem to contradict its curve.
  const isScored =
    pinned.length > 0 ? view.main === 'compare' : isRatedWorkflow(scenario) || buildsDesign(display);
  return useStore(scoreStoreOf(useController()), (shown) => (isScored ? shown : undefined));
}

/** Gives the headers their scores. While new ones are measured, they keep the last of as many runs. */
export function useReportScores(scores: Scores | typeof MEASURING | undefined): void {
  const store = scoreStoreOf(useController());
  const count = 1 + usePlayground('document').pinned.length;
  useLayoutEffect(() => {
    const last = store.getState()?.scores;
    const waiting = { scores: last?.runs.length === count ? last : undefined, isStale: true };
    store.setState(scores === MEASURING ? waiting : scores && { scores, isStale: false }, true);
  }, [store, scores, count]);
  useLayoutEffect(() => () => store.setState(undefined, true), [store]);
}
