import type { ReactNode } from 'react';
import { nameStepOfFix } from '../wording.ts';
import { usePlayground } from '../../../app/playground/context.ts';
import { Headline } from '../../../app/playground/headline/Headline.tsx';
import { useSlidePart } from '../../../app/playground/slideParts.ts';
import { MeasuredLink, useMeasuredOffer } from './MeasuredField.tsx';
import { pageAnswerOf } from './store/pageAnswer.ts';
import { useAnswer } from './useProcess.ts';

export function ProcessHeadline(): ReactNode {
  const answer = useAnswer();
  const { finding, comparison, error } = answer;
  const canMeasure = useMeasuredOffer() !== undefined && !comparison && !error;
  const { headline } = pageAnswerOf(answer, usePlayground('document'));
  const isOnSlide = useSlidePart('footer', { settings: [`Agents: ${answer.system.agents}`] });
  const wording = isOnSlide ? nameStepOfFix(headline.wording, finding?.fix) : headline.wording;
  return (
    <Headline headline={{ ...headline, wording }} className="process-headline">
      {canMeasure &&
        finding?.work === 'endless' &&
        finding.diagnosis.shape === 'linear' &&
        finding.cost === undefined && (
          <>
            {'\n'}If yours do not, <MeasuredLink>add what you measured</MeasuredLink>.
          </>
        )}
    </Headline>
  );
}
