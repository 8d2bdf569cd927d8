import { contentBits } from '../../contract/envelope.ts';
import { assignChanged } from '../assignChanged.ts';
import { clone } from '../clone.ts';
import { RandomStreams } from '../host/randomStreams.ts';

/** Messages beyond these limits cannot be corrected and are dropped. */
const MAX_FLIPS = 65_536;
const MAX_BITS = 0x7fffffff;

/** Independent bit errors in the messages of selected senders. */
export class Noise {
  /** Bit error rate by sender. */
  private errorRates = new Map<number, number>();
  /** What each layer contributes to it, by sender and then by layer. */
  private sources = new Map<number, Map<number, number>>();
  /** One random stream per sender. */
  private readonly streams: RandomStreams;
  /** True if any sender has bit errors. */
  isActive = false;

  constructor(seed: number, n: number) {
    this.streams = new RandomStreams(seed, 'noise', n);
  }

  set(agent: number, layerRate: number, layer: number): void {
    const rates = this.sources.get(agent) ?? new Map<number, number>();
    this.sources.set(agent, rates.set(layer, layerRate));
    // Channels in series: a bit that is flipped twice is right again.
    const errorRate = [...rates.values()].reduce((a, b) => a + b - 2 * a * b);
    if (errorRate > 0) this.errorRates.set(agent, errorRate);
    else this.errorRates.delete(agent);
    this.isActive = this.errorRates.size > 0;
  }

  /** Draws the number of bit errors in a message. */
  drawFlipCount(from: number, bytes: number): number {
    const errorRate = this.errorRates.get(from);
    if (errorRate === undefined) return 0;
    return this.streams.chance.at(from).binomial(contentBits(bytes), errorRate);
  }

  /** Draws which bits of a message are flipped, in no order. Null if there are too many. */
  drawFlipPositions(from: number, bytes: number, flips: number): Int32Array | null {
    const bits = contentBits(bytes);
    return flips > MAX_FLIPS || bits > MAX_BITS ? null : this.streams.chance.at(from).sample(bits, flips);
  }

  save(): SavedNoise {
    return {
      errorRates: new Map(this.errorRates),
      sources: clone(this.sources),
      streams: this.streams.save(),
    };
  }

  load({ errorRates, sources, streams }: SavedNoise): void {
    this.errorRates = new Map(errorRates);
    this.sources = clone(sources);
    assignChanged<Noise>(this, { isActive: errorRates.size > 0 });
    this.streams.load(streams);
  }
}

export interface SavedNoise {
  errorRates: Map<number, number>;
  sources: Map<number, Map<number, number>>;
  streams: Int32Array | null;
}
