/** The stretch of time that a live chart shows. */
import type { ChartAxis } from '../../../views/charts/draw/types.ts';

/** Charts cover a quarter, half or all of the timeline, so that early data fill them. */
export const chartedTime = (time: number, horizon: number): number =>
  [horizon / 4, horizon / 2].find((limit) => time <= limit) ?? horizon;

/** The latest `span` seconds of a run that has outlasted them, moved on in quarters so that the axis holds still. */
export function recentTimes(time: number, span = Infinity): [number, number] | undefined {
  if (time <= span) return undefined;
  const end = (span / 4) * Math.ceil(time / (span / 4));
  return [end - span, end];
}

export function timeAxis(time: number, horizon: number, zoom?: readonly [number, number]): ChartAxis {
  if (zoom) return { label: 'Time', unit: 's', domain: zoom };
  return { label: 'Time', unit: 's', domain: [0, chartedTime(time, horizon)], magnitude: horizon };
}

/** Ratios of two runs' counts. They differ, so that the axis does not flip back and forth during playback. */
const LOG_COUNTER_RATIO = { enter: 6, leave: 3 };
const MIN_LOG_COUNT = 30;

/** Whether one run has so many more episodes or rounds than another that a linear axis would crush the other's line. */
export function needsLogCounter(counts: readonly number[], isLog: boolean): boolean {
  const most = Math.max(...counts);
  return most >= MIN_LOG_COUNT && most > LOG_COUNTER_RATIO[isLog ? 'leave' : 'enter'] * Math.min(...counts);
}
