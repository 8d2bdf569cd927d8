/** The state of the what-if view, which replays a trace with changes such as a faster tool. The trace's worker computes it. */
import { useEffect, useState } from 'react';
import type { Changes } from '../../whatIf/replayer.ts';
import type { WhatIfOptions, WhatIfResult } from '../../whatIf/timeline.ts';
import { errorText } from '../../../../engine/contract/values.ts';
import { RecordedRun } from '../../../../app/session/recordedRun.ts';
import { reportError, type ShownTrace } from '../store/library.ts';

/** A `concurrency` of 0 is no limit. */
export const NO_CHANGES: Changes = { speeds: new Map(), concurrency: 0, parallel: [] };

interface WhatIfState {
  trace: ShownTrace;
  /** The trace's targets (its agents and tools), and their ranking by what doubling each one's speed saves. */
  options: WhatIfOptions;
  /** The agent or tool that the controls change. */
  selected: number;
  changes: Changes;
  /** The latest valid replay, which stays while the next is computed. */
  result?: WhatIfResult & { run: RecordedRun };
  /** Why the changes cannot be replayed. */
  problem?: string;
}

export interface WhatIf extends WhatIfState {
  update(change: Partial<Pick<WhatIfState, 'selected' | 'changes'>>): void;
}

/** Selects a target, with its doubled speed as the only change. */
const twiceAsFast = (target: number): Pick<WhatIfState, 'selected' | 'changes'> => ({
  selected: target,
  changes: { ...NO_CHANGES, speeds: new Map([[target, 2]]) },
});

/**
 * The changes after a click in the list of savings. It replaces an earlier such click, but adds to the user's own
 * changes.
 */
export function withDoubledSpeed(
  changes: Changes,
  target: number,
): Pick<WhatIfState, 'selected' | 'changes'> {
  const { speeds, concurrency, parallel } = changes;
  const isOneDoubling =
    concurrency === 0 && parallel.length === 0 && speeds.size === 1 && [...speeds.values()][0] === 2;
  if (isOneDoubling) return twiceAsFast(target);
  // Later entries of a Map win, so a speed that the user has already set for the target is kept.
  return { selected: target, changes: { ...changes, speeds: new Map([[target, 2], ...speeds]) } };
}

/** The latest request to the worker for a replay. */
interface ReplayJob {
  trace: ShownTrace;
  changes: Changes;
  isDone?: boolean;
}

/** The changes to a trace, starting with the one that saves most, and their replay. Null until they are known. */
export function useWhatIf(trace: ShownTrace, isShown: boolean): WhatIf | null {
  const [latest, setState] = useState<WhatIfState | null>(null);
  const state = latest?.trace === trace ? latest : null;
  const needsOptions = isShown && state === null;
  useEffect(() => {
    if (!needsOptions) return;
    let isWanted = true;
    const { connection } = trace.source;
    const begin = (options: WhatIfOptions): void => {
      if (isWanted) setState({ trace, options, ...twiceAsFast(options.savings[0].target) });
    };
    connection
      .guard(connection.remote.whatIfOptions(trace.id))
      .then(begin, (error) => isWanted && reportError(error));
    return () => {
      isWanted = false;
    };
  }, [trace, needsOptions]);

  // One replay is computed at a time, so that a dragged slider does not queue up work. Once it is done, the
  // next starts with the changes as they are by then.
  const [job, setJob] = useState<ReplayJob | null>(null);
  const isJobOutdated = job?.trace !== trace || (job.isDone && job.changes !== state?.changes);
  if (state && isJobOutdated) setJob({ trace, changes: state.changes });
  useEffect(() => {
    if (!job || job.isDone) return;
    const { connection } = job.trace.source;
    const finish = (change: Partial<WhatIfState>): void => {
      setState((current) => (current?.trace === job.trace ? { ...current, ...change } : current));
      setJob((current) => (current === job ? { ...job, isDone: true } : current));
    };
    connection.guard(connection.remote.whatIf(job.trace.id, job.changes)).then(
      (result) =>
        finish({ result: { ...result, run: new RecordedRun(result.replay.recording) }, problem: undefined }),
      (error) => finish({ problem: errorText(error) }),
    );
  }, [job]);

  return (
    state && { ...state, update: (change) => setState((current) => current && { ...current, ...change }) }
  );
}
