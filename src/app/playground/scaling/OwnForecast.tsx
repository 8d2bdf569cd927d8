import type { ReactNode } from 'react';
import type { MeasuredData } from '../../../content/documents/document.ts';
import type { ColouredCurve } from './draw/series.ts';

const formatScore = (percent: number): string => `${percent.toFixed(1)}%`;

/** The answer for recorded attempts: the end of their forecast, or of their records if those reach as far. */
export function OwnForecast({ curve, data }: { curve: ColouredCurve; data: MeasuredData }): ReactNode {
  const [predicted, recorded] = [curve.forecast?.at(-1), curve.points.at(-1)];
  if (!recorded) return null;
  const subject = `In your evaluation, ${data.y.replace(' (%)', '')}`;
  return (
    <p className="scaling-answer">
      {predicted
        ? `${subject} is forecast to solve ${formatScore(predicted.value)} with ${predicted.n} attempts (90% interval: ${formatScore(predicted.low)} to ${formatScore(predicted.high)}).`
        : `${subject} solved ${formatScore(recorded.mean)} with ${recorded.n} attempts.`}
    </p>
  );
}
