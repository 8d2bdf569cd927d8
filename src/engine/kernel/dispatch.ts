import type { Chance } from '../contract/chance.ts';
import { SILENT } from '../contract/host.ts';
import type { Common, Network } from '../contract/network.ts';
import type { Value } from '../contract/params.ts';
import { delayOver, isLost } from './delay.ts';
import { LOST, MESSAGE } from './events.ts';
import type { Ground } from './ground.ts';

/** Messages that have been counted and have their turn on their sender's uplink, but whose fates are yet to be drawn. */
export interface Posted {
  meta: number;
  from: number;
  to: number;
  /** Of the next; that of each after it is one higher. */
  value: number;
  payload: unknown;
  bytes: number;
  hops: number;
  count: number;
  /** There was no way when they were sent. */
  isCut: boolean;
  /** When the uplink is free for the next. */
  departure: number;
  /** The queue's, when they were sent. */
  sequence: number;
}

/** The wire as far as it is needed here. */
interface Line {
  readonly network: Network;
  readonly values: Record<string, Value> & Common;
  readonly chance: Chance;
  readonly leftAt: Map<number, number> | null;
  duplicated: number;
}

/** Takes the next of those posted, draws its delay, loss and duplication, and queues it. */
export function dispatch(ground: Ground, wire: Line, posted: Posted): void {
  const { network, values } = wire;
  const { queue, now } = ground;
  if (values.bandwidth > 0) posted.departure += posted.bytes / values.bandwidth;
  const { meta, from, to, value, payload, bytes, hops, isCut, departure } = posted;
  posted.value += 1;
  posted.count -= 1;
  const chance = wire.chance.at(from);
  const lost =
    isCut || (values.loss > 0 && isLost(values.loss, chance, hops)) || ground.byzantine[from] === SILENT;
  const arrival = departure + delayOver(ground, network, values, chance, from, to, hops);
  // Not quite `arrival`: it is rounded twice, and runs that were shared rest on that last bit.
  const end = lost ? now + (arrival - now) : arrival;
  // Never in the lane: a late one there keeps convoys from forming, and a study ends only between them.
  const slot = queue.push(lost ? LOST : MESSAGE, end, meta, to, from, value, false, now, bytes, payload);
  if (departure > now) wire.leftAt?.set(queue.order(slot), departure - bytes / values.bandwidth);
  if (values.duplication > 0 && !lost && chance.uniform() < values.duplication) {
    wire.duplicated += 1;
    const again = departure + delayOver(ground, network, values, chance, from, to, hops);
    queue.push(MESSAGE, again, meta, to, from, value, false, now, bytes, payload);
  }
}
