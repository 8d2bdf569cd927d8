/** Reads the score of each compared run from a question's sweep. */
import { meanOf } from '../../analysis/statistics/interval.ts';
import { formatPlotted } from '../../document/format.ts';
import { markWinner, type Score, type Scores, scoreUnfinished } from '../scores.ts';
import { type SweepTable, findResult, rulesFor } from './comparison.ts';
import type { KeptResult } from './headline.ts';

/**
 * `runs` has the design of each run, or undefined for one that the reader has kept. A design without a run competes
 * too, as in the headline. Undefined if some run has no place on the curve.
 */
export function scoreSweep(
  comparison: SweepTable,
  at: number,
  runs: readonly (string | undefined)[],
  kept: readonly KeptResult[],
): Scores | undefined {
  const { metric } = comparison.sweep;
  const results = comparison.columns.find((column) => column.at === at)?.results ?? [];
  const ranked = results.filter(({ design }) => !design.unranked);
  const rivals = [...ranked, ...kept.filter((run) => run.at === at)];
  const marks = markWinner(
    rivals.map(({ outcomes }) => outcomes),
    rulesFor(metric),
  );
  const scores = runs.flatMap((design, run): Score | [] => {
    const result =
      design === undefined
        ? kept.find(({ colourIndex }) => colourIndex === run)
        : findResult(comparison, design, at);
    if (!result) return [];
    if ('sample' in result && result.unfinished > 0) {
      const { length } = result.sample.outcomes;
      return scoreUnfinished(length - result.unfinished, length);
    }
    return {
      figure: formatPlotted(meanOf(result.outcomes), metric.unit),
      mark: marks[rivals.indexOf(result)],
    };
  });
  if (scores.length < runs.length) return undefined;
  const seeds = results[0].sample.outcomes.length;
  return { label: metric.label, unit: metric.unit, metric: metric.id, seeds, runs: scores };
}
