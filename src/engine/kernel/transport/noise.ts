import { contentBits } from '../../contract/envelope.ts';
import { assignChanged } from '../assignChanged.ts';
import { RandomStreams } from '../host/randomStreams.ts';

/** Messages beyond these limits cannot be corrected and are dropped. */
const MAX_FLIPS = 65_536;
const MAX_BITS = 0x7fffffff;

/** Independent bit errors in the messages of selected senders. */
export class Noise {
  /** Bit error rate by sender. */
  private chances = new Map<number, number>();
  /** One random stream per sender. */
  private readonly bank: RandomStreams;
  /** True if any sender has bit errors. */
  isActive = false;

  constructor(seed: number, n: number) {
    this.bank = new RandomStreams(seed, 'noise', n);
  }

  set(agent: number, errorRate: number): void {
    if (errorRate > 0) this.chances.set(agent, errorRate);
    else this.chances.delete(agent);
    this.isActive = this.chances.size > 0;
  }

  /** Draws the number of bit errors in a message. */
  flips(from: number, bytes: number): number {
    const errorRate = this.chances.get(from);
    if (errorRate === undefined) return 0;
    return this.bank.chance.at(from).binomial(contentBits(bytes), errorRate);
  }

  /** Draws their positions, unordered. Null if there are too many. */
  places(from: number, bytes: number, flips: number): Int32Array | null {
    const bits = contentBits(bytes);
    return flips > MAX_FLIPS || bits > MAX_BITS ? null : this.bank.chance.at(from).sample(bits, flips);
  }

  save(): SavedNoise {
    return { chances: new Map(this.chances), bank: this.bank.save() };
  }

  load({ chances, bank }: SavedNoise): void {
    this.chances = new Map(chances);
    assignChanged<Noise>(this, { isActive: chances.size > 0 });
    this.bank.load(bank);
  }
}

export interface SavedNoise {
  chances: Map<number, number>;
  bank: Int32Array | null;
}
