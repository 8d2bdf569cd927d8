import { use, useEffect, useEffectEvent, useState } from 'react';
import { useStore } from 'zustand';
import { useShallow } from 'zustand/react/shallow';
import { cacheKey } from '../../../content/documents/longTexts.ts';
import type { Study } from '../../../analysis/studies/study.ts';
import { type Measurement, measure, measurementStore, notMeasured } from './store/measurements.ts';
import { MeasuredContext } from './measuredSignal.ts';

export interface Measuring {
  /** In the order of the studies. */
  results: readonly Measurement[];
  progress: number;
  isStopped: boolean;
  toggle(): void;
}

/** Runs studies for as long as the component needs them. `isBackground` leaves processor time for playback. */
export function useMeasurements(
  studies: readonly Study[],
  enabled = true,
  { isBackground = false } = {},
): Measuring {
  const keys = studies.map(cacheKey);
  const request = keys.join();
  const [stoppedRequest, setStoppedRequest] = useState<string | null>(null);
  const isStopped = stoppedRequest === request;
  const results = useStore(
    measurementStore,
    useShallow((known) => keys.map((key) => known.get(key) ?? notMeasured)),
  );
  const start = useEffectEvent((signal: AbortSignal) => measure(studies, signal, isBackground));
  useEffect(() => {
    if (isStopped || !enabled) return;
    const controller = new AbortController();
    void start(controller.signal);
    return () => controller.abort();
    // oxlint-disable-next-line react/exhaustive-effect-dependencies -- the key identifies what the effect starts
  }, [request, isStopped, enabled]);
  const progress =
    results.length === 0 ? 1 : results.reduce((sum, one) => sum + one.progress, 0) / results.length;
  const onMeasured = use(MeasuredContext);
  useEffect(() => {
    if (enabled && progress === 1) onMeasured?.();
  }, [enabled, progress, onMeasured]);
  return {
    results,
    progress,
    isStopped,
    toggle: () => setStoppedRequest(isStopped ? null : request),
  };
}
