import { range } from 'd3';
import { type ComponentProps, type ReactNode, use } from 'react';
import { SECONDS_PER_HOUR } from '../../../engine/contract/processSteps.ts';
import { showError } from '../../../app/common/store/errors.ts';
import { useController, usePlayground } from '../../../app/playground/context.ts';
import { CurveTile } from '../../../app/playground/scaling/CurveTile.tsx';
import { useAxisScrub } from '../../../app/playground/scaling/useAxisScrub.ts';
import { SlideReportContext } from '../../../app/playground/slideParts.ts';
import { MeasuredField, MeasuredLink, useMeasuredOffer } from './MeasuredField.tsx';
import { costCurveOf } from './store/costCurve.ts';
import { pageAnswerOf, periodOfAnswer } from './store/pageAnswer.ts';
import { useAnswer } from './useProcess.ts';

/** Lets a drag or a click on a curve set the number of agents. */
function useAgentsAxis(): Pick<ComponentProps<typeof CurveTile>, 'scrub' | 'onSelect'> {
  const controller = useController();
  const sizes = range(1, (useAnswer().curve?.end ?? 1) + 1);
  const scrub = useAxisScrub({ path: 'agents', values: sizes }, sizes);
  return {
    scrub,
    onSelect: scrub && (({ x }) => void controller.setParameter('agents', x).catch(showError)),
  };
}

/** A batch's bill, or else a finished task's cost, against the number of agents. Without a price there is none. */
export function CostCurve(): ReactNode {
  const curve = costCurveOf(useAnswer(), usePlayground('document'));
  const axis = useAgentsAxis();
  return curve && <CurveTile curve={curve} isSecond {...axis} />;
}

/** Output, or a batch's time, against the number of agents. */
export function ProcessCurve(): ReactNode {
  const answer = useAnswer();
  const { curve } = pageAnswerOf(answer, usePlayground('document'));
  const axis = useAgentsAxis();
  const isOnSlide = use(SlideReportContext) !== null;
  const offer = useMeasuredOffer();
  const periodSeconds = Math.round(SECONDS_PER_HOUR * periodOfAnswer(answer).hours);
  return (
    <>
      <CurveTile
        curve={curve}
        actions={offer === 'link' && <MeasuredLink>Add what you measured</MeasuredLink>}
        field={offer === 'field' && <MeasuredField periodSeconds={periodSeconds} />}
        {...axis}
      />
      {isOnSlide && (
        <div className="slide-second-curve">
          <CostCurve />
        </div>
      )}
    </>
  );
}
