import type { ReactNode } from 'react';
import type { AnswerHeadline } from '../../../findings/answer.ts';
import { Headline } from '../headline/Headline.tsx';

type ScalingHeadlineProps = Pick<AnswerHeadline, 'wording' | 'remark'> & { isStale?: boolean };

/** The headline in its place above the Scaling tab's charts. */
export function ScalingHeadline({ wording, remark, isStale = false }: ScalingHeadlineProps): ReactNode {
  return (
    <div className="scaling-answer" role="status" aria-busy={isStale}>
      <Headline headline={{ wording, remark, isStale }} tab="scaling" />
    </div>
  );
}
