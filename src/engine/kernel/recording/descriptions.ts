/** Lists what a run's modules offer to the views: channels (one value per agent), commands and agent names. */
import { learnerCommands } from '../../contract/command.ts';
import type { ChannelInfo } from '../../contract/frame.ts';
import { type Resumable, resultOf } from '../../contract/resumable.ts';
import { listModuleNames } from '../commandTargets.ts';
import type { World } from '../world.ts';

/** A channel bound to a simulation. */
export interface ChannelReader {
  info: ChannelInfo;
  read(): Resumable<Float32Array>;
}

/** The channels of all layers (the run's modules), protocol first. Duplicate labels and ids get their module's name. */
export function channelReaders(world: World): ChannelReader[] {
  const { layers } = world;
  const labels = layers.flatMap(({ module }) => module.channels ?? []).map(({ label }) => label);
  const usedIds = new Set<string>();
  const readers: ChannelReader[] = [];
  for (const layer of layers) {
    const { module } = layer;
    for (const channel of module.channels ?? []) {
      const { read: _read, categoryLabels, ...info } = channel;
      if (categoryLabels) info.categories = categoryLabels(layer.values);
      const isLabelRepeated = labels.indexOf(info.label) !== labels.lastIndexOf(info.label);
      if (isLabelRepeated) info.label = `${info.label} (${module.label})`;
      if (usedIds.has(info.id)) info.id = `${module.id}.${info.id}`;
      usedIds.add(info.id);
      readers.push({
        info,
        *read() {
          const values = channel.read(layer.state, layer.host, layer.values, world.hasStopped);
          return new Float32Array(yield* resultOf(values));
        },
      });
    }
  }
  return readers;
}

/** The commands that this simulation supports, besides `set`. */
export function supportedCommands({ layers }: World): string[] {
  const hasHook = (hook: 'inject' | 'hand' | 'place') =>
    layers.some(({ module }) => module[hook] !== undefined);
  const commands = ['crash', 'restart', 'cut', 'isolate', 'heal', 'slow', 'partition', 'drop'];
  if (hasHook('inject')) commands.push('inject');
  if (hasHook('place')) commands.push('place');
  // `hand` is the hook through which a learner receives its commands.
  if (hasHook('hand')) commands.push(...learnerCommands);
  return commands;
}

/** The index of each layer's first message kind in the combined list. */
export function kindOffsets({ layers }: World): number[] {
  let offset = 0;
  return layers.map(({ module }) => {
    const first = offset;
    offset += module.messages?.length ?? 0;
    return first;
  });
}

/** Names from the graph, or else from the last module that gives them. Undefined if no agent has one. */
export const agentNames = (world: World): readonly string[] | undefined =>
  world.graph.names ?? listModuleNames(world);
