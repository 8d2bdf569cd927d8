import { expect, it } from 'vitest';
import type { ScalingCurve } from '../../../src/analysis/studies/scaling/curve.ts';
import { rankCurves, doCross } from '../../../src/analysis/studies/scaling/standings.ts';
import { curveOf } from './scalingHelpers.ts';

/** Five seeds with mean 0 and standard error 1, so that a gap equals its t statistic. */
const NOISE = [-3, -1, 0, 1, 3];

/** A noisy design with these leads over a design that always scores 0. */
function designsWith(gaps: number[]): ScalingCurve[] {
  const design = (label: string, scale: number): ScalingCurve => ({
    ...curveOf(gaps.map((gap) => scale * gap)),
    label,
    measurements: gaps.flatMap((gap, i) =>
      NOISE.map((noise): [number, number] => [i + 1, scale * (gap + noise)]),
    ),
  });
  return [design('noisy', 1), design('zero', 0)];
}

// With four degrees of freedom, the two-sided critical t is 2.776 at 5%, 3.747 at 2% and 4.604 at 1%.
it.each([
  { gaps: [2.7], leads: false },
  { gaps: [2.9], leads: true },
  { gaps: [0, 0, 4.5, 0, 0], leads: false },
  { gaps: [0, 0, 4.7, 0, 0], leads: true },
  { gaps: [0, 3.7, 3.7, 0, 0], leads: false },
  { gaps: [0, 3.8, 3.8, 0, 0], leads: true },
])('k leads among m sizes must each be significant at k/m of five percent: $gaps', ({ gaps, leads }) => {
  expect(rankCurves(designsWith(gaps), 'more')?.ranks).toHaveLength(leads ? 2 : 1);
});

it('a lead at the run’s own size needs no correction', () => {
  expect(rankCurves(designsWith([0, 0, 2.9, 0, 0]), 'more', 3)?.ranks).toHaveLength(2);
});

it.each([
  { gaps: [-4.5, 0, 0, 0, 9], crosses: false },
  { gaps: [-4.7, 0, 0, 0, 9], crosses: true },
])('a crossing needs a corrected lead on both sides: $gaps', ({ gaps, crosses }) => {
  const [noisy, zero] = designsWith(gaps);
  expect(doCross(noisy, zero)).toBe(crosses);
});
