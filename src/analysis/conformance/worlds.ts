/** Helpers with which the conformance checks open, restore and compare simulations. */
import { openWorld } from '../../engine/open.ts';
import type { Command } from '../../engine/contract/command.ts';
import { defaultTraits } from '../../engine/contract/traits.ts';
import { Digest } from '../../engine/kernel/recording/digest.ts';
import { metricReaders } from '../../engine/kernel/outcome.ts';
import { load, save, type Snapshot } from '../../engine/kernel/snapshot.ts';
import { channelReaders } from '../../engine/kernel/recording/descriptions.ts';
import type { World } from '../../engine/kernel/world.ts';
import type { Scenario } from '../../engine/contract/scenario.ts';
import { atOnce } from '../../engine/contract/resumable.ts';

/** The work limit of a check's run. */
export const MAX_WORK = 6000;
const MAX_SECONDS = 30;

export const openCheckedWorld = (scenario: Scenario, commands: readonly Command[] = []): World =>
  openWorld(scenario, commands, { digest: true, checks: true });

/** A duration that includes some events but stays within the work limit. */
export function findHorizon(scenario: Scenario): number {
  const world = openCheckedWorld(scenario);
  return world.advance(MAX_SECONDS, MAX_WORK) ? MAX_SECONDS : world.now * 0.9;
}

/**
 * A digest of all events so far and of the state, including random streams. It excludes the queue's layout
 * and sequence numbers, which can differ between equivalent runs.
 */
export function fingerprint(world: World): string {
  const { queue: _layout, digest: _events, layers, ...rest } = save(world);
  const digest = new Digest();
  digest.text(world.digest.toString());
  // Like a timer's, a queued message's sequence number depends on when commands were added. Its departure counts.
  for (const { serials } of rest.transport.uplinks?.queues.values() ?? []) serials.fill(0);
  // An unrecorded run may not count what each agent receives.
  const { receivedBy: _recordedOnly, ...transport } = rest.transport;
  // Traits are allocated on first read, which is not a change of state.
  digest.data({ ...rest, transport, traits: rest.traits ?? defaultTraits(world.n) });
  for (const { armed, ...layer } of layers) {
    digest.data(layer);
    // Of each timer, only whether it is set counts, and not its sequence number.
    digest.data(armed.map((order) => (order === 0 ? 0 : 1)));
  }
  return digest.toString();
}

/** Restores a structured clone of a snapshot into a new simulation. */
export function restoreWorld(scenario: Scenario, snapshot: Snapshot): World {
  const world = openCheckedWorld(scenario);
  load(world, structuredClone(snapshot));
  return world;
}

/** Counts the messages in the queue, independently of the transport's counters. */
export function countInFlight(world: World): number {
  let count = 0;
  world.queue.forEachMessage(() => count++);
  return count;
}

/** Reads all channels, metrics and verdicts, and returns the channel and metric values. */
export function readOutputs(world: World): { channels: number[]; metrics: number[] } {
  const channels = channelReaders(world).flatMap(({ read }) => [...atOnce(read())]);
  const metrics = metricReaders(world).map(({ read }) => atOnce(read()));
  for (const { module, state, host, values } of world.layers) module.verdict?.(state, host, values);
  return { channels, metrics };
}
