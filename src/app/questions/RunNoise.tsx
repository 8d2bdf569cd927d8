import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import type { Comparison } from '../../analysis/studies/sweep/comparison.ts';
import { describeRunNoise } from '../../content/questions/runOrder.ts';
import { seriesOf } from '../session/series.ts';
import { metricOf, orderedDesigns } from './store/runDocument.ts';
import { useController, useSession } from '../playground/context.ts';
import { useQuestion } from './context.ts';
import { useHasEnded } from './useRuns.ts';

/** Warns where the displayed runs may not end in the order of the answer. */
export function RunNoise({ comparison }: { comparison: Comparison }): ReactNode {
  const [state] = useQuestion();
  const { question, setting } = state;
  const { data } = useSession();
  const { runs, remaining } = useStore(useController().background.store);
  const isFinal = useHasEnded() && remaining === 0;
  const outcomes = orderedDesigns(state).flatMap((design, index) => {
    const run = index === 0 ? data.recording : runs.at(index)?.seeds.at(0);
    const value = run && seriesOf(run, metricOf(question, design))?.values.at(-1);
    return isFinal && value !== undefined ? [[design.id, value]] : [];
  });
  const column = comparison.columns.find(({ at }) => at === setting.at);
  return column && describeRunNoise(question, column, Object.fromEntries(outcomes));
}
