import { assignChanged } from './assignChanged.ts';
import { clone } from './clone.ts';
import type { Command } from '../contract/command.ts';
import type { Verdict } from '../contract/frame.ts';
import type { Traits } from '../contract/traits.ts';
import type { SavedItems } from './host/itemTable.ts';
import type { SavedLayer } from './host/layer.ts';
import type { SavedLinks } from './transport/links.ts';
import type { SavedNoise } from './transport/noise.ts';
import type { SavedMessageQueue } from './queue/messageQueue.ts';
import type { SavedTransport } from './transport/transport.ts';
import type { World } from './world.ts';

/** The complete state of a simulation as plain data. A restored run continues bit for bit. */
export interface Snapshot {
  now: number;
  /** The numbers of events handled, and of messages that carried nothing new. */
  events: number;
  redundant: number;
  alive: Uint8Array;
  outages: number[];
  byzantine: Uint8Array;
  skew: Float64Array | null;
  traits: Traits | null;
  verdict: Verdict | null;
  /** All commands in time order. The first `acted` have been applied. */
  commands: Command[];
  acted: number;
  lasting: readonly Command[];
  digest: [number, number];
  queue: SavedMessageQueue;
  transport: SavedTransport;
  noise: SavedNoise;
  links: SavedLinks;
  items: SavedItems;
  layers: SavedLayer[];
}

export function save(world: World): Snapshot {
  return {
    now: world.now,
    events: world.events,
    redundant: world.redundant,
    alive: world.alive.slice(),
    outages: world.outages.save(),
    byzantine: world.byzantine.slice(),
    skew: clone(world.allocatedSkew),
    traits: clone(world.allocatedTraits),
    verdict: world.verdict,
    commands: world.commands.slice(),
    acted: world.acted,
    lasting: world.lasting,
    digest: world.digest.save(),
    queue: world.queue.save(),
    transport: world.transport.save(),
    noise: world.noise.save(),
    links: world.links.save(),
    items: world.items.save(),
    layers: world.layers.map((layer) => layer.save()),
  };
}

/**
 * Restores a snapshot into a simulation of the same scenario, and clears its notes. `commands` may differ
 * from the snapshot's in those not yet applied.
 */
export function load(
  world: World,
  snapshot: Snapshot,
  commands: readonly Command[] = snapshot.commands,
): void {
  world.now = snapshot.now;
  world.events = snapshot.events;
  world.redundant = snapshot.redundant;
  world.alive.set(snapshot.alive);
  world.outages.load(snapshot.outages);
  world.byzantine.set(snapshot.byzantine);
  // These usually stay null, and even writing null again would make V8 discard compiled code.
  assignChanged(
    world,
    clone({ allocatedSkew: snapshot.skew, allocatedTraits: snapshot.traits, verdict: snapshot.verdict }),
  );
  world.digest.load(snapshot.digest);
  world.queue.load(snapshot.queue);
  world.links.load(snapshot.links);
  world.items.load(snapshot.items);
  world.layers.forEach((layer, i) => {
    layer.load(snapshot.layers[i]);
  });
  world.transport.load(snapshot.transport);
  world.noise.load(snapshot.noise);
  world.setCommands(commands, snapshot.acted);
  world.lasting = snapshot.lasting;
  world.notes = [];
}
