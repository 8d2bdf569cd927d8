/** The few points of the curves that an answer with `reads` needs. They are known long before the whole curves. */
import type { Study } from '../analysis/studies/study.ts';
import { lineupOf } from '../document/lineup.ts';
import { onlyAt, type SimulatedCurve } from './curves/reading.ts';
import { type Place, placeRuns, studiesAt } from './curves/scores.ts';
import { isOwnExperiment, type ScalingSetup } from './points/setup.ts';
import { isRebuilt } from './runs/sentence.ts';

export interface Dots {
  /** The dot of each of the example's runs, in its order. */
  designs: readonly Place[];
  /** Those, and any further point that the answer reads. */
  places: readonly Place[];
}

/** Undefined if the example's words read whole curves, or are not about these runs. */
export function planDots(setup: ScalingSetup): Dots | undefined {
  const { catalog, document, axis } = setup;
  const { answer, order } = lineupOf(catalog, document);
  const reads = answer?.reads;
  const runs = reads && isOwnExperiment(setup) && !isRebuilt(catalog, document) && placeRuns(setup);
  if (!runs) return undefined;
  const designs = order.map((run) => runs[run]);
  if (reads === 'dots' || !axis.values.includes(reads.dotsAnd.at)) return { designs, places: designs };
  const { design, at } = reads.dotsAnd;
  return { designs, places: [...designs, { line: designs[design].line, at }] };
}

export function dotStudies(setup: ScalingSetup): Study[] | undefined {
  const dots = planDots(setup);
  return dots && studiesAt(setup, dots.places);
}

/** A curve for each design, with only the points that are read, so that later points cannot change the words. */
export const cutToDots = (curves: readonly SimulatedCurve[], { designs, places }: Dots): SimulatedCurve[] =>
  designs.map(({ line, at }) => {
    const values = places.filter((place) => place.line === line).map((place) => place.at);
    return { ...onlyAt(curves[line], ...values), dotAt: at };
  });
