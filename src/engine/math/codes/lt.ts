import { Chance } from '../chance.ts';
import { log } from '../logarithm.ts';

/**
 * LT fountain codes for erasure channels (Luby, LT codes, FOCS 2002). Data in k blocks yields any number of
 * symbols, each the XOR of a few blocks. Any set of slightly more than k symbols is usually enough to decode.
 */

/**
 * Luby's constant c, which scales the expected ripple size, and his bound δ on the probability of failure.
 */
const RIPPLE_CONSTANT = 0.2;
const FAILURE_BOUND = 0.05;

/**
 * The CDF of the robust soliton distribution for k blocks. A symbol's degree is the number of blocks that it
 * combines, and entry i − 1 is P(degree ≤ i). The ripple is the set of symbols with exactly one unknown block.
 */
export function robustSoliton(k: number): Float64Array {
  const ripple = RIPPLE_CONSTANT * log(k / FAILURE_BOUND) * Math.sqrt(k);
  const spike = Math.min(k, Math.max(1, Math.round(k / ripple)));
  const weights = Float64Array.from({ length: k }, (_, index) => {
    const i = index + 1;
    const ideal = i === 1 ? 1 / k : 1 / (i * (i - 1));
    // The ideal soliton distribution gets extra weight at low degrees and at one high degree, the spike.
    if (i < spike) return ideal + ripple / (i * k);
    if (i === spike) return ideal + (ripple * Math.max(0, log(ripple / FAILURE_BOUND))) / k;
    return ideal;
  });
  const total = weights.reduce((sum, weight) => sum + weight, 0);
  let sum = 0;
  return weights.map((weight) => {
    sum += weight;
    return sum / total;
  });
}

/**
 * The blocks that a symbol combines. They are derived from its number, so the list need not be transmitted.
 */
export function symbolBlocks(symbol: number, soliton: Float64Array): Int32Array {
  const rng = new Chance(symbol, 'LT');
  const u = rng.uniform();
  const index = soliton.findIndex((cumulative) => u < cumulative);
  const blockCount = soliton.length;
  const degree = index < 0 ? blockCount : index + 1;
  return rng.sample(blockCount, degree);
}

/**
 * The peeling decoder: a symbol with one unknown block reveals it, and that block is then removed from the
 * other symbols. `symbols` maps symbol numbers to their data. Returns null if they are not enough.
 */
export function decodeLt(
  symbols: ReadonlyMap<number, Uint8Array>,
  soliton: Float64Array,
): Uint8Array[] | null {
  const equations = Array.from(symbols, ([symbol, data]) => ({
    unknown: new Set(symbolBlocks(symbol, soliton)),
    data: data.slice(),
  }));
  const equationsByBlock = Array.from(soliton, (): typeof equations => []);
  for (const equation of equations)
    for (const block of equation.unknown) equationsByBlock[block].push(equation);
  const blocks: Uint8Array[] = [];
  let recovered = 0;
  const ripple = equations.filter(({ unknown }) => unknown.size === 1);
  // The loop also visits the entries that are appended to the ripple along the way.
  for (const { unknown, data } of ripple) {
    const [block] = unknown;
    if (block === undefined) continue;
    blocks[block] = data;
    recovered += 1;
    for (const other of equationsByBlock[block]) {
      other.unknown.delete(block);
      if (other.data !== data) xorInto(other.data, data);
      if (other.unknown.size === 1) ripple.push(other);
    }
  }
  return recovered === soliton.length ? blocks : null;
}

export function xorInto(sum: Uint8Array, operand: Uint8Array): void {
  for (let i = 0; i < sum.length; i++) sum[i] ^= operand[i];
}
