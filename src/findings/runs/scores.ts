/** Reads the score of each compared run for a headline that has no curve behind it. It is the figure that it quotes. */
import { greatest } from 'd3';
import type { PlaygroundDocument } from '../../content/schema/document.ts';
import { contrastOf } from '../../document/givenLabels.ts';
import { exampleOf } from '../../document/links/exampleLink.ts';
import type { Catalog } from '../../document/parameters.ts';
import { chartOfRun, chartsOf, mainFigureOf } from '../../document/presentation.ts';
import { formatReading } from '../../document/format.ts';
import type { Rules } from '../judge.ts';
import { nameDeadline } from '../moment.ts';
import { markWinner, noteTie, type Score, type Scores } from '../scores.ts';
import { leftOutIn, type SeedResults } from './results.ts';
import { listBoundMetrics, markBound, noteLeftOut } from '../../analysis/statistics/leftOut.ts';
import { comparedBy } from '../../analysis/studies/scaling/experiment.ts';

/** One run's final value of a metric, which a sentence has written. */
export interface Quote {
  run: number;
  chart: string;
}

interface Evidence {
  catalog: Catalog;
  document: PlaygroundDocument;
  results: readonly SeedResults[];
  seeds: number;
}

/** The metric that is quoted for the most runs. Without any, or among equals, it is what the page measures. */
function findQuotedChart({ catalog, document }: Evidence, quotes: readonly Quote[]): string | undefined {
  const main = mainFigureOf(document) ?? chartsOf(catalog, document).at(0);
  const countRuns = (chart?: string): number =>
    new Set(quotes.filter((quote) => quote.chart === chart).map(({ run }) => run)).size;
  return greatest([main, ...quotes.map(({ chart }) => chart)], countRuns);
}

/** Only of the metrics that the document or its example names, because the scores ship with the page. */
function readMeans({ document, results }: Evidence, run: number): Score['means'] {
  const { figures = [] } = document.display ?? {};
  const ids = [...figures, ...(exampleOf(document)?.answer.metrics ?? []), ...(document.view.charts ?? [])];
  const bounds = listBoundMetrics(ids.flatMap((id) => results[run].describe(id) ?? []));
  const means = [...ids, ...bounds].map(
    (id) => [id, results[run].read(chartOfRun(document, run, id)).value] as const,
  );
  return Object.fromEntries(means.filter(([, mean]) => Number.isFinite(mean)));
}

/** Undefined for a lone run, or unless every run has a value of that metric. */
export function scoreQuotes(evidence: Evidence, quotes: readonly Quote[]): Scores | undefined {
  const { catalog, document, results, seeds } = evidence;
  const chart = findQuotedChart(evidence, quotes);
  const metric = chart === undefined ? undefined : results[0].describe(chart);
  if (chart === undefined || !metric || results.length < 2) return undefined;
  const figures = results.map((own, run) => own.read(chartOfRun(document, run, chart)));
  if (figures.some(({ value }) => !Number.isFinite(value))) return undefined;

  const { unit, better } = metric;
  const rules: Rules = { better: better ?? 'more', isNeutral: !better, isPercent: unit === '%' };
  const judged = figures.map(({ bySeed = [] }, run) => ({
    outcomes: bySeed.every(Number.isFinite) ? bySeed : [],
    leftOut: leftOutIn(results[run], chartOfRun(document, run, chart)),
  }));
  // Runs that differ only along the curve's axis are one design, so none of them wins.
  const axis = document.view.scaling?.against ?? 'agents';
  const isContest = contrastOf(catalog, document).some((path) => path !== axis);
  const marks = isContest ? markWinner(judged, rules, comparedBy(metric), chart) : [];
  return {
    label: document.display?.labels?.[chart] ?? metric.label,
    unit,
    metric: chart,
    seeds,
    moment: results.every(({ deadline }) => deadline) ? nameDeadline(unit, results[0].deadline) : undefined,
    ...(isContest && noteTie(judged, rules)),
    runs: figures.map(({ value }, run) => ({
      figure: markBound(formatReading(value, unit), judged[run]),
      leftOut: noteLeftOut(judged[run]),
      means: readMeans(evidence, run),
      mark: marks[run],
    })),
  };
}
