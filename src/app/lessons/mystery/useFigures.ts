import { mean } from 'd3';
import { figureStudy, scenarioOfCase, sealInside } from '../../../content/mysteries/mystery.ts';
import type { Scenario } from '../../../engine/contract/scenario.ts';
import type { StoredResult } from '../../../findings/points/measurement.ts';
import { useMeasurements } from '../../views/sweep/useMeasurements.ts';
import type { Inquiry } from './store/documents.ts';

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
  const own = useMeasurements([
    studyOf(scenarioOfCase(drawn), tried),
    ...(repaired ? [studyOf(scenarioOfCase(drawn, agents, repaired))] : []),
    figureStudy(mystery, mystery.scenario),
  ]).results;
  // The healthy curve waits for the figures that the question needs.
  const [healthy] = useMeasurements(
    [figureStudy(mystery, mystery.scenario, mystery.sizes)],
    true,
    'curve',
  ).results;
  const read =
    (result?: StoredResult): FigureAt =>
    (size) => {
      const outcomes = result?.samples.find(({ at }) => at === size)?.outcomes;
      return outcomes?.length === mystery.figure.seeds ? (mean(outcomes) ?? NaN) : NaN;
    };
  return {
    healthy: read(healthy),
    broken: read(own[0]),
    repaired: read(repaired && own[1]),
    error: [...own, healthy].find(({ error }) => error)?.error,
  };
}
