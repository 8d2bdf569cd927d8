import { formatQuantity } from '../../../engine/contract/format.ts';
import type { Bounded } from '../../../analysis/statistics/regression.ts';
import { formatCost, formatDuration, formatInteger, UNKNOWN } from '../../../extras/traces/display.ts';
import {
  describePilot,
  describeServer,
  LIMITS_OF_PREDICTION,
  listLawColumns,
} from '../../../extras/traces/workflow/describe.ts';
import type { WorkflowReport } from '../../package/workflow.ts';
import { formatColumns } from './columns.ts';

function predictionTable({ prediction, settings, widths, server }: WorkflowReport): string {
  const row = (label: string, figure: Bounded | null, format: (value: number) => string): string[] =>
    figure && !Number.isNaN(figure.value)
      ? [label, format(figure.value), `${format(figure.low)} to ${format(figure.high)}`]
      : [label, UNKNOWN, ''];
  const stated = Object.entries(settings)
    .filter(([key]) => key !== 'width' || widths.length > 0)
    .map(([key, value]) => `${key}=${value}`);
  const table = formatColumns([
    [
      'Per run',
      ...(prediction.assumesSharing
        ? ['If copies repeat nothing', 'Possible range']
        : ['Predicted', server ? 'Possible range' : '95% interval']),
    ],
    row('Median time', prediction.medianSeconds, formatDuration),
    row('95th percentile', prediction.p95Seconds, formatDuration),
    row('Mean tokens', prediction.meanTokens, formatInteger),
    row('Mean cost', prediction.meanDollars, formatCost),
    ...(prediction.failedShare.high > 0
      ? [row('Failed runs', prediction.failedShare, (share) => formatQuantity(100 * share, '%'))]
      : []),
  ]);
  return `Prediction for ${stated.join(', ') || 'the recorded settings'}\n${table}`;
}

export function formatWorkflow(report: WorkflowReport): string {
  const { nodes, runs, widths, settings, server, p95Reason } = report;
  const columns = listLawColumns(nodes);
  const rows = nodes.map((node) => columns.map(({ key }) => node[key]));
  const laws = formatColumns([columns.map(({ label }) => label), ...rows], false);
  return [
    predictionTable(report),
    ...(p95Reason ? [p95Reason] : []),
    `${describePilot(runs, widths, settings.work)} The laws are per call; check that their terms make sense.\n${laws}`,
    ...(server ? [describeServer(server)] : []),
    LIMITS_OF_PREDICTION,
  ].join('\n\n');
}
