import { serialize } from 'node:v8';
import { load, save, type Snapshot } from '../../../src/engine/kernel/snapshot.ts';
import { openWorld } from '../../../src/engine/open.ts';
import type { Figures } from '../kernel.ts';
import { xorshift } from './random.ts';

const HOUR = 3600;
/** Snapshots of the hour, and the bytes that hold them all. */
const STOPS = 250;
const ROOM = 256e6;
const JUMPS = 40;

/**
 * Milliseconds until a world of 10⁴ agents stands at any moment of an hour of 10⁷ events: the longest of many jumps. The very first are among them,
 * at which engines compile some steps anew.
 */
export function rewind(): Figures {
  const world = openWorld(
    {
      version: 1,
      seed: 1,
      agents: 10_000,
      topology: { id: 'watts-strogatz' },
      network: { id: 'exponential' },
      protocol: { id: 'gossip', timing: 'poisson', periodSeconds: 10 },
      environment: { id: 'facts' },
    },
    [],
    { checks: false },
  );
  world.advance(0);
  const stops: Snapshot[] = [];
  for (let stop = 1; stop <= STOPS; stop++) {
    stops.push(save(world));
    world.advance((stop * HOUR) / STOPS);
  }
  const bytes = stops.reduce((sum, stop) => sum + serialize(stop).length, 0);
  if (bytes > ROOM) throw new Error(`The snapshots take ${bytes} bytes; expected at most ${ROOM}.`);
  const events = world.events;
  const random = xorshift(1);
  let longest = 0;
  for (let jump = 0; jump < JUMPS; jump++) {
    const moment = random() * HOUR;
    const start = performance.now();
    load(world, stops[Math.floor((moment * STOPS) / HOUR)]);
    world.advance(moment);
    longest = Math.max(longest, performance.now() - start);
  }
  return {
    name: `rewinding anywhere in an hour of ${(events / 1e6).toFixed(0)} million events, 10⁴ agents, from the first jump on`,
    against: 'limit',
    ours: longest,
    theirs: Number.NaN,
    unit: 'ms',
    good: '100',
    reach: '50',
  };
}
