/** The wording of a replay, which the page and the command line share. */
import { formatDuration } from '../display.ts';
import type { Target } from './targets.ts';

export const ONE_RUN = 'The replay describes this one run: the same calls, with the same results.';
export const IGNORES_SHARING = 'A replay ignores that calls on a shared server slow each other.';
export const UNKNOWN_WAITS = 'The trace does not show whether a step waited for all that ended before it.';

/** A group is named as one, such as "all 3 reader agents". */
export function nameTarget({ name, kind, copies }: Target): string {
  if (!copies) return name;
  const members = name === 'Subagent' ? 'unnamed subagents' : `${name} ${kind}s`;
  return copies === 2 ? `both ${members}` : `all ${copies} ${members}`;
}

/** One figure if both ends read the same. */
export function formatSpread(low: number, high: number): string {
  const [from, to] = [low, high].map(formatDuration);
  return from === to ? from : `${from} to ${to}`;
}
