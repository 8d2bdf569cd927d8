/** The sentence that states a scaling curve's shape, above the charts of the Scaling tab. */
import { createCurve, type ScalingCurve } from '../../../../analysis/studies/scaling/curve.ts';
import { present, type Presentation } from '../../../../analysis/studies/scaling/presentation.ts';
import { describeShape, type Subject } from '../../../../analysis/studies/scaling/findings.ts';
import { inSentence } from '../../../../analysis/studies/sweep/format.ts';
import { formatQuantity } from '../../../common/format.ts';
import { withWeighedFit } from './fits.ts';

export interface HeadlineStyle {
  /** Names the curve, for charts with several. */
  named: boolean;
  show?: Presentation;
  kind: string;
}

/** Rescales each size's measurements so that their mean is the speed-up, and describes that curve. */
function describeSpeedUp(
  { label, points, measurements }: ScalingCurve,
  subject: Subject,
  kind: string,
): string {
  const convert = present('speed-up', kind, points[0]);
  const factors = new Map(points.map(({ n, mean }) => [n, convert(n, mean) / mean]));
  const curve = createCurve(
    label,
    measurements.map(([n, value]) => [n, value * (factors.get(n) ?? Number.NaN)]),
  );
  const format = (value: number): string => formatQuantity(value, '×', 2);
  return describeShape(withWeighedFit(curve, { kind: 'rate' }), {
    ...subject,
    label: 'Speed-up',
    better: 'more',
    format,
  });
}

/** "Raft: throughput falls." A label that has a colon of its own is quoted instead. */
export const withDesignName = (label: string, sentence: string): string =>
  `${label.includes(':') ? `For “${label}”,` : `${label}:`} ${inSentence(sentence)}`;

/** The result in one sentence. The curve must have at least two points. */
export function describeCurve(
  curve: ScalingCurve,
  subject: Subject,
  { named, show, kind }: HeadlineStyle,
): string {
  const shape = show === 'speed-up' ? describeSpeedUp(curve, subject, kind) : describeShape(curve, subject);
  return named ? withDesignName(curve.label, `${shape}.`) : `${shape}.`;
}
