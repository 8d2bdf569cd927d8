import type { World } from '../../engine/kernel/world.ts';

/** A module's state, for reading only. `S` is the module's own state type. Throws if the layer does not exist. */
// oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- the caller names the module's state type
export function layerState<S>(world: World, path = 'protocol'): S {
  const layer = world.layer(path);
  if (layer === undefined) throw new RangeError(`layerState: the simulation has no layer "${path}"`);
  return layer.state as S;
}
