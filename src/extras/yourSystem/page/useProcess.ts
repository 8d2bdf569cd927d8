import { useMemo, useSyncExternalStore } from 'react';
import { useStore } from 'zustand';
import type { SliderProps } from '../../../app/common/controls/Slider.tsx';
import { showError } from '../../../app/common/store/errors.ts';
import { useController, usePlayground } from '../../../app/playground/context.ts';
import { type ProcessAnswer, answerFeedOf } from './store/answerFeed.ts';
import { shownSystem, shownView } from './store/editing.ts';
import { joinTable, type Table } from './store/steps/table.ts';
import { type RangeOf, rangesIn } from './store/steps/typing.ts';

/** The steps that the controls show. It is the same object until one of their values changes. */
export function useTable(): Table {
  const text = useStore(useController().store, (state) =>
    JSON.stringify(joinTable(shownSystem(state).process, shownView(state).table)),
  );
  return useMemo<Table>(() => JSON.parse(text), [text]);
}

export const useRanges = (): RangeOf => rangesIn(usePlayground('catalog'));

export function useAnswer(): ProcessAnswer {
  const { subscribe, getSnapshot } = answerFeedOf(useController());
  return useSyncExternalStore(subscribe, getSnapshot);
}

/** A slider whose answer follows the finger, while the run waits for its release. */
export function useSliderOf(path: string): Pick<SliderProps, 'onChange' | 'drag'> {
  const controller = useController();
  return {
    onChange: (value) => void controller.setParameter(path, value).catch(showError),
    drag: {
      move: (value) => controller.slider.dragParameter(path, value),
      release: () => void controller.slider.release().catch(showError),
    },
  };
}
