// Implements `host.learned` and `host.learnedMany`, by which a protocol reports that an agent has received an update.
// An update is an item in a `slot` of `world.items`, and a layer is one module of the run.

import type { Host } from '../../contract/host.ts';
import type { WorldContext } from '../worldContext.ts';

/** Counts the agent as reached, records it, and calls every layer's `learned` hook. */
export function learned(world: WorldContext, agent: number, slot: number, from: number): void {
  world.items.reached[slot] += 1;
  world.options.log?.heard(agent, slot, from);
  const layers = world.layersByHook.learned;
  for (let i = 0; i < layers.length; i++) {
    const { module, state, host, values } = layers[i];
    module.learned?.(state, host, values, agent, slot, from);
  }
}

/** The bulk form of `learned`. Null if each agent's history is recorded or a layer lacks `learnedMany`. */
export function learnedMany(world: WorldContext): Host['learnedMany'] {
  const layers = world.layersByHook.learned;
  if (world.options.log?.keepsAgentHistory || !world.layersByHook.canLearnInBulk) return null;
  return (agents, count, slot, senders) => {
    world.items.reached[slot] += count;
    for (const { module, state, host, values } of layers)
      module.learnedMany?.(state, host, values, agents, count, slot, senders);
  };
}
