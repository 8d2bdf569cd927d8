import type { ReactNode } from 'react';
import type { ScalingCurve } from '../../../analysis/studies/scaling/curve.ts';
import type { Subject } from '../../../analysis/studies/scaling/findings.ts';
import { remedies, type RemedyId } from '../../../content/overview/remedies.ts';
import { describeCurve, type HeadlineStyle } from './store/headline.ts';

interface AnswerProps extends HeadlineStyle {
  /** Absent until it is final. */
  curve?: ScalingCurve;
  subject: Subject;
  cause?: string;
  /** What helps against the cause. */
  remedy?: RemedyId;
  /** Where runs fail or have no result. It is said first. */
  shortfalls?: string;
  /** The curve belongs to earlier settings, and a new one is being measured. */
  isOutdated?: boolean;
}

/** The result in one sentence, and its cause in another. */
export function Answer({
  curve,
  subject,
  cause,
  remedy,
  shortfalls,
  isOutdated,
  ...style
}: AnswerProps): ReactNode {
  if (!curve) return <p className="scaling-answer muted">Measuring…</p>;
  const remains = shortfalls ? 'Too few points remain for a conclusion.' : 'Too few points for a curve.';
  // The first sentence has already named the design.
  const named = style.named && !shortfalls;
  return (
    <p
      className={isOutdated ? 'scaling-answer muted' : 'scaling-answer'}
      role="status"
      aria-busy={isOutdated}
    >
      {shortfalls && `${shortfalls} `}
      {curve.points.length < 2 ? remains : describeCurve(curve, subject, { ...style, named })}{' '}
      {cause && (
        <span className="scaling-cause">
          {cause}{' '}
          {remedy && (
            <a className="link" href={`#overview?remedies=on&system=${remedy}`}>
              What helps: {remedies[remedy].action.toLowerCase()}
            </a>
          )}
        </span>
      )}
    </p>
  );
}
