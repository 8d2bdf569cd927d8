import { conclude } from './deliver.ts';
import { PAYLOAD } from './events.ts';
import type { Running } from './running.ts';

/**
 * Delivers the next events for as long as they are messages of that `meta` which nothing can befall, due by `until`, and less than `last` has been
 * handled: the same as `deliverMessage` for each. True if `stop` said so.
 *
 * Not to be split: engines would put a shorter function into its caller, and have no room left there for what it calls.
 */
export function deliverStreak(
  world: Running,
  meta: number,
  until: number,
  last: number,
  stop?: () => boolean,
): boolean {
  const { queue, wire, links, outages, noise, options } = world;
  if (world.having.heeding.length > 0) return false;
  const layer = world.layers[(meta >> 3) & 15];
  const { module, state, host, values } = layer;
  const kind = (meta >> 7) & 0xffff;
  while (
    world.verdict === null &&
    world.handled < last &&
    outages.down === 0 &&
    !links.touched &&
    !noise.isThere
  ) {
    const slot = queue.takeLike(meta, until);
    if (slot < 0) break;
    const to = queue.to(slot);
    const from = queue.from(slot);
    const value = queue.value(slot);
    const payload = meta & PAYLOAD ? queue.payload(slot) : undefined;
    world.now = queue.time(slot);
    world.sentAt = queue.sentAt(slot);
    world.handled += 1;
    world.onArrival?.(slot, false);
    world.count(meta, to, from, value);
    queue.release(slot);
    wire.delivered += 1;
    const rest = module.receive?.(state, host, values, to, from, kind, value, payload);
    if (rest !== undefined || options.checks) conclude(world, layer, rest);
    if (stop?.()) return true;
  }
  return false;
}
