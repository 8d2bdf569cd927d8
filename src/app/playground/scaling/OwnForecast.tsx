import type { ReactNode } from 'react';
import type { MeasuredData } from '../../../content/schema/document.ts';
import { say } from '../../../content/examples/finding.ts';
import { formatRange, formatScore } from '../../../analysis/attempts/describe.ts';
import type { ColouredCurve } from './draw/series.ts';
import { ScalingHeadline } from './ScalingHeadline.tsx';

function describePoint({ n, value, ...interval }: NonNullable<MeasuredData['forecast']>[number]): string {
  return value === undefined
    ? `${formatRange(interval)} with ${n} attempts (90% interval)`
    : `${formatScore(value)} with ${n} attempts (90% interval: ${formatRange(interval)})`;
}

/**
 * The Scaling tab's answer for the user's own evaluation, in which each task was attempted several times. It states
 * the share solved at the largest number of attempts: as forecast or, without a forecast, as recorded.
 */
export function OwnForecast({ curve, data }: { curve: ColouredCurve; data: MeasuredData }): ReactNode {
  const predicted = curve.forecast?.at(-1);
  const recorded = curve.points.at(-1);
  if (!recorded) return null;
  const subject = `In your evaluation, ${data.y.replace(' (%)', '')}`;
  const text = predicted
    ? `${subject} is forecast to solve ${describePoint(predicted)}.`
    : `${subject} solved ${formatScore(recorded.mean)} with ${recorded.n} attempts.`;
  return <ScalingHeadline wording={say`${text}`} />;
}
