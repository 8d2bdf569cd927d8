/**
 * The text that the command line prints at the end of a study. A cell is one design at one set of parameter values,
 * and a row is one run of a cell with one seed. `summarizeStudy` is the entry point.
 */
import { markBound } from '../../../analysis/statistics/leftOut.ts';
import {
  declaredDirection,
  hasMetric,
  metricsOf,
  resolveMetricId,
} from '../../../analysis/studies/metrics.ts';
import { leftOutOfRows } from '../../../analysis/studies/leftOut.ts';
import { plan, sampleCells, scenarioOf } from '../../../analysis/studies/plan.ts';
import type { Cell, Row, Study } from '../../../analysis/studies/study.ts';
import { formatFixed } from '../../../engine/contract/format.ts';
import type { Scenario } from '../../../engine/contract/scenario.ts';
import { completeScenario } from '../../../engine/scenario/parse.ts';
import { guessKind } from '../../../input/measurements/names.ts';
import { describeParameters, describeVerdict } from '../../../analysis/statistics/scaling/describe.ts';
import { fitIfPossible } from '../../../analysis/statistics/scaling/fit.ts';
import { type Border, bordersOf, finer } from '../../../analysis/studies/findings/borders.ts';
import { estimate } from '../../../analysis/statistics/interval.ts';
import { type Point, pointOf } from '../../../analysis/studies/point.ts';
import { countAgents, readStudyCurve } from '../../package/studyCurve.ts';
import { DEFAULT_DESIGN, type DesignLabels } from '../../package/studyOptions.ts';
import { abbreviate, formatColumns, formatInterval } from './columns.ts';
import { describeMetric, listModules, sharedItems } from './labels.ts';
import { describeEnd } from './messages.ts';
import { describeLeftOutOfStudy } from '../../package/leftOut.ts';

const sampleScenarios = (study: Study, cells: readonly Cell[]): Scenario[] =>
  sampleCells(cells).map((cell) => completeScenario(scenarioOf(study, cell)));

/** Explains the design and metric ids of a summary, and names the modules that all its rows share. */
function studyLegend(study: Study, cells: readonly Cell[], labels: DesignLabels): string[] {
  const scenarios = sampleScenarios(study, cells);
  const available = scenarios.map(metricsOf);
  const metrics = study.measure.flatMap((name) => {
    const all = available.find((one) => hasMetric(name, [...one.keys()]));
    const metric = all?.get(resolveMetricId(name, [...all.keys()]));
    return metric ? `Metric ${name}: ${describeMetric(metric)}` : [];
  });
  const modules = sharedItems(scenarios.map(listModules));
  return [
    ...[...labels].map(([id, label]) => `Design ${id}: ${label}`),
    ...metrics,
    ...(modules.length > 0 ? [`All runs: ${modules.join(', ')}`] : []),
  ];
}

const designLabel = (design: string): string => (design === DEFAULT_DESIGN ? 'default' : design);

/** A cell's value of a varied path, and the number of agents that ran if the topology rounded it. */
function formatVaried(study: Study, cell: Cell, path: string): string {
  const value = cell.values[path];
  const ran = path === 'agents' ? countAgents(study, cell) : value;
  return value === undefined || ran === value
    ? abbreviate(String(value ?? ''))
    : `${String(value)} (ran ${String(ran)})`;
}

/** There is no mean unless every run has a value. That of the others, such as the runs that finished, would be biased. */
function formatMean(rows: readonly Row[], metric: string, isBinary: boolean): string {
  const values = rows.map(({ measures }) => measures[metric]).filter(Number.isFinite);
  if (values.length === rows.length) return formatInterval(estimate(values, isBinary));
  return values.length > 0 ? `– (no value in ${rows.length - values.length})` : '–';
}

/** The work that was not served, and then one line per point and design, followed by transitions and scaling laws. */
export function summarizeStudy(study: Study, rows: readonly Row[], labels: DesignLabels): string {
  const { cells, shares: percentMetrics } = plan(study);
  // Percentages that are always 0 or 100 get a binomial interval. A share of lost work is of many pieces in each run.
  const isShareOfWork = (name: string): boolean =>
    Boolean(study.leavesOut?.some(({ metric }) => metric === name));
  const binaryMetrics = percentMetrics.filter(
    (name) => !isShareOfWork(name) && rows.every(({ measures }) => [0, 100].includes(measures[name])),
  );
  // Run numbers go through all cells for one seed, and then for the next.
  const groups = cells
    .map((cell, i) => ({ cell, group: rows.filter(({ run }) => run % cells.length === i) }))
    .filter(({ group }) => group.length > 0);
  const paths = [...new Set(cells.flatMap(({ values }) => Object.keys(values)))];
  const lines = groups.map(({ cell, group }) => [
    ...paths.map((path) => formatVaried(study, cell, path)),
    designLabel(cell.design),
    String(group.length),
    countEnds(group),
    ...study.measure.map((name) =>
      markBound(formatMean(group, name, binaryMetrics.includes(name)), {
        leftOut: leftOutOfRows(study, name, group),
      }),
    ),
  ]);
  const table = formatColumns([[...paths, 'design', 'seeds', 'ended', ...study.measure], ...lines]);
  const points = groups.map(({ group }) => pointOf(study, group, binaryMetrics));
  return [
    ...describeLeftOutOfStudy(study, rows).map((sentence) => `${sentence}\n`),
    table,
    'Values are mean ± 95% confidence interval.',
    ...studyLegend(study, cells, labels),
    ...describeTransitions(study, cells, points),
    ...describeScaling(
      study,
      groups.flatMap(({ group }) => group),
      percentMetrics,
    ),
  ].join('\n');
}

/** How the runs ended, such as "converged 18, cut short 2". */
function countEnds(rows: readonly Row[]): string {
  const byEnd = Map.groupBy(rows, ({ ended }) => ended);
  return byEnd.size === 1
    ? describeEnd(rows[0].ended)
    : [...byEnd].map(([ended, { length }]) => `${describeEnd(ended)} ${length}`).join(', ');
}

/** Where the result changes, if exactly one parameter is varied. */
function describeTransitions(study: Study, cells: readonly Cell[], points: readonly Point[]): string[] {
  const [outcome] = study.measure;
  const [axis, ...others] = Object.entries(study.vary);
  if (!axis || others.length > 0) return [];
  const [path, values] = axis;
  const better = declaredDirection(outcome, sampleScenarios(study, cells)) ?? 'more';
  const borders = bordersOf(points, values, better);
  if (borders.length === 0) return [];
  const where = ({ from, to }: Border): string =>
    `Between ${path} ${abbreviate(String(from))} and ${abbreviate(String(to))},`;
  // At a 'border' the best design changes. At a 'cliff' one design's result jumps.
  const sentences = borders.map((border) =>
    border.kind === 'border'
      ? `${where(border)} the design with the ${better === 'more' ? 'highest' : 'lowest'} ${outcome} changes from "${border.sides[0]}" to "${border.sides[1]}".`
      : `${where(border)} ${outcome} of "${designLabel(border.sides[0])}" changes most.`,
  );
  const more = finer(values, borders);
  const hint = more.length > values.length ? [`To refine: --vary ${path}=${more.map(String).join(',')}`] : [];
  return ['', ...sentences, ...hint];
}

/** The cells for one metric of one design: its exponent, the interval and the best law. Null without a fit. */
function tabulateFit(study: Study, rows: readonly Row[], design: string, metric: string): string[] | null {
  const { pairs } = readStudyCurve(
    study,
    rows.filter((row) => row.design === design),
    'agents',
    metric,
  );
  const fit = fitIfPossible(pairs, guessKind(metric.split('.').at(-1) ?? metric));
  if (!fit?.exponent) return null;
  const { value, low, high } = fit.exponent;
  const details = describeParameters(fit).filter((phrase) => !phrase.startsWith('exponent'));
  const law = [describeVerdict(fit), ...details].join('; ');
  return [
    designLabel(design),
    metric,
    `n^${formatFixed(value)}`,
    `${formatFixed(low)} to ${formatFixed(high)}`,
    law,
  ];
}

/** Fits how each metric scales with the number of agents, given at least three sizes. Percentages are left out. */
function describeScaling(study: Study, rows: readonly Row[], percentMetrics: readonly string[]): string[] {
  const { vary, measure } = study;
  if (Object.keys(vary).join() !== 'agents') return [];
  const designs = [...new Set(rows.map(({ design }) => design))];
  const metrics = measure.filter((name) => !percentMetrics.includes(name));
  const lines = designs
    .flatMap((design) => metrics.map((metric) => tabulateFit(study, rows, design, metric)))
    .filter((line) => line !== null);
  return lines.length > 0
    ? ['', formatColumns([['design', 'metric', 'scaling', 'exponent 95% CI', 'best fit'], ...lines])]
    : [];
}
