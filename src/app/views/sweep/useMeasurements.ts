import { use, useEffect, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { useShallow } from 'zustand/react/shallow';
import type { Study } from '../../../analysis/studies/study.ts';
import {
  joinParts,
  meanProgress,
  type Priority,
  resultKey,
  splitStudy,
  type StoredResult,
} from '../../../findings/points/measurement.ts';
import { resultStore } from '../../results/workers.ts';
import { MeasuredContext } from './measuredSignal.ts';

export interface Measuring {
  /** In the order of the studies. */
  results: readonly StoredResult[];
  progress: number;
  isStopped: boolean;
  toggle(): void;
}

/** Reads studies from the store of results, and has them computed for as long as the component needs them. */
export function useMeasurements(
  studies: readonly Study[],
  enabled = true,
  priority: Priority = 'view',
): Measuring {
  const request = useMemo(() => resultKey(studies), [studies]);
  // oxlint-disable-next-line react/exhaustive-deps, react/memo-dependencies -- the key identifies the studies
  const parts = useMemo(() => studies.map(splitStudy), [request]);
  const [stoppedRequest, setStoppedRequest] = useState<string | null>(null);
  const isStopped = stoppedRequest === request;
  const known = useStore(
    resultStore.changes,
    useShallow(() => Object.fromEntries(parts.flat().map((part) => [part.key, resultStore.readPart(part)]))),
  );
  const results = useMemo(
    () =>
      parts.map((own) =>
        joinParts(
          own,
          own.map(({ key }) => known[key]),
        ),
      ),
    [parts, known],
  );
  useEffect(() => {
    if (isStopped || !enabled) return;
    const controller = new AbortController();
    void resultStore.request(parts.flat(), priority, controller.signal);
    return () => controller.abort();
  }, [parts, priority, isStopped, enabled]);
  const progress = meanProgress(results);
  const onMeasured = use(MeasuredContext);
  const isShownWhole = enabled && progress === 1 && (priority === 'view' || priority === 'curve');
  useEffect(() => {
    if (isShownWhole) onMeasured?.();
  }, [isShownWhole, onMeasured]);
  return {
    results,
    progress,
    isStopped,
    toggle: () => setStoppedRequest(isStopped ? null : request),
  };
}
