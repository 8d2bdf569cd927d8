import type { ReactNode } from 'react';
import type { MeasuredData } from '../../../content/documents/document.ts';
import { formatPercent } from '../../common/format.ts';
import type { ColouredCurve } from './draw/series.ts';

/** The answer for recorded attempts: the end of their forecast, or of their records if those reach as far. */
export function OwnForecast({ curve, data }: { curve: ColouredCurve; data: MeasuredData }): ReactNode {
  const [predicted, recorded] = [curve.forecast?.at(-1), curve.points.at(-1)];
  if (!recorded) return null;
  const subject = `In your evaluation, ${data.y.replace(' (%)', '')}`;
  return (
    <p className="scaling-answer">
      {predicted
        ? `${subject} is forecast to solve ${formatPercent(predicted.value, 1)} with ${predicted.n} attempts (90% interval: ${formatPercent(predicted.low, 1)} to ${formatPercent(predicted.high, 1)}).`
        : `${subject} solved ${formatPercent(recorded.mean, 1)} with ${recorded.n} attempts.`}
    </p>
  );
}
