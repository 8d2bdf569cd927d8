import { isFinished } from '../../analysis/studies/scaling/curve.ts';
import { explainMissing } from '../../analysis/studies/scaling/shortfalls.ts';
import type { CurveLayer } from '../answer.ts';
import { capitalize } from '../../document/format.ts';
import type { ScalingSetup } from '../points/setup.ts';
import type { SimulatedCurve } from './reading.ts';

/** A longer note would take a second line. */
const MAX_NOTE_LENGTH = 50;

function listUnfinished({ samples, failing }: SimulatedCurve): number[] {
  const stopped = samples.filter((sample) => !isFinished(sample)).map(({ at }) => Number(at));
  return [...new Set([...stopped, ...failing.map(({ n }) => n)])];
}

/** Why a curve lacks points, as clauses. The crosses say where. */
export function listReasons({ axis }: ScalingSetup, { variant, samples, failing }: SimulatedCurve): string[] {
  const { measure, scenario } = variant;
  const reasons = failing.length > 0 ? [`a larger share ${measure.leavesOut?.clause}`] : [];
  if (samples.every(isFinished)) return reasons;
  return [...reasons, explainMissing(measure, samples, axis.path, Boolean(scenario.learner))];
}

/** Marks the sizes up to `reach` whose runs fail or have no result. The note gives the reason, if there is just one. */
export function markUnfinished(
  setup: ScalingSetup,
  curves: readonly SimulatedCurve[],
  reach = Infinity,
): CurveLayer[] {
  const sizes = curves
    .flatMap((curve) => listUnfinished(curve).map((x) => ({ x, colour: curve.colour })))
    .filter(({ x }) => x <= reach);
  if (sizes.length === 0) return [];
  const [reason, ...others] = new Set(curves.flatMap((curve) => listReasons(setup, curve)));
  const isPartial = curves.some(({ samples }) =>
    samples.some((sample) => !isFinished(sample) && sample.outcomes.some((outcome) => outcome !== null)),
  );
  const note = capitalize(`${isPartial ? 'in some runs, ' : ''}${reason}.`);
  const isBrief = others.length === 0 && note.length <= MAX_NOTE_LENGTH;
  return [
    {
      kind: 'unfinished',
      sizes,
      note: isBrief ? note : 'Here, runs fail or do not finish.',
    },
  ];
}
