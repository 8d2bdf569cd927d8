import { type ReactNode, useEffect, useMemo } from 'react';
import { isSwitchedOn, switchPaths } from '../../../document/switches.ts';
import { hasDoneHarm } from '../../../findings/why/remedies.ts';
import { setUpTrials } from '../../../findings/why/scenarioTrials.ts';
import type { TrialSetup } from '../../../findings/why/trials.ts';
import { useController } from '../context.ts';
import { useIsDragging } from '../scaling/useAxisScrub.ts';
import { type Scaling, useScaling } from '../scaling/useScaling.ts';
import { useSmallCurveResults } from '../scaling/useSmallCurves.ts';
import { backgroundRemedyJobs, causeJobs } from './store/trialJobs.ts';
import { tryRemedy } from './store/tryRemedy.ts';
import { useTrials } from './useTrials.ts';

export interface RemedyOffer {
  label: string;
  apply(): Promise<void>;
}

interface BestRemedyProps {
  onFound(offer: RemedyOffer | undefined): void;
}

/**
 * The example's own Try stays while the visitor only moves along the curve, which shows the way back, or follows that
 * button from one obstacle to its remedy.
 */
function leavesExample({ catalog, controls: { display }, present, changes, axisPath }: TrialSetup): boolean {
  const guided = [axisPath, ...switchPaths(display)];
  const active = (display?.obstacles ?? []).filter((one) => isSwitchedOn(catalog, present, one));
  const paths = changes.flatMap(({ differences }) => differences.map(({ path }) => path));
  return active.length > 1 || paths.some((path) => !guided.includes(path));
}

function Search({ scaling, onFound }: BestRemedyProps & { scaling: Scaling }): ReactNode {
  const controller = useController();
  const { setup, isMeasuring } = useSmallCurveResults(scaling);
  const trials = useMemo(() => (isMeasuring ? undefined : setUpTrials(setup)), [setup, isMeasuring]);
  const due = trials && leavesExample(trials) ? trials : undefined;
  const causes = useTrials(causeJobs, due)?.value;
  const isHarmed = due && causes && hasDoneHarm(causes.designs[0], due.rules);
  const best = useTrials(backgroundRemedyJobs, isHarmed ? due : undefined)?.value?.offered.at(0);
  useEffect(() => {
    onFound(due && best && { label: best.label, apply: () => tryRemedy(controller, due, best) });
  }, [controller, due, best, onFound]);
  return null;
}

/** Reports the best remedy once a change has done harm. It draws nothing, so that Try stays one button and keeps the focus. */
export function BestRemedy({ onFound }: BestRemedyProps): ReactNode {
  const { scaling } = useScaling();
  // Another text could move the sliders below it from under the finger.
  const isDragging = useIsDragging();
  useEffect(() => () => onFound(undefined), [onFound]);
  return scaling && !isDragging && <Search scaling={scaling} onFound={onFound} />;
}
