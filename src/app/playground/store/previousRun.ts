import type { PlaygroundDocument, RunSpec } from '../../../content/schema/document.ts';
import type { MetricSeries } from '../../../engine/contract/session.ts';
import type { LiveSession } from '../../session/liveSession.ts';

/** A run shorter than this share of the timeline is one step of a slider drag, and not worth comparing with. */
const MIN_SHARE = 0.04;

/** What the charts showed before the latest change or reset. */
export interface PreviousRun extends RunSpec {
  seeds: readonly MetricSeries[];
  /** The time that it had reached. Beyond that, it is drawn only up to the playhead. */
  until: number;
}

interface CurrentRun {
  session: LiveSession | null;
  document: PlaygroundDocument;
  /** The length of the timeline in seconds. */
  horizon: number;
}

/** The run to draw in grey once the current one is replaced. `seeds` are its background runs, if it has any. */
export function keepAsPrevious(
  { session, document, horizon }: CurrentRun,
  seeds: readonly MetricSeries[],
  older: PreviousRun | null,
): PreviousRun | null {
  if (!session) return older;
  const secondsPlayed = session.data.end - (document.view.start ?? 0);
  if (secondsPlayed < MIN_SHARE * horizon) return older;
  const { recording, end, finished } = session.data;
  const own = { metrics: recording.metrics, series: recording.series, seconds: end, finished };
  const { scenario, commands } = document;
  return { scenario, commands, seeds: seeds.length > 1 ? seeds : [own], until: end };
}
