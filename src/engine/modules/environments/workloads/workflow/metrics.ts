/**
 * Metrics of a workflow. A run is one execution of the whole workflow, and a 429 is a provider's rejection of
 * a call over its rate limit.
 */
import type { Metric } from '../../../../contract/metric.ts';
import { percentile } from '../requests/percentiles.ts';
import type { Totals, WorkflowState } from './state.ts';

type Description = Pick<Metric, 'id' | 'label' | 'unit' | 'help' | 'primary'>;

/** NaN before the first run has finished. No setting changes between runs, so a trailing window would only add noise. */
const meanPerRun = (description: Description, total: (totals: Totals) => number): Metric<Totals> => ({
  ...description,
  better: 'less',
  sinceStartOnly: true,
  read: (totals) => total(totals) / totals.runs,
});

const timePercentile = (id: string, label: string, rank: number): Metric<Totals> => ({
  id,
  label,
  unit: 's',
  help: `${100 * rank}th percentile of the time of a run.`,
  better: 'less',
  sinceStartOnly: true,
  read: ({ times, runs }) => (runs > 0 ? percentile(times, rank) : Number.NaN),
});

const timePart = (part: keyof Totals['parts'], label: string, what: string): Metric<Totals> =>
  meanPerRun(
    { id: `time-${part}`, label, unit: 's', help: `The part of the time per run that is ${what}.` },
    ({ parts }) => parts[part],
  );

export const metrics: readonly Metric<WorkflowState>[] = [
  meanPerRun(
    {
      id: 'seconds',
      label: 'Time per run',
      unit: 's',
      help: 'Mean time from the start of a run to its end or failure.',
      primary: true,
    },
    ({ seconds }) => seconds,
  ),
  meanPerRun(
    {
      id: 'tokens',
      label: 'Tokens per run',
      unit: '',
      help: 'Mean input and output tokens of a run’s successful calls.',
      primary: true,
    },
    ({ tokens }) => tokens,
  ),
  meanPerRun(
    { id: 'dollars', label: 'Cost per run', unit: '$', help: 'Mean price of a run’s successful calls.' },
    ({ dollars }) => dollars,
  ),
  timePercentile('p50', 'Median time', 0.5),
  timePercentile('p95', 'p95 time', 0.95),
  {
    id: 'expected',
    label: 'Time by formula',
    unit: 's',
    help: 'The closed form of the mean time per run, where the workflow and its limits have one.',
    read: ({ expected }) => expected,
  },
  timePart('calls', 'Time in calls', 'the average copy of each node on the critical path'),
  timePart('slowest', 'Wait for slowest copy', 'the lag of the slowest copy behind the average one'),
  timePart(
    'queueing',
    'Time added by queueing',
    'added by the provider’s limits, in its queue or in backoff after a 429',
  ),
  timePart('sharing', 'Time added by sharing', 'added by other calls on the same server'),
  timePart('retries', 'Retry time', 'added by failed attempts and the waits after them'),
  timePart('repeats', 'Time in repeats', 'the average copy of each node that runs again'),
  meanPerRun(
    { id: 'calls', label: 'Calls per run', unit: '', help: 'Mean number of attempts that a run starts.' },
    ({ calls }) => calls,
  ),
  meanPerRun(
    {
      id: 'rejections',
      label: '429s per run',
      unit: '',
      help: 'Mean number of times that the provider rejects a call of a run.',
    },
    ({ rejections }) => rejections,
  ),
  meanPerRun(
    {
      id: 'failed',
      label: 'Failed runs',
      unit: '%',
      help: 'Share of runs in which a call ran out of attempts, or of retries after a 429.',
    },
    ({ failed }) => 100 * failed,
  ),
  {
    id: 'runs',
    label: 'Runs finished',
    unit: '',
    help: 'Runs that have ended or failed.',
    read: ({ runs }) => runs,
  },
];
