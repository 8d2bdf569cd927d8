import { createContext, use, useState } from 'react';
import { useStore } from 'zustand';
import type { SliderOptions } from '../../common/controls/Slider.tsx';
import { Lazy } from '../../common/Lazy.tsx';
import { afterFirstPicture } from '../../views/drawing/firstPicture.ts';
import { ChartGoalsContext } from '../charts/chartGoals.ts';
import { CurveFirstContext, useController, useOptionalSession, usePlayground } from '../context.ts';
import { isShare, type Parameter } from '../../../document/parameters.ts';
import { MAX_SHARE } from '../../../document/quantity.ts';
import { draggedValues } from '../store/state.ts';
import { findUsefulTrack } from './store/trackRange.ts';

/** True among the editor's main controls. Elsewhere, as in a lesson's challenge, any value may be wanted. */
export const NarrowsTracksContext = createContext(false);

/** A slider works without its colours, and the curve beside it reports a failure to load. */
const loadTrack = () =>
  afterFirstPicture()
    .then(async () => (await import('./SliderTrack.tsx')).SliderTrack)
    .catch(() => () => null);

/** A typed value has no shipped result, so the workers start while it is being typed. */
const startWorkers = (): void =>
  void import('../../results/workers.ts')
    .then(({ preloadStudyWorkers }) => preloadStudyWorkers())
    .catch(() => undefined);

/** What the document declares for a main slider, and its link with the curve. */
export function useMainSlider({
  path,
  param,
  value,
  run = 0,
}: Parameter & { run?: number }): SliderOptions & Omit<Parameter, 'path'> {
  const controller = useController();
  const display = useStore(controller.store, ({ draft, document }) => (draft ?? document).display);
  const shown = useStore(
    controller.store,
    ({ dragged }) => (run === 0 ? draggedValues(dragged)[path] : undefined) ?? value,
  );
  const isCurveFirst = use(CurveFirstContext);
  const isChallenge = use(ChartGoalsContext) !== null;
  // The tracks' colours must not delay the worker that opens the run.
  const hasOpened = useOptionalSession() !== null;
  const narrows = use(NarrowsTracksContext);
  const opened = usePlayground('opened');
  const [firstValue] = useState(value);
  if (param.kind !== 'number') return { param, value };
  const stops = display?.sliderStops?.[path];
  // A challenge's solution may lie between the stops.
  if (stops && isChallenge) return { param, value, range: [param.min, Math.max(...stops)] };
  const hasShares = stops && isShare(param, Math.max(Number(shown), ...stops));
  const quantity = hasShares ? { ...param, percent: true, max: MAX_SHARE } : param;
  const range = display?.sliderRanges?.[path];
  const isOpenEnded = narrows && run === 0 && !stops && !range;
  const track = isOpenEnded
    ? findUsefulTrack({ ...controller.state, opened }, path, Number(firstValue))
    : { range };
  const declared = { param: quantity, value: shown, stops, ...track };
  // A track's colours are the results of moving the current run.
  if (!isCurveFirst || run > 0) return declared;
  return {
    ...declared,
    onStartTyping: startWorkers,
    renderTrack:
      stops &&
      ((scale, id) =>
        hasOpened && <Lazy load={loadTrack} props={{ path, quantity, value: Number(shown), scale, id }} />),
  };
}
