/** The live figures that stand together in a run's header. All of them cover the runs and the period of the main one. */
import { leavesOutMuch, readLeftOut, type Served } from '../../analysis/statistics/leftOut.ts';
import type { MetricInfo } from '../../engine/contract/frame.ts';
import type { Figure } from './figure.ts';
import type { Snapshot } from './snapshot.ts';

export interface FigureSet extends Served {
  main: Figure;
  /** Undefined if that metric cannot be read over the main figure's period. */
  readBeside(chart: string): Figure | undefined;
}

function readAround(snapshot: Snapshot, run: number, { leavesOut }: MetricInfo, main: Figure): FigureSet {
  function readBeside(chart: string): Figure | undefined {
    const usual = snapshot.read(run, chart);
    // The figures that were last up to date stay together.
    if (main.isStale) return { ...usual, isStale: true };
    const figure = usual.from === main.from ? usual : snapshot.readFrom(run, chart, main.from);
    return figure.from === main.from && figure.seeds === main.seeds ? figure : undefined;
  }
  return { main, readBeside, leftOut: readLeftOut(leavesOut, (id) => readBeside(id)?.value ?? NaN) };
}

/**
 * The set around the `wanted` figure of `metric`. Some workloads know their share of unserved work only since the start.
 * If that share is notable, the whole set is read since the start, because a time must not stand without it.
 */
export function readFigureSet(
  snapshot: Snapshot,
  run: number,
  metric: MetricInfo,
  wanted: Figure,
): FigureSet {
  const set = readAround(snapshot, run, metric, wanted);
  const lacksShare = metric.leavesOut && !set.readBeside(metric.leavesOut.metric);
  if (!lacksShare || Number.isNaN(wanted.value)) return set;
  const sinceStart = readAround(snapshot, run, metric, snapshot.readFrom(run, metric.id, 0));
  return leavesOutMuch(sinceStart) ? sinceStart : set;
}
