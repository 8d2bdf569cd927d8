import { bitsOf } from '../contract/letter.ts';
import { amend } from './amend.ts';
import { Bank } from './bank.ts';

/** Of a message with more flipped bits, or more bits, nobody is told which they are: it is beyond mending. */
const FLIPS_AT_MOST = 65_536;
const BITS_AT_MOST = 0x7fffffff;

/** Agents whose messages arrive with flipped bits, each bit by itself. */
export class Noise {
  /** Chance that a bit flips, by sender; empty in a clean world. */
  private chances = new Map<number, number>();
  private readonly bank: Bank;
  /** False in a clean world, which pays for noise by asking this alone. */
  isThere = false;

  constructor(seed: number, n: number) {
    this.bank = new Bank(seed, 'noise', n);
  }

  set(agent: number, chance: number): void {
    if (chance > 0) this.chances.set(agent, chance);
    else this.chances.delete(agent);
    this.isThere = this.chances.size > 0;
  }

  /** How many bits of a message from `from` have flipped on its way. */
  flips(from: number, bytes: number): number {
    const chance = this.chances.get(from);
    return chance === undefined ? 0 : this.bank.chance.at(from).binomial(bitsOf(bytes), chance);
  }

  /** Which these are, in no order; null: too many to tell. */
  places(from: number, bytes: number, flips: number): Int32Array | null {
    const bits = bitsOf(bytes);
    return flips > FLIPS_AT_MOST || bits > BITS_AT_MOST
      ? null
      : this.bank.chance.at(from).sample(bits, flips);
  }

  save(): SavedNoise {
    return { chances: new Map(this.chances), bank: this.bank.save() };
  }

  load({ chances, bank }: SavedNoise): void {
    this.chances = new Map(chances);
    amend<Noise>(this, { isThere: chances.size > 0 });
    this.bank.load(bank);
  }
}

export interface SavedNoise {
  chances: Map<number, number>;
  bank: Int32Array | null;
}
