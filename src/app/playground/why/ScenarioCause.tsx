import { type ReactNode, useMemo } from 'react';
import type { Wording } from '../../../content/examples/finding.ts';
import { hasGeneralWords } from '../../../findings/words.ts';
import { simulatedCurves } from '../../../findings/curves/reading.ts';
import { wordNote } from '../../../findings/general/note.ts';
import { setUpTrials } from '../../../findings/why/scenarioTrials.ts';
import { readsCurves } from '../../../findings/runs/sentence.ts';
import { hasCurve } from '../../../findings/points/setup.ts';
import { usePlayground } from '../context.ts';
import { type Scaling, useScaling } from '../scaling/useScaling.ts';
import { useSmallCurveResults } from '../scaling/useSmallCurves.ts';
import { CauseLine } from './CauseLine.tsx';

function CurveCause({ scaling, preface }: { scaling: Scaling; preface?: Wording }): ReactNode {
  const { setup, results, isMeasuring } = useSmallCurveResults(scaling);
  const isDragging = usePlayground('dragged') !== null;
  const isReady = !isMeasuring && !isDragging;
  const trials = useMemo(() => (isReady ? setUpTrials(setup) : undefined), [setup, isReady]);
  const note = useMemo(
    () => (isReady && hasGeneralWords(setup) ? wordNote(setup, simulatedCurves(setup, results)) : undefined),
    [setup, results, isReady],
  );
  return <CauseLine setup={trials} isReady={isReady} note={note} preface={preface} />;
}

/** The line under a scenario's headline. A headline that is not read from the curve may be about another measure. */
export function ScenarioCause({ preface }: { preface?: Wording }): ReactNode {
  const { scaling, error } = useScaling();
  const isFromCurve = readsCurves(usePlayground('catalog'), usePlayground('document'));
  if (!scaling || error || !isFromCurve || !hasCurve(scaling)) return null;
  return <CurveCause scaling={scaling} preface={preface} />;
}
