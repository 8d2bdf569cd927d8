/** A message envelope passed to a mitigation. It is frozen, so it can be stored, resent and shared. */
export interface Envelope {
  /** Index of the layer that sent it and will receive it. */
  readonly layer: number;
  readonly from: number;
  readonly to: number;
  readonly kind: number;
  readonly value: number;
  readonly payload: unknown;
  readonly bytes: number;
  /** True if sent with `host.route`, false if sent over a single link. */
  readonly routed: boolean;
  /** When it was sent, in simulated seconds. */
  readonly sentAt: number;
}

export const isEnvelope = (value: unknown): value is Envelope =>
  typeof value === 'object' && value !== null && 'layer' in value && 'routed' in value;

/** Every message holds at least one number. */
const MIN_BYTES = 8;

/** The bytes of a message that bit errors can affect. */
export const contentBytes = (bytes: number): number => Math.max(MIN_BYTES, bytes);

export const contentBits = (bytes: number): number => 8 * contentBytes(bytes);
