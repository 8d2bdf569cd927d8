import { mean } from 'd3';
import { figureStudy, healthyStudy, scenarioOfCase, sealInside } from '../../../content/mysteries/mystery.ts';
import type { Scenario } from '../../../engine/contract/scenario.ts';
import type { StoredResult } from '../../../findings/points/measurement.ts';
import type { ShippedCurves } from '../../../findings/points/shipped.ts';
import shippedCurves from '../../../teaching/lessons/curves.json';
import { resultStore } from '../../results/workers.ts';
import { useMeasurements } from '../../views/sweep/useMeasurements.ts';
import type { Inquiry } from './store/documents.ts';

resultStore.addShipped(shippedCurves as unknown as ShippedCurves);

/** A figure by the number of agents. It is NaN until all its runs have finished. */
export type FigureAt = (agents: number) => number;

export interface Figures {
  healthy: FigureAt;
  broken: FigureAt;
  /** With the repair that is applied. */
  repaired: FigureAt;
  error?: string;
}

/** Measures the healthy system at every size, the case at the sizes that were `tried`, and its repair. */
export function useFigures({ drawn, agents, repaired }: Inquiry, tried: readonly number[]): Figures {
  const { mystery } = drawn;
  const studyOf = (scenario: Scenario, sizes?: readonly number[]) =>
    figureStudy(mystery, sealInside(mystery.scenario, scenario), sizes);
  // The figures beside the question come first, and the chart's other dots wait for them.
  const [shown] = useMeasurements([studyOf(scenarioOfCase(drawn, agents, repaired))], true, 'point').results;
  const [broken, healthy] = useMeasurements(
    [studyOf(scenarioOfCase(drawn), tried), healthyStudy(mystery)],
    true,
    'trial',
  ).results;
  const read =
    (result?: StoredResult): FigureAt =>
    (size) => {
      const outcomes = result?.samples.find(({ at }) => at === size)?.outcomes;
      return outcomes?.length === mystery.figure.seeds ? (mean(outcomes) ?? NaN) : NaN;
    };
  return {
    healthy: read(healthy),
    broken: read(broken),
    repaired: read(repaired && shown),
    error: [shown, broken, healthy].find(({ error }) => error)?.error,
  };
}
