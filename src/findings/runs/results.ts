/** The results of one compared run over its seeds, as a sentence reads them. */
import { bisectRight } from 'd3';
import type { MetricSeries } from '../../engine/contract/session.ts';
import { seriesOf } from './series.ts';
import { chartMetric } from './chartMetric.ts';
import { metricOfChart, RATE_PREFIX } from '../../document/presentation.ts';
import { combineReadings, type Figure, missingFigure, readSeed } from './figure.ts';
import type { MetricInfo } from '../../engine/contract/frame.ts';
import { readLeftOut, type Served } from '../../analysis/statistics/leftOut.ts';

type Described = Pick<MetricInfo, 'label' | 'unit' | 'better' | 'kind' | 'leavesOut' | 'fallsWith'>;

export interface SeedResults {
  read(chart: string): Figure;
  describe(chart: string): Described | undefined;
  hasFailed?: boolean;
  /** The second at which the runs were stopped, unless some had ended by themselves. */
  deadline?: number;
}

/** A metric that is 100 (%) once a safety property has been violated. */
export const SAFETY_VIOLATED = 'world.broken';

export const noResults: SeedResults = { read: () => missingFigure, describe: () => undefined };

/** The work that a chart's value leaves out in these runs. */
export const leftOutIn = (results: SeedResults, chart: string): Served['leftOut'] =>
  readLeftOut(
    results.describe(chart)?.leavesOut ?? results.describe(chart)?.fallsWith,
    (id) => results.read(id).value,
  );

interface Period {
  horizon: number;
  /** The times of live changes, at which means start again. */
  changes: readonly number[];
}

function rateUntil(seed: MetricSeries, metric: string, to: number): number {
  const totals = seriesOf(seed, metric);
  if (!totals) return NaN;
  const { times, values } = totals;
  const [first, last] = [0, to].map((time) => Math.max(0, bisectRight(times, time) - 1));
  return (values[last] - values[first]) / (times[last] - times[first]);
}

export function resultsOfSeries(seeds: readonly MetricSeries[], { horizon, changes }: Period): SeedResults {
  function readOne(seed: MetricSeries, chart: string): ReturnType<typeof readSeed> {
    if (seed.unfinished?.includes(chart)) return missingFigure;
    if (chart.startsWith(RATE_PREFIX))
      return { ...missingFigure, value: rateUntil(seed, metricOfChart(chart), horizon) };
    return readSeed(seed, chart, { time: horizon, horizon, window: 0, changes }, seeds.length);
  }

  return {
    deadline: seeds.some(({ finished }) => finished) ? undefined : horizon,
    read: (chart) => combineReadings(seeds.map((seed) => readOne(seed, chart))),
    describe: (chart) => chartMetric(seeds[0].metrics, chart),
  };
}
