import { type ReactNode, useMemo } from 'react';
import { named, say, type Wording } from '../../../content/examples/finding.ts';
import { isKeptRun } from '../../../document/designs.ts';
import { hasCurve } from '../../../findings/points/setup.ts';
import { readsCurves } from '../../../findings/runs/sentence.ts';
import { usePlayground, useRunLabels, useSelectedRun } from '../context.ts';
import { Phrase } from '../headline/Phrase.tsx';
import { type Scaling, useScaling } from '../scaling/useScaling.ts';
import { useSlidePart } from '../slideParts.ts';
import { AwaitedCause } from '../why/CausePlace.tsx';
import { ScenarioCause } from '../why/ScenarioCause.tsx';
import { useReason } from '../why/useReason.ts';
import { useTriedReason } from '../why/useTriedReason.ts';

function Reason({ wording }: { wording: Wording }): ReactNode {
  useSlidePart(
    'cause',
    useMemo(() => ({ wording, isBusy: false }), [wording]),
  );
  return <Phrase phrase={wording} />;
}

/** What to say in place of a reason. Only a selected design gets it, since the click on it has asked for one. */
function useNoReason(): Wording | undefined {
  const run = useSelectedRun();
  const labels = useRunLabels();
  const document = usePlayground('document');
  const label = run === undefined || isKeptRun(document, run) ? undefined : labels[run];
  return useMemo(
    () =>
      label === undefined
        ? undefined
        : say`No reason was found for the result of ${named({ label, colourIndex: run ?? 0 })}.`,
    [label, run],
  );
}

/** The reason, followed by what its loser survives. */
function CurveReason({ scaling }: { scaling: Scaling }): ReactNode {
  const { reason, guarantee, isAwaited } = useReason(scaling);
  const noReason = useNoReason();
  const tried = useTriedReason(reason);
  const wording = useMemo(() => {
    if (!reason?.sentence.length) return isAwaited ? undefined : tried;
    return guarantee?.length ? say`${reason.sentence} ${guarantee}` : reason.sentence;
  }, [reason, guarantee, tried, isAwaited]);
  return (
    <>
      <span className="playground-reason" aria-live="polite" aria-atomic data-stale={isAwaited}>
        {wording && <Reason wording={wording} />}
      </span>
      {isAwaited ? <AwaitedCause /> : !wording && <ScenarioCause preface={noReason} />}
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
