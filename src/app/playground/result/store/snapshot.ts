/**
 * A snapshot reads the figures (values of metrics) of all compared runs at one instant and over one window. The live
 * numbers on screen share one, so that they agree. `SnapshotFeed` decides when to take the next.
 */
import { bisectRight } from 'd3';
import type { PlaygroundDocument } from '../../../../content/documents/document.ts';
import type { MetricInfo } from '../../../../engine/contract/frame.ts';
import type { MetricSeries } from '../../../../engine/contract/session.ts';
import { defaultWindow } from '../../../session/trailingWindow.ts';
import { changeTimes, chartMetric } from '../../store/curves.ts';
import { chartOfRun } from '../../store/presentation.ts';
import { type Figure, measureFigure, missingFigure, type SeedSource } from './figure.ts';

/** A live run within this share of the time axis behind the playhead counts as being there. */
const MAX_LIVE_LAG = 0.01;
/** Smaller counts can be checked against the picture, so the feed updates them as soon as they change. */
const MAX_PICTURED_COUNT = 1000;

export interface RunInput {
  /** The seeds that have reached the instant with the present settings. None while the run is recomputed. */
  seeds: readonly (SeedSource & MetricSeries)[];
  /** Why the run stopped early or could not start. */
  error?: string;
}

export interface SnapshotInput {
  document: PlaygroundDocument;
  /** The current run and then each pinned run. */
  runs: readonly RunInput[];
  time: number;
  horizon: number;
  /** True while seeds are still being computed that may move the means far. */
  isProvisional?: boolean;
}

export interface Snapshot extends Pick<SnapshotInput, 'isProvisional'> {
  document: PlaygroundDocument;
  /** Simulated seconds: the playhead, or the latest sample before it that all runs have. */
  time: number;
  horizon: number;
  runs: readonly (Pick<RunInput, 'error'> & { isRecomputing: boolean })[];
  /** `run` is 0 for the current run. `chart` is a full metric id, or its rate. */
  read(run: number, chart: string, minSamples?: number): Figure;
  describe(run: number, chart: string): MetricInfo | undefined;
  /** The small counts that `read` has returned for live runs. The feed watches them, to keep up with the picture. */
  counts: readonly { run: number; metric: string; value: number }[];
}

/** The latest time up to the playhead for which every run has a value, so that none is read ahead of another. */
function findCommonTime({ runs, time, horizon }: SnapshotInput): number {
  // Only a live run's seed has `current`, its values at the playhead. `seconds` is how far a seed is simulated.
  function isKnownAtPlayhead({ current, seconds, finished }: RunInput['seeds'][number]): boolean {
    const isLive = current !== undefined && seconds >= time - MAX_LIVE_LAG * horizon;
    const hasEnded = finished && seconds <= time;
    return isLive || hasEnded;
  }
  // The other seeds are known only at their samples.
  const latestSamples = runs
    .flatMap(({ seeds }) => seeds)
    .filter((seed) => !isKnownAtPlayhead(seed))
    .map(({ series: { times } }) => times[bisectRight(times, time) - 1] ?? 0);
  return Math.min(time, ...latestSamples);
}

/** `shown` keeps the last figures that were up to date, which stand in for stale ones. Pass it to each snapshot. */
export function takeSnapshot(input: SnapshotInput, shown = new Map<string, Figure>()): Snapshot {
  const { document, horizon, isProvisional } = input;
  const time = findCommonTime(input);
  // A live run's values at the playhead do not apply to an earlier common time.
  const seedsOf = (run: number): readonly SeedSource[] =>
    (input.runs.at(run)?.seeds ?? []).map((seed) =>
      time === input.time ? seed : { ...seed, current: undefined },
    );
  const runs = input.runs.map(({ seeds, error }) => ({
    isRecomputing: seeds.length === 0 && !error,
    error,
  }));
  const changes = changeTimes(document).filter((change) => change <= input.time);
  const window = document.view.window ?? defaultWindow(horizon);
  const lastChange = changes.at(-1);
  const sinceChange = lastChange === undefined ? Infinity : time - lastChange;
  const figures = new Map<string, Figure>();
  const counts: Snapshot['counts'][number][] = [];

  function noteCount(run: number, metric: string, { value, span }: Figure): void {
    // Nobody counts moving messages, and their number changes in nearly every frame.
    if (metric === 'world.in-flight') return;
    const [seed] = seedsOf(run);
    const isCount = !span && Number.isInteger(value) && value < MAX_PICTURED_COUNT;
    if (isCount && seed.current && seed.metrics.some(({ id, unit }) => id === metric && !unit))
      counts.push({ run, metric, value });
  }

  function isSampledSinceChange(run: number): boolean {
    const [{ series, finished, seconds }] = input.runs[run].seeds;
    const sampledAt = finished && seconds <= time ? time : series.times[bisectRight(series.times, time) - 1];
    return lastChange === undefined || sampledAt > lastChange;
  }

  function measure(run: number, chart: string, minSamples?: number): Figure {
    const options = { time, horizon, window, changes, minSamples };
    const figure = measureFigure(seedsOf(run), chartOfRun(document, run, chart), options);
    const key = `${run} ${chart}`;
    const last = shown.get(key) ?? missingFigure;
    const hasValue = !Number.isNaN(figure.value);
    // An action recomputes every seed. Falling back to the first few would look like its effect.
    if (isProvisional && figure.seeds < last.seeds && !Number.isNaN(last.value))
      return { ...last, isStale: true };
    // After a change, a window holds only old samples at first, and then too few new ones.
    const hasOnlyOldSamples = hasValue && figure.span !== undefined && !isSampledSinceChange(run);
    const awaitsNewSamples = !hasValue && !Number.isNaN(last.value) && sinceChange < defaultWindow(horizon);
    if (runs.at(run)?.isRecomputing || hasOnlyOldSamples || awaitsNewSamples)
      return { ...(hasValue ? figure : last), isStale: true };
    shown.set(key, figure);
    noteCount(run, chartOfRun(document, run, chart), figure);
    return figure;
  }

  return {
    document,
    time,
    horizon,
    isProvisional,
    runs,
    counts,
    read(run, chart, minSamples) {
      const key = `${run} ${chart} ${minSamples}`;
      const figure = figures.get(key) ?? measure(run, chart, minSamples);
      figures.set(key, figure);
      return figure;
    },
    describe: (run, chart) =>
      chartMetric(seedsOf(run).at(0)?.metrics ?? [], chartOfRun(document, run, chart)),
  };
}
