import { ratio } from '../../../math/ratio.ts';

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
