/** The points of a curve that its chart marks, because a sentence speaks of them. */
import { roughen, type Subject } from '../../../../analysis/studies/scaling/findings.ts';
import { pointAt } from '../../../../content/examples/lines.ts';
import { formatNumber } from '../../../common/format.ts';
import type { Landmark } from '../draw/series.ts';
import { findingOf } from '../../../../findings/general/readFacts.ts';
import { type SimulatedCurve, subjectOf } from '../../../../findings/curves/reading.ts';
import type { ScalingSetup } from '../../../../findings/points/setup.ts';

/** The highest point of a finished curve that peaks. It is the one that the headline names, and not a law's. */
export function findPeak(setup: ScalingSetup, curve: SimulatedCurve): Landmark | undefined {
  const { better, formatSize } = subjectOf(setup);
  if (!curve.isFinal || better !== 'more') return undefined;
  const { current } = findingOf(setup, [curve]);
  const n = current.shape.peak;
  if (n === undefined) return undefined;
  return { n, value: pointAt(current, n).mean, colour: curve.colour, label: `Peak near ${formatSize(n)}` };
}

/** A point for each value that a sentence quotes: one that ends a curve, or whose size it also names. */
export function findQuoted(curves: readonly SimulatedCurve[], subject: Subject, sentence = ''): Landmark[] {
  const { format, parameter } = roughen(subject);
  const words = ` ${sentence.replace(/[,.](?=\s|$)/g, '')} `;
  const isQuoted = (text: string): boolean => words.includes(` ${text} `);
  const marks = curves.flatMap(({ points, colour }) =>
    points
      .filter(({ n }, i) => i === points.length - 1 || isQuoted((parameter?.format ?? formatNumber)(n)))
      .map(({ n, mean }) => ({ n, value: mean, label: format(mean), colour })),
  );
  return marks.filter(
    (mark) => isQuoted(mark.label) && marks.find(({ label }) => label === mark.label) === mark,
  );
}
