/** The Try button of a design that is built from rows. */
import { type ReactNode, useMemo } from 'react';
import { type BestChange, findBestChange } from '../../../findings/why/bestChange.ts';
import { setUpTrials } from '../../../findings/why/scenarioTrials.ts';
import { showError } from '../../common/store/errors.ts';
import { useController } from '../context.ts';
import { useIsDragging } from '../scaling/useAxisScrub.ts';
import { type Scaling, useScaling } from '../scaling/useScaling.ts';
import { useSmallCurveResults } from '../scaling/useSmallCurves.ts';
import { TrialJobs } from '../why/store/trialJobs.ts';
import { tryRemedy } from '../why/store/tryRemedy.ts';
import { useTrials } from '../why/useTrials.ts';
import { SEARCHING, TryContent, type TryProps } from './TryContent.tsx';

const bestChangeJobs = new TrialJobs(findBestChange, 'trial');

interface DesignSuggestionProps {
  /** What to offer once no change of the design helps. */
  onward?: TryProps;
}

/** "Try Hub: +85%". */
function wordChange({ action, label, effect }: BestChange): string {
  const change = action === 'switch off' ? `Try without ${label}` : `Try ${label}`;
  const percent = `${effect > 0 ? '+' : '−'}${Math.round(100 * Math.abs(effect))}%`;
  return Number.isFinite(effect) ? `${change}: ${percent}` : change;
}

function MeasuredSuggestion({ scaling, onward }: DesignSuggestionProps & { scaling: Scaling }): ReactNode {
  const controller = useController();
  const { setup, isMeasuring } = useSmallCurveResults(scaling);
  const isWaiting = useIsDragging() || isMeasuring;
  const trials = useMemo(() => (isWaiting ? undefined : setUpTrials(setup)), [setup, isWaiting]);
  const outcome = useTrials(bestChangeJobs, trials);
  const best = outcome?.value;
  if (isWaiting || (trials && !outcome)) return <TryContent {...SEARCHING} />;
  if (!trials || !best) return onward && <TryContent {...onward} />;
  const view = best.row && { row: best.row.id };
  return (
    <TryContent
      text={wordChange(best)}
      row={best.row?.id}
      onClick={() => void tryRemedy(controller, trials, best, view).catch(showError)}
    />
  );
}

/** Offers the best single change that has been run and costs no more. */
export function DesignSuggestion({ onward }: DesignSuggestionProps): ReactNode {
  const { scaling, error } = useScaling();
  if (error) return onward && <TryContent {...onward} />;
  return scaling ? <MeasuredSuggestion scaling={scaling} onward={onward} /> : <TryContent {...SEARCHING} />;
}
