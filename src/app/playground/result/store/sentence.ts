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
import { formatCount, formatNumber, formatReading, formatTime } from '../../../common/format.ts';
import { countedNoun } from '../../store/curves.ts';
import { runLabels } from '../../store/differences.ts';
import type { Catalog } from '../../store/parameters.ts';
import { chartsOf, exampleOf, findExampleRuns } from '../../store/presentation.ts';
import type { Snapshot } from './snapshot.ts';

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

/** The result in one sentence. It is empty if there is nothing sound to say, and null while a figure in it is stale. */
export function stateResult(catalog: Catalog, snapshot: Snapshot): string | null {
  const { document, time, horizon, runs } = snapshot;
  if (time === 0) return '';
  const charts = chartsOf(catalog, document);
  const leading = charts.flatMap((chart) => snapshot.describe(0, chart) ?? []).at(0);
  // Several runs reach different counts at one time.
  const counter = runs.length === 1 ? snapshot.describe(0, document.view.xAxis ?? '') : undefined;
  const statement =
    findExampleStatement(catalog, document) ??
    (runs.length === 1 ? environmentStatements : comparisonStatements)[document.scenario.environment.id] ??
    (leading && createGenericStatement(leading, counter));
  const labels = runLabels(catalog, document);
  const noun = counter && countedNoun(counter);
  let isComplete = true;
  let isStale = runs[0].isRecomputing;
  const readings = runs.map((_, run): Reading => {
    const read = (chart: string): number => {
      const figure = snapshot.read(run, chart);
      isStale ||= figure.isStale;
      return figure.value;
    };
    const value = (chart: string): number => {
      const result = read(chart);
      isComplete &&= Number.isFinite(result);
      return result;
    };
    const moment = noun ? formatCount(Math.floor(value(counter.id)), noun) : formatTime(time, horizon, 2);
    return {
      label: labels[run],
      time: keepTogether(moment),
      has: (chart) => Number.isFinite(read(chart)),
      isCharted: (chart) => charts.includes(chart),
      value,
      text: (chart) => keepTogether(formatReading(value(chart), snapshot.describe(run, chart)?.unit, 2)),
    };
  });
  const sentence = statement?.(...readings);
  if (isStale) return null;
  return isComplete && sentence ? sentence : '';
}
