import { useMemo } from 'react';
import type { Wording } from '../../../content/examples/finding.ts';
import { findReason, type Reason } from '../../../findings/compare/reasons/reason.ts';
import { type ReasonSetup, setUpReason } from '../../../findings/compare/reasons/setup.ts';
import { simulatedCurves } from '../../../findings/curves/reading.ts';
import { wordNote } from '../../../findings/general/note.ts';
import { measureGraph } from '../../results/workers.ts';
import { usePlayground } from '../context.ts';
import type { Scaling } from '../scaling/useScaling.ts';
import { useSmallCurveResults } from '../scaling/useSmallCurves.ts';
import { loadShipped } from './store/shippedLists.ts';
import { TrialJobs } from './store/trialJobs.ts';
import { useTrials } from './useTrials.ts';

/** Their priority puts them behind the curve and the list. */
const reasonJobs = new TrialJobs<Reason, ReasonSetup>(
  async (runner, setup) =>
    findReason({ ...runner, measureGraph, shipped: await loadShipped(setup.list) }, setup),
  'map',
);

interface ShownReason {
  /** It goes as soon as a setting changes, since it may be wrong for the new one. */
  reason?: Reason;
  /** What the loser survives and the leader does not. */
  guarantee?: Wording;
  isAwaited: boolean;
}

/** Why one of the headline's two designs is behind, while a run is selected or a row is ticked. */
export function useReason(scaling: Scaling): ShownReason {
  const { setup, results, isMeasuring } = useSmallCurveResults(scaling);
  const isReady = usePlayground('dragged') === null && !isMeasuring;
  const { pair, guarantee } = useMemo(() => {
    if (!isReady) return {};
    const curves = simulatedCurves(setup, results);
    const found = setUpReason(setup, curves);
    return { pair: found, guarantee: found && wordNote(setup, curves).guarantee };
  }, [setup, results, isReady]);
  const outcome = useTrials(reasonJobs, pair);
  return {
    reason: outcome?.isCutShort ? undefined : outcome?.value,
    guarantee,
    isAwaited: !isReady || (pair !== undefined && !outcome),
  };
}
