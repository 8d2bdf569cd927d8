import type { Ground } from './ground.ts';

/** How many events a loop of so many steps is worth. */
export const eventsFor = (steps: number): number => Math.floor(steps / 10_000);

/**
 * Counts messages, each once for every link that it takes. What is sent at one moment comes in one piece, which nobody could stop: so a world
 * that is watched refuses too much of it, with a RangeError in words.
 */
export function countSent(ground: Ground, count: number): void {
  ground.handled += count;
  if (ground.handled > ground.refusedFrom) refuse(ground);
}

function refuse({ n, now, options }: Ground): never {
  throw new RangeError(
    `agents: ${n} send too much at one moment, ${now} s: more than ${options.atOnceAtMost} messages, each counted on every link; expected fewer agents`,
  );
}
