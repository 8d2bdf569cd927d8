/**
 * A snapshot reads the figures (values of metrics) of all compared runs at one instant and over one window. The live
 * numbers on screen share one, so that they agree. `SnapshotFeed` decides when to take the next.
 */
import { bisectRight } from 'd3';
import type { PlaygroundDocument } from '../../content/schema/document.ts';
import type { Command } from '../../engine/contract/command.ts';
import type { MetricInfo } from '../../engine/contract/frame.ts';
import type { MetricSeries } from '../../engine/contract/session.ts';
import { defaultWindow } from './trailingWindow.ts';
import { chartMetric } from './chartMetric.ts';
import { restartTimes } from './lines.ts';
import { chartOfRun } from '../../document/presentation.ts';
import { type Figure, measureFigure, missingFigure, type SeedSource } from './figure.ts';

/** A live run within this share of the time axis behind the playhead counts as being there. */
const MAX_LIVE_LAG = 0.01;
/** Smaller counts can be checked against the picture, so the feed updates them as soon as they change. */
const MAX_PICTURED_COUNT = 1000;
/** So can a present share, once it has moved by more than this many points. */
const SHARE_SLACK = 3;

/** One seed of a run, simulated up to `seconds`. Only a live one has `current`, its values at the playhead. */
type Seed = SeedSource & MetricSeries;

export interface RunInput {
  /** The seeds that have reached the instant with the present settings. None while the run is recomputed. */
  seeds: readonly Seed[];
  /** Why the run stopped early or could not start. */
  error?: string;
  /** Why the run on screen has stalled, as its module says. It may yet recover. */
  stall?: string;
  /** The commands that did nothing in the run on screen. */
  failed?: readonly Command[];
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
  runs: readonly (Pick<RunInput, 'error' | 'stall' | 'failed'> & { isRecomputing: boolean })[];
  /** `run` is 0 for the current run. `chart` is a full metric id, or its rate. */
  read(run: number, chart: string): Figure;
  /** The same figure as it was at an earlier time. */
  readEarlier(run: number, chart: string, time: number): Figure;
  /** The same figure since the start, the latest live change or a later time `from`, whatever the window. */
  readSoFar(run: number, chart: string, from?: number): Figure;
  /** The same figure since the second `from`, across any change. Its own `from` tells whether the metric allows that. */
  readFrom(run: number, chart: string, from: number): Figure;
  describe(run: number, chart: string): MetricInfo | undefined;
  /** What `read` has returned that the picture shows too. The feed follows any change, or one beyond `slack`. */
  counts: readonly { run: number; metric: string; value: number; slack?: number }[];
}

/** The time of a seed's latest sample up to `time`. The last sample of a run that has ended stays valid. */
function findSampleTime({ series: { times }, finished, seconds }: Seed, time: number): number {
  if (finished && seconds <= time) return time;
  return times[bisectRight(times, time) - 1] ?? 0;
}

/** The latest time up to the playhead for which every run has a value, so that none is read ahead of another. */
function findCommonTime({ runs, time, horizon }: SnapshotInput): number {
  const isAtPlayhead = ({ current, seconds }: Seed): boolean =>
    current !== undefined && seconds >= time - MAX_LIVE_LAG * horizon;
  const sampled = runs.flatMap(({ seeds }) => seeds).filter((seed) => !isAtPlayhead(seed));
  return Math.min(time, ...sampled.map((seed) => findSampleTime(seed, time)));
}

/** Whether a figure is a small count of a live run, which a viewer can check against the picture. */
function isPicturedCount(seed: Seed, metric: string, { value, span }: Figure): boolean {
  // Nobody counts moving messages, and their number changes in nearly every frame.
  if (metric === 'world.in-flight') return false;
  if (span || !Number.isInteger(value) || value >= MAX_PICTURED_COUNT) return false;
  return seed.current !== undefined && seed.metrics.some(({ id, unit }) => id === metric && !unit);
}

const hasValue = ({ value }: Figure): boolean => !Number.isNaN(value);

/** What decides whether a run's figures are up to date. */
interface Freshness extends Pick<Snapshot, 'time' | 'horizon' | 'isProvisional'> {
  firstSeed: Seed;
  /** The time of the latest live change, or -Infinity. */
  changedAt: number;
}

/** What to show as stale instead of a `measured` figure, or undefined if that is up to date. */
function findStandIn(measured: Figure, lastShown: Figure, freshness: Freshness): Figure | undefined {
  const { time, horizon, isProvisional, firstSeed, changedAt } = freshness;
  // An action recomputes every seed. Falling back to the first few would look like its effect.
  if (isProvisional && hasValue(lastShown) && measured.seeds < lastShown.seeds) return lastShown;
  // Just after a change, a mean's window holds only old samples.
  if (hasValue(measured) && measured.span && findSampleTime(firstSeed, time) <= changedAt) return measured;
  // Then, for a while, it holds too few new ones.
  const isRefilling = !hasValue(measured) && time - changedAt < defaultWindow(horizon);
  return isRefilling && hasValue(lastShown) ? lastShown : undefined;
}

/** `shown` keeps the last figures that were up to date, which stand in for stale ones. Pass it to each snapshot. */
export function takeSnapshot(input: SnapshotInput, shown = new Map<string, Figure>()): Snapshot {
  const { document, horizon, isProvisional, time: playhead } = input;
  const time = findCommonTime(input);
  // A live run's values at the playhead do not apply to an earlier common time.
  const seedsOf = (run: number): Seed[] =>
    (input.runs.at(run)?.seeds ?? []).map((seed) =>
      time === playhead ? seed : { ...seed, current: undefined },
    );
  const runs = input.runs.map(({ seeds, error, stall, failed }) => ({
    isRecomputing: seeds.length === 0 && !error,
    error,
    stall,
    failed,
  }));
  const window = document.view.window ?? defaultWindow(horizon);
  const optionsOf = (run: number) => ({
    time,
    horizon,
    window,
    changes: restartTimes(document, run).filter((change) => change <= playhead),
    // Until all seeds have come, the first must not wait for as many samples as a lone run.
    seeds: isProvisional ? document.view.seeds : undefined,
  });
  const counts: Snapshot['counts'][number][] = [];

  function measure(run: number, chart: string): Figure {
    const key = `${run} ${chart}`;
    const lastShown = shown.get(key) ?? missingFigure;
    if (runs.at(run)?.isRecomputing) return { ...lastShown, isStale: true };
    const seeds = seedsOf(run);
    const metric = chartOfRun(document, run, chart);
    const options = optionsOf(run);
    const measured = measureFigure(seeds, metric, options);
    const freshness = { time, horizon, isProvisional, changedAt: options.changes.at(-1) ?? -Infinity };
    const standIn = findStandIn(measured, lastShown, { ...freshness, firstSeed: seeds[0] });
    if (standIn) return { ...standIn, isStale: true };
    shown.set(key, measured);
    const { value, span } = measured;
    if (isPicturedCount(seeds[0], metric, measured)) counts.push({ run, metric, value });
    else if (!span && seeds[0]?.current && describe(run, chart)?.unit === '%')
      counts.push({ run, metric, value, slack: SHARE_SLACK });
    return measured;
  }

  // Several components read the same figure, which is measured once.
  const figures = new Map<string, Figure>();
  function read(run: number, chart: string): Figure {
    const key = `${run} ${chart}`;
    const figure = figures.get(key) ?? measure(run, chart);
    figures.set(key, figure);
    return figure;
  }

  const describe: Snapshot['describe'] = (run, chart) =>
    chartMetric(seedsOf(run).at(0)?.metrics ?? [], chartOfRun(document, run, chart));
  function readEarlier(run: number, chart: string, earlier: number): Figure {
    const seeds = seedsOf(run).map((seed) => ({ ...seed, current: undefined }));
    return measureFigure(seeds, chartOfRun(document, run, chart), { ...optionsOf(run), time: earlier });
  }
  function readFrom(run: number, chart: string, from: number): Figure {
    const options = { ...optionsOf(run), changes: from > 0 ? [from] : [], window: 0 };
    return measureFigure(seedsOf(run), chartOfRun(document, run, chart), options);
  }
  function readSoFar(run: number, chart: string, from?: number): Figure {
    const options = optionsOf(run);
    const changes = options.changes.concat(from ?? []).sort((a, b) => a - b);
    return measureFigure(seedsOf(run), chartOfRun(document, run, chart), { ...options, changes, window: 0 });
  }
  return {
    document,
    time,
    horizon,
    isProvisional,
    runs,
    counts,
    read,
    readEarlier,
    readSoFar,
    readFrom,
    describe,
  };
}
