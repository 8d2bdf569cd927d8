import { type ReactNode, useMemo } from 'react';
import { say, type Wording } from '../../../content/examples/finding.ts';
import { setUpReason } from '../../../findings/compare/reasons/setup.ts';
import { simulatedCurves } from '../../../findings/curves/reading.ts';
import { wordNote } from '../../../findings/general/note.ts';
import { hasCurve } from '../../../findings/points/setup.ts';
import { readsCurves } from '../../../findings/runs/sentence.ts';
import { usePlayground } from '../context.ts';
import { Phrase } from '../headline/Phrase.tsx';
import { type Scaling, useScaling } from '../scaling/useScaling.ts';
import { useSmallCurveResults } from '../scaling/useSmallCurves.ts';
import { useSlidePart } from '../slideParts.ts';
import { AwaitedCause } from '../why/CausePlace.tsx';
import { ScenarioCause } from '../why/ScenarioCause.tsx';
import { useTrials } from '../why/useTrials.ts';
import { reasonJobs } from './store/reasonJobs.ts';

/** The reason, followed by what its loser survives. It is undefined until it is known, and empty if there is none. */
function useReason(scaling: Scaling): Wording | undefined {
  const { setup, results, isMeasuring } = useSmallCurveResults(scaling);
  const isReady = usePlayground('dragged') === null && !isMeasuring;
  const { pair, guarantee } = useMemo(() => {
    if (!isReady) return {};
    const curves = simulatedCurves(setup, results);
    return { pair: setUpReason(setup, curves), guarantee: wordNote(setup, curves).guarantee };
  }, [setup, results, isReady]);
  const outcome = useTrials(reasonJobs, pair);
  const reason = outcome?.isCutShort ? undefined : outcome?.value;
  const wording = useMemo(
    () => (reason?.length && guarantee?.length ? say`${reason} ${guarantee}` : (reason ?? [])),
    [reason, guarantee],
  );
  const isAwaited = !isReady || (pair !== undefined && !outcome);
  return isAwaited ? undefined : wording;
}

function Reason({ wording }: { wording: Wording }): ReactNode {
  useSlidePart(
    'cause',
    useMemo(() => ({ wording, isBusy: false }), [wording]),
  );
  return <Phrase phrase={wording} />;
}

/** A reason goes as soon as a setting changes, since it may be wrong for the new one. */
function CurveReason({ scaling }: { scaling: Scaling }): ReactNode {
  const reason = useReason(scaling);
  return (
    <>
      <span className="playground-reason" aria-live="polite" aria-atomic data-stale={!reason}>
        {reason && reason.length > 0 && <Reason wording={reason} />}
      </span>
      {!reason && <AwaitedCause />}
      {reason?.length === 0 && <ScenarioCause />}
    </>
  );
}

/** The line under the headline while a row is ticked or a run selected: the reason for the gap, or else the usual line. */
export function ReasonLine(): ReactNode {
  const { scaling, error } = useScaling();
  const isFromCurve = readsCurves(usePlayground('catalog'), usePlayground('document'));
  if (!scaling || error || !isFromCurve || !hasCurve(scaling)) return null;
  return <CurveReason scaling={scaling} />;
}
