import { createStore, useStore } from 'zustand';
import { explainedFailure, type Failure } from '../../session/failures.ts';
import type { RunData } from '../../session/runData.ts';

const withoutRun = createStore<Failure | null>(() => null);

/** The failed task that a run's views are explaining, if there is one. */
export const useFailure = (data: RunData | undefined): Failure | undefined =>
  useStore(data ? explainedFailure(data) : withoutRun) ?? undefined;
