import type { Verdict } from '../../../../src/engine/contract/frame.ts';
import { atOnce } from '../../../../src/engine/contract/resumable.ts';
import type { Choice } from '../../../../src/engine/contract/scenario.ts';
import { channelReaders } from '../../../../src/engine/kernel/recording/descriptions.ts';
import type { World } from '../../../../src/engine/kernel/world.ts';
import { openWorld } from '../../../../src/engine/open.ts';

/**
 * Opens a simulation with 30 agents on a complete graph and one update at agent 0. `overrides` change this.
 */
export function worldWith(
  protocol: Choice,
  overrides: {
    agents?: number;
    seed?: number;
    topology?: Choice;
    network?: Record<string, number | string>;
    environment?: Record<string, number>;
    [family: string]: unknown;
  } = {},
): World {
  const { network, environment, ...others } = overrides;
  return openWorld({
    version: 1,
    seed: 1,
    agents: 30,
    topology: { id: 'complete' },
    protocol,
    ...others,
    network: { id: 'constant', meanSeconds: 0.1, ...network },
    environment: { id: 'facts', limit: 1, ...environment },
  });
}

/** Runs until every agent has the first update, or until time `seconds`. Returns how many agents have it. */
export function runUntilFullCoverage(world: World, seconds: number): number {
  world.advance(seconds, Infinity, () => world.items.reached[0] === world.n);
  return world.items.reached[0];
}

/** The name of an agent's category in a channel, such as "recovered". */
export function channelCategory(world: World, agent: number, id: string): string | undefined {
  const channel = channelReaders(world).find(({ info }) => info.id === id);
  return channel?.info.categories?.[atOnce(channel.read())[agent]];
}

/** The protocol's own verdict, even if another layer's verdict would be reported first. */
export function protocolVerdict(world: World): Omit<Verdict, 'time'> | null {
  const layer = world.layer('protocol');
  return layer?.module.verdict?.(layer.state, layer.host, layer.values) ?? null;
}
