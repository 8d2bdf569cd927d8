import type { AgentGroup } from './layout.ts';

export type Limits = readonly [low: number, high: number];

/** The scale narrows only once the bars span less than this share of it. */
const MIN_FILL = 0.4;

/**
 * The values that the axis must cover: 0, all runs' bars, and what it covered before, so that it holds still while the
 * bars rise and fall. While `isHeld`, as during a drag, it only widens.
 */
export function steadyLimits(groups: readonly AgentGroup[], before: Limits = [0, 0], isHeld = false): Limits {
  const ends = groups.flatMap(({ ranking: { sorted } }) => [sorted.at(0) ?? 0, sorted.at(-1) ?? 0]);
  const [low, high] = [Math.min(0, ...ends), Math.max(0, ...ends)];
  const widened: Limits = [Math.min(low, before[0]), Math.max(high, before[1])];
  const isDwarfed = high > low && high - low < MIN_FILL * (widened[1] - widened[0]);
  return isDwarfed && !isHeld ? [low, high] : widened;
}
