import type { Letter } from '../contract/letter.ts';
import { carrierBelow } from './between.ts';
import type { Layer } from './layer.ts';
import { LayerHost } from './layerHost.ts';
import type { Parts } from './parts.ts';
import type { Running } from './running.ts';

/** The host of a layer. Where nobody carries letters, messages go the short way: such a world pays nothing for what it does not have. */
export const hostFor = (world: Running, { layers }: Parts, layer: Layer): LayerHost =>
  layers.some(({ part }) => part.carry) ? new CarriedHost(world, layer) : new LayerHost(world, layer);

/** The host of a layer in a world where remedies carry letters: what it sends goes to the next of them, and from the last to the network. */
class CarriedHost extends LayerHost {
  protected override readonly isDirect = false;
  /** Found at the first message, when all layers are there; null: the network. */
  private carrier: Layer | null | undefined;

  override send(from: number, to: number, kind: number, value: number, payload?: unknown, bytes = 0): void {
    if (!this.hand(from, to, kind, value, payload, bytes, false))
      super.send(from, to, kind, value, payload, bytes);
  }

  override route(from: number, to: number, kind: number, value: number, payload?: unknown, bytes = 0): void {
    if (!this.hand(from, to, kind, value, payload, bytes, true))
      super.route(from, to, kind, value, payload, bytes);
  }

  override sendParts(letter: Letter, count: number, payload: unknown, bytes: number): void {
    for (let part = 0; part < count; part++)
      // Who has no carrier learns so at the first.
      if (!this.hand(letter.from, letter.to, 0, part, payload, bytes, letter.routed))
        return super.sendParts(letter, count, payload, bytes);
  }

  private hand(
    from: number,
    to: number,
    kind: number,
    value: number,
    payload: unknown,
    bytes: number,
    routed: boolean,
  ): boolean {
    const { world, layer } = this;
    if (this.carrier === undefined) this.carrier = carrierBelow(world.layers, layer) ?? null;
    if (this.carrier === null) return false;
    const { module, state, host, values } = this.carrier;
    const letter = { layer: layer.index, from, to, kind, value, payload, bytes, routed, sentAt: world.now };
    module.carry?.(state, host, values, Object.freeze(letter));
    return true;
  }
}
