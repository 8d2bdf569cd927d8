import { formatDuration } from '../../../extras/traces/display.ts';
import { formatSpread, ONE_RUN } from '../../../extras/traces/whatIf/describe.ts';
import type { Saving } from '../../../extras/traces/whatIf/replayer.ts';
import type { ReplayReport } from '../../package/replay.ts';
import { abbreviate, formatColumns } from './columns.ts';

const SHOWN_SAVINGS = 8;

export const formatSavings = (savings: readonly Saving[]): string =>
  formatColumns([
    ['If twice as fast', 'Kind', 'Saves'],
    ...savings
      .slice(0, SHOWN_SAVINGS)
      .map(({ name, kind, copies, seconds, atMost }) => [
        abbreviate(name),
        copies ? `${copies} ${kind}s` : kind,
        formatSpread(seconds, atMost),
      ]),
  ]);

export function formatReplay({ recordedSeconds, prediction, savings }: ReplayReport): string {
  const { value, low, high } = prediction.medianSeconds;
  const saved = Number((recordedSeconds - value).toFixed(3));
  const effect =
    saved === 0 ? 'the same' : `${formatDuration(Math.abs(saved))} ${saved > 0 ? 'less' : 'more'}`;
  const spread = formatSpread(low, high);
  const range = spread === formatDuration(value) ? '' : ` Possible range: ${spread}.`;
  return [
    `Replayed, the run takes ${formatDuration(value)}: ${effect} ${saved === 0 ? 'as' : 'than'} the recorded ${formatDuration(recordedSeconds)}.${range}`,
    formatSavings(savings),
    ONE_RUN,
  ].join('\n\n');
}
