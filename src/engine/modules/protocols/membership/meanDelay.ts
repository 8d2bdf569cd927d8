import { percent, ratio } from '../../../math/ratio.ts';

/** Accumulates delays, such as the times from crashes to their detection, to report their mean. */
export interface MeanDelay {
  totalSeconds: number;
  count: number;
}

export const createMeanDelay = (): MeanDelay => ({ totalSeconds: 0, count: 0 });

export function addDelay(delays: MeanDelay, seconds: number): void {
  delays.totalSeconds += seconds;
  delays.count += 1;
}

/** The mean in seconds, or NaN before the first delay. */
export const readMeanDelay = ({ totalSeconds, count }: MeanDelay): number => ratio(totalSeconds, count);

/** The percentage of all crashes that have no such delay yet, or never got one. */
export const missingPercent = ({ count }: MeanDelay, crashes: number): number =>
  percent(crashes - count, crashes);

/** The metric of the crashes that a detection time leaves out, without its `read`. */
export const undetectedMetric = {
  id: 'undetected',
  label: 'Undetected crashes',
  unit: '%',
  help: 'Percentage of crashes that nobody has suspected, including those of agents that restarted first.',
  better: 'less',
  sinceStartOnly: true,
} as const;

export const UNDETECTED_CRASHES = { metric: undetectedMetric.id, clause: 'of crashes are not detected' };
