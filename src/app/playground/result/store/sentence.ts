import { bisectRight } from 'd3';
import type { PlaygroundDocument } from '../../../../content/documents/document.ts';
import {
  comparisonStatements,
  environmentStatements,
  type Reading,
  type ResultStatement,
  resultStatements,
  TIE_FACTOR,
} from '../../../../content/examples/results.ts';
import type { MetricInfo } from '../../../../engine/contract/frame.ts';
import type { MetricSeries } from '../../../../engine/contract/session.ts';
import { formatCount, formatNumber, formatReading, formatTime } from '../../../common/format.ts';
import { chartMetric, combineSeeds, countedNoun, curveUntil } from '../../store/curves.ts';
import { runLabels } from '../../store/differences.ts';
import type { Catalog } from '../../store/parameters.ts';
import { chartsOf, exampleOf, findExampleRuns, RATE_PREFIX } from '../../store/presentation.ts';

export interface ResultInput {
  catalog: Catalog;
  document: PlaygroundDocument;
  /** The seeds of the current run and then of each pinned run, which may have none yet. */
  runs: readonly (readonly MetricSeries[])[];
  time: number;
  horizon: number;
  /** Reads a metric of the current run at exactly `time`, which its latest sample can lag behind. */
  readCurrent?(metric: string): number;
}

/** Keeps a number and its unit on one line. */
const keepTogether = (quantity: string): string => quantity.replace(' ', '\u00a0');

/** The example's own wording, as long as the runs are still those that it names. */
function findExampleStatement(catalog: Catalog, document: PlaygroundDocument): ResultStatement | undefined {
  const example = exampleOf(document);
  if (!example || !document.pinned.every(({ linked }) => linked)) return undefined;
  // Editing a pinned run makes it the first.
  const order = findExampleRuns(catalog, document);
  if (order.length !== 1 + document.pinned.length || order.includes(-1)) return undefined;
  return (...runs) => resultStatements[example.id](...order.map((index) => runs[index]));
}

/**
 * States one metric: its value in a single run, or which of several runs is best. Its label need not be a noun.
 * The value is "at" a moment, since "after" would suggest that a trailing window covers the whole run.
 */
function createGenericStatement({ id, label, better }: MetricInfo, counter?: MetricInfo): ResultStatement {
  const noun = counter && countedNoun(counter);
  const describeMoment = (run: Reading): string =>
    noun ? keepTogether(`${noun} ${formatNumber(Math.floor(run.value(counter.id)))}`) : run.time;
  return (...runs) => {
    if (runs.length === 1) return `${label}: ${runs[0].text(id)} at ${describeMoment(runs[0])}.`;
    if (!better) return undefined;
    const sign = better === 'more' ? -1 : 1;
    const [best, next] = runs.toSorted((a, b) => sign * (a.value(id) - b.value(id)));
    const [first, second] = [best.value(id), next.value(id)];
    const isClear = Math.abs(first - second) > (TIE_FACTOR - 1) * Math.min(Math.abs(first), Math.abs(second));
    return isClear ? `${label}: “${best.label}” now does best.` : `${label}: no run is clearly best now.`;
  };
}

/** The latest time up to `time` for which every run has a sample, so that none is read ahead of another. */
function findCommonTime({ runs, time }: ResultInput): number {
  const latest = runs
    .flat()
    .filter(({ finished, seconds }) => !finished || seconds > time)
    .map(({ series: { times } }) => times[bisectRight(times, time) - 1] ?? 0);
  return Math.min(time, ...latest);
}

/** The result at a time in one sentence, or an empty text if there is nothing sound to say. */
export function stateResult(input: ResultInput): string {
  const { catalog, document, runs, horizon } = input;
  const readCurrent = runs.length === 1 && runs[0].length === 1 ? input.readCurrent : undefined;
  const time = readCurrent ? input.time : findCommonTime(input);
  if (time === 0) return '';
  const { metrics } = runs[0][0];
  const leading = chartsOf(catalog, document)
    .flatMap((chart) => chartMetric(metrics, chart) ?? [])
    .at(0);
  // Several runs reach different counts at one time.
  const counter = runs.length === 1 ? metrics.find(({ id }) => id === document.view.xAxis) : undefined;
  const statement =
    findExampleStatement(catalog, document) ??
    (runs.length === 1 ? environmentStatements : comparisonStatements)[document.scenario.environment.id] ??
    (leading && createGenericStatement(leading, counter));
  const labels = runLabels(catalog, document);
  const noun = counter && countedNoun(counter);
  let isComplete = true;
  const readings = runs.map((seeds, index): Reading => {
    const read = (chart: string): number => {
      const curve = combineSeeds(seeds, { chart, horizon, until: time, window: document.view.window });
      if (readCurrent && curve && !curve.span && !chart.startsWith(RATE_PREFIX)) return readCurrent(chart);
      return (curve && curveUntil(curve, time).y.at(-1)) ?? NaN;
    };
    const value = (chart: string): number => {
      const result = read(chart);
      isComplete &&= Number.isFinite(result);
      return result;
    };
    const moment = noun ? formatCount(Math.floor(value(counter.id)), noun) : formatTime(time, horizon, 2);
    return {
      label: labels[index],
      time: keepTogether(moment),
      has: (chart) => Number.isFinite(read(chart)),
      isCharted: (chart) => chartsOf(catalog, document).includes(chart),
      value,
      text: (chart) =>
        keepTogether(formatReading(value(chart), chartMetric(seeds.at(0)?.metrics ?? [], chart)?.unit, 2)),
    };
  });
  const sentence = statement?.(...readings);
  return isComplete && sentence ? sentence : '';
}
