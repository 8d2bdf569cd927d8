import type { Random } from '../../tools/fuzz/random.ts';

export const FRAME_RATES = [30, 50, 60, 90, 120, 144];

/** What differs between visitors' computers. Each latency and delay is drawn anew, up to its maximum. */
export interface Machine {
  hertz: number;
  cores: number;
  workerStartupMs: number;
  /** See `WorkerTiming`. */
  clockReadingMs: number;
  maxLatencyMs: number;
  maxRenderDelayMs: number;
}

export const quickMachine: Machine = {
  hertz: 60,
  cores: 2,
  workerStartupMs: 0,
  clockReadingMs: 0.001,
  maxLatencyMs: 0.3,
  maxRenderDelayMs: 1,
};

export const drawMachine = (random: Random): Machine => ({
  hertz: random.pick(FRAME_RATES),
  cores: random.pick([2, 4, 8, 16]),
  workerStartupMs: random.pick([30, 300, 3000]),
  clockReadingMs: random.pick([0.002, 0.04, 0.3]),
  maxLatencyMs: random.pick([0.3, 3, 20, 60]),
  maxRenderDelayMs: random.pick([2, 30]),
});
