/** The text that `murmuration run` prints: a table of metrics with a column per run, what was run, and warnings. */
import { summarizeReport } from '../../../input/report.ts';
import { type Measure, metricsOf } from '../../../analysis/studies/metrics.ts';
import type { RunDetails, RunReport } from '../../package/run.ts';
import { designsAt, selectedDesign } from '../../../content/questions/setting.ts';
import { formatColumns } from './columns.ts';
import { describeMetric, listModules, sharedItems } from './labels.ts';
import { describeEnd } from './messages.ts';

const labelOf = ({ label }: RunDetails): string => label ?? 'Main run';

/** At least six significant digits. Scripts read this column, so it has no separators and an ASCII minus. */
function formatSummaryValue(value = Number.NaN): string {
  if (Number.isNaN(value)) return '–';
  return String(Math.abs(value) >= 1e6 ? Math.round(value) : Number(value.toPrecision(6)));
}

const collectMetrics = (runs: readonly RunDetails[]): Map<string, Measure> =>
  new Map(runs.flatMap(({ scenario }) => [...metricsOf(scenario)]));

function nameColumn(run: RunDetails, isAlone: boolean): string {
  const { ended, stoppedAt } = run.outcome;
  const name = isAlone ? 'value' : labelOf(run);
  return stoppedAt === undefined
    ? name
    : `${name} (${ended === 'events' ? 'cut short' : 'stopped'} at ${formatSummaryValue(stoppedAt)} s)`;
}

function formatMetrics(runs: readonly RunDetails[]): string {
  return formatColumns([
    ['metric', ...runs.map((run) => nameColumn(run, runs.length === 1)), 'description'],
    ...[...collectMetrics(runs)].map(([name, metric]) => [
      name,
      ...runs.map(({ outcome }) => formatSummaryValue(outcome.measures[name])),
      describeMetric(metric),
    ]),
  ]);
}

/** Defines the main metrics, whose labels alone can mislead: Coverage is that of the latest update only. */
function defineMainMetrics(runs: readonly RunDetails[]): string[] {
  return [...collectMetrics(runs)].flatMap(([name, { primary, help }]) =>
    primary && help ? `Metric ${name}: ${help}` : [],
  );
}

function describeDesign({ source }: RunReport): string[] {
  if (!source) return [];
  const { question, setting } = source;
  const design = selectedDesign(question, setting);
  const others = designsAt(question, setting.at)
    .filter(({ id }) => id !== design.id)
    .map(({ id, label }) => `  ${label}: murmuration run "${question.id}?side=${id}"`);
  return [
    `Question: ${question.title}`,
    `Design: ${design.label}`,
    ...(others.length > 0 ? ['Other designs, with default settings:', ...others] : []),
  ];
}

/** The size and modules that all runs share, then those of each run. */
function describeScenarios(runs: readonly RunDetails[]): string[] {
  // An imported graph sets the number of agents.
  const settings = runs.map(({ scenario, imports }) => [
    `agents=${imports.find(({ counts }) => 'nodes' in counts)?.counts.nodes ?? scenario.agents}`,
    ...listModules(scenario),
  ]);
  const shared = sharedItems(settings);
  const differences = runs.flatMap((run, i) => {
    const own = settings[i].filter((setting) => !shared.includes(setting));
    return own.length > 0 ? `  ${labelOf(run)}: ${own.join(', ')}` : [];
  });
  return [`Scenario: ${shared.join(', ')}`, ...differences];
}

/** The metrics, followed by what was run and how it ended. */
export function summarizeRun(report: RunReport): string {
  const { runs } = report;
  const ends = runs.map(
    ({ label, outcome }, i) =>
      `${i === 0 ? 'Ended' : `${label} ended`}: ${describeEnd(outcome.ended)}, seed ${outcome.seed}`,
  );
  return [
    formatMetrics(runs),
    '',
    ...defineMainMetrics(runs),
    ...describeDesign(report),
    ...describeScenarios(runs),
    ...ends,
  ].join('\n');
}

/** A warning that all runs share is listed once; any other names its run. */
export function runMessages({ outcome, runs }: RunReport): { notices: string[]; warnings: string[] } {
  const imports = runs.flatMap((run) => run.imports.map(summarizeReport));
  const notices = [...new Set([...(outcome.notices ?? []), ...imports])];
  const byRun = runs.map((run) => run.outcome.warnings ?? []);
  const shared = sharedItems(byRun);
  // The report's warnings are those of the main run, and others that concern no single run.
  const general = (outcome.warnings ?? []).filter((warning) => !byRun[0].includes(warning));
  const specific = runs.flatMap((run, i) =>
    byRun[i].filter((warning) => !shared.includes(warning)).map((warning) => `${labelOf(run)}: ${warning}`),
  );
  return {
    notices,
    warnings: [...shared, ...specific, ...general].filter((warning) => !notices.includes(warning)),
  };
}
