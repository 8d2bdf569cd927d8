// Each curve in measured.json names its `points` and gives their `measured` values. Only their order is compared.

import type { Outcome, Experiment } from '../../types.ts';
import measured from './measured.json';
import { simulateCurve } from './simulations.ts';

type Curve = (typeof measured)[number];

/** Pairs of points that were measured at least `minGap` apart but are simulated in another order. */
function findMisorderedPairs(
  { measured: reference, apart: minGap, points }: Curve,
  values: readonly number[],
): string[] {
  const misordered: string[] = [];
  for (const [i, low] of reference.entries())
    for (const [k, high] of reference.entries())
      if (high - low >= minGap && values[k] <= values[i])
        misordered.push(`${points[k]} ahead of ${points[i]}`);
  return misordered;
}

function compareCurve(curve: Curve, tasks: number, seed: number): Outcome | null {
  const values = simulateCurve[curve.id]?.({ limit: tasks, seed });
  if (!values) return null;
  const misordered = findMisorderedPairs(curve, values);
  const formatPoints = (all: readonly number[]): string =>
    all.map((value, i) => `${curve.points[i]} ${Number(value.toPrecision(3))}`).join(', ');
  const verdict =
    misordered.length === 0
      ? 'The order agrees; sizes are not compared.'
      : `Measured but not reproduced: ${misordered.join('; ')}.`;
  return {
    value: values.map((value) => Number(value.toPrecision(4))),
    reps: tasks,
    inOrder: misordered.length === 0,
    reading: `Simulated: ${formatPoints(values)}. Measured: ${formatPoints(curve.measured)}. ${verdict}`,
  };
}

/**
 * Published curves of LLM teams beside simulated ones. The `calibration` curves informed some constants and
 * two mechanisms (one writer at a time, and distributed knowledge). The model was never changed to match the
 * `prediction` curves.
 */
export const curveCases: readonly Experiment[] = measured.map((curve) => ({
  id: `CURVE-${curve.id}`,
  family: curve.set,
  scenario: { points: curve.points, 'smallest difference compared': curve.apart },
  metric: curve.title,
  expected: curve.measured,
  tol: { type: 'order' },
  kind: curve.set === 'calibration' ? 'fitted' : 'published',
  how: 'order',
  source: curve.source,
  note: curve.note ?? '',
  run: ({ reps, seed }) => compareCurve(curve, reps, seed),
}));
