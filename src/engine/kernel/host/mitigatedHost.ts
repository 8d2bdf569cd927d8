import type { Envelope } from '../../contract/envelope.ts';
import { laterCarriers } from './interceptors.ts';
import type { Layer } from './layer.ts';
import { LayerHost } from './layerHost.ts';
import type { Parts } from '../parts.ts';
import type { WorldContext } from '../worldContext.ts';

/** Creates a layer's host. Without mitigations that carry messages, it sends directly to the network. */
export const createHost = (world: WorldContext, { layers }: Parts, layer: Layer): LayerHost =>
  layers.some(({ part }) => part.carry) ? new MitigatedHost(world, layer) : new LayerHost(world, layer);

const isCarrying = ({ module, values }: Layer): boolean => module.isCarrying?.(values) ?? true;

/** A host that passes messages through the mitigations before they reach the network. */
class MitigatedHost extends LayerHost {
  protected override readonly isDirect = false;
  /**
   * The mitigations between this module and the network, in order. The list is undefined until the
   * first message, because the layers (the run's modules) do not all exist when a host is created.
   */
  private carriers: readonly Layer[] | undefined;

  override send(from: number, to: number, kind: number, value: number, payload?: unknown, bytes = 0): void {
    if (!this.passToCarrier(from, to, kind, value, payload, bytes, false))
      super.send(from, to, kind, value, payload, bytes);
  }

  override route(from: number, to: number, kind: number, value: number, payload?: unknown, bytes = 0): void {
    if (!this.passToCarrier(from, to, kind, value, payload, bytes, true))
      super.route(from, to, kind, value, payload, bytes);
  }

  override sendParts(envelope: Envelope, count: number, payload: unknown, bytes: number): void {
    for (let part = 0; part < count; part++)
      // Fragments have kind 0 and their index as value. Without a carrier, this returns at the first one.
      if (!this.passToCarrier(envelope.from, envelope.to, 0, part, payload, bytes, envelope.routed))
        return super.sendParts(envelope, count, payload, bytes);
  }

  /** Hands a message, wrapped in an envelope, to the next mitigation. Returns false if there is none. */
  private passToCarrier(
    from: number,
    to: number,
    kind: number,
    value: number,
    payload: unknown,
    bytes: number,
    routed: boolean,
  ): boolean {
    const { world, layer } = this;
    this.carriers ??= laterCarriers(world.layers, layer);
    const carrier = this.carriers.find(isCarrying);
    if (!carrier) return false;
    const { module, state, host, values } = carrier;
    const envelope = { layer: layer.index, from, to, kind, value, payload, bytes, routed, sentAt: world.now };
    module.carry?.(state, host, values, Object.freeze(envelope));
    return true;
  }
}
