import { range } from 'd3';
import type { ReactNode } from 'react';
import { SECONDS_PER_HOUR } from '../../../engine/contract/processSteps.ts';
import { showError } from '../../../app/common/store/errors.ts';
import { useController, usePlayground } from '../../../app/playground/context.ts';
import { CurveTile } from '../../../app/playground/scaling/CurveTile.tsx';
import { useAxisScrub } from '../../../app/playground/scaling/useAxisScrub.ts';
import { MeasuredField, MeasuredLink, useMeasuredOffer } from './MeasuredField.tsx';
import { pageAnswerOf, periodOfAnswer } from './store/pageAnswer.ts';
import { useAnswer } from './useProcess.ts';

/** Output, or a batch's time, against the number of agents. */
export function ProcessCurve(): ReactNode {
  const controller = useController();
  const answer = useAnswer();
  const { curve } = pageAnswerOf(answer, usePlayground('document'));
  const sizes = range(1, (answer.curve?.end ?? 1) + 1);
  const scrub = useAxisScrub({ path: 'agents', values: sizes }, sizes);
  const offer = useMeasuredOffer();
  const periodSeconds = Math.round(SECONDS_PER_HOUR * periodOfAnswer(answer).hours);
  return (
    <CurveTile
      curve={curve}
      actions={offer === 'link' && <MeasuredLink>Add what you measured</MeasuredLink>}
      field={offer === 'field' && <MeasuredField periodSeconds={periodSeconds} />}
      scrub={scrub}
      onSelect={scrub && (({ x }) => void controller.setParameter('agents', x).catch(showError))}
    />
  );
}
