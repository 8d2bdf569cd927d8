/** The results of one compared run over its seeds, as a sentence reads them. */
import { bisectRight } from 'd3';
import type { Reading } from '../../content/examples/answer.ts';
import type { MetricSeries } from '../../engine/contract/session.ts';
import type { Rules } from '../judge.ts';
import type { Scores } from '../scores.ts';
import { seriesOf } from './series.ts';
import { chartMetric } from './chartMetric.ts';
import { curveOf } from './lines.ts';
import { metricOfChart, RATE_PREFIX } from '../../document/presentation.ts';
import { combineReadings, type Figure, missingFigure, readSeed } from './figure.ts';
import type { MetricInfo } from '../../engine/contract/frame.ts';
import type { Compared } from '../../analysis/studies/scaling/experiment.ts';
import { leftOutOfTraffic, readLeftOut, type Served } from '../../analysis/statistics/leftOut.ts';

type Described = Pick<MetricInfo, 'label' | 'unit' | 'better' | 'kind' | 'leavesOut'>;

export interface SeedResults {
  read(chart: string): Figure;
  describe(chart: string): Described | undefined;
  during?(from: number, to: number): SeedResults;
  when?(...args: Parameters<Reading['when']>): SeedResults;
  curve?: { target?: number };
  /** The chart whose value the experiment plots as it is, if there is one, with the measure's name and rules. */
  measure?: { chart: string; label: string; rules: Rules; compared: Compared; target: Scores['target'] };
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
    results.describe(chart)?.leavesOut ?? leftOutOfTraffic(metricOfChart(chart)),
    (id) => results.read(id).value,
  );

interface Period {
  horizon: number;
  /** The charts' trailing window, in which `when` looks for its level. */
  window?: number;
  /** The times of live changes, at which means start again. */
  changes: readonly number[];
  from?: number;
  /** By seed: the time to read, or undefined if it has none. Default: the horizon. */
  ends?: readonly (number | undefined)[];
}

function rateBetween(seed: MetricSeries, metric: string, from: number, to: number): number {
  const totals = seriesOf(seed, metric);
  if (!totals) return NaN;
  const { times, values } = totals;
  const [first, last] = [from, to].map((time) => Math.max(0, bisectRight(times, time) - 1));
  return (values[last] - values[first]) / (times[last] - times[first]);
}

export function resultsOfSeries(seeds: readonly MetricSeries[], period: Period): SeedResults {
  const { horizon, window, changes, from = 0, ends = seeds.map(() => horizon) } = period;
  // A mean starts again at the beginning of the period, as it does at a change.
  const restarts = from > 0 ? [...changes, from].sort((a, b) => a - b) : changes;

  function readOne(seed: MetricSeries, chart: string, time?: number): ReturnType<typeof readSeed> {
    if (time === undefined || seed.unfinished?.includes(chart)) return missingFigure;
    if (chart.startsWith(RATE_PREFIX))
      return { ...missingFigure, value: rateBetween(seed, metricOfChart(chart), from, time) };
    const reading = readSeed(seed, chart, { time, horizon, window: 0, changes: restarts }, seeds.length);
    return reading.spansChange && from > 0 ? missingFigure : reading;
  }

  return {
    deadline: seeds.some(({ finished }) => finished) ? undefined : horizon,
    read: (chart) => combineReadings(seeds.map((seed, i) => readOne(seed, chart, ends[i]))),
    describe: (chart) => chartMetric(seeds[0].metrics, chart),
    during: (start, end) => resultsOfSeries(seeds, { ...period, from: start, ends: seeds.map(() => end) }),
    when(chart, { atLeast = -Infinity, atMost = Infinity, from: start = from }) {
      const reached = seeds.map((seed) => {
        const line = curveOf(seed, { chart, horizon, window, changes });
        return line?.times.find((time, i) => time >= start && line.y[i] >= atLeast && line.y[i] <= atMost);
      });
      return resultsOfSeries(seeds, { ...period, ends: reached });
    },
  };
}
