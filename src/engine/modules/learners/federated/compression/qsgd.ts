import { BYTES_PER_NUMBER, type Compressor } from './compressor.ts';

/** Bits for a sign and one of the levels 0 … s. */
const bitsPerCoordinate = (levels: number): number => {
  let bits = 0;
  for (let remaining = 2 * levels; remaining > 0; remaining = Math.floor(remaining / 2)) bits += 1;
  return bits;
};

/** The bound on E‖Q(v) − v‖² / ‖v‖² for d coordinates and s levels: min(d / s², √d / s) (Lemma 3.1). */
export const varianceBound = (d: number, levels: number): number =>
  Math.min(d / (levels * levels), Math.sqrt(d) / levels);

/**
 * QSGD. Each coordinate is stochastically rounded to a multiple of ‖v‖/s, which makes the result unbiased.
 */
export const qsgd: Compressor = {
  id: 'qsgd',
  label: 'Quantization (QSGD)',
  help: 'Rounds each coordinate to a level without bias, and sends only the norm, signs and levels.',
  source: 'Alistarh, Grubic, Li, Tomioka & Vojnovic, QSGD, NeurIPS 2017; with codes of fixed width.',
  unbiased: true,
  bytes: (d, { levels }) => BYTES_PER_NUMBER + Math.ceil((d * bitsPerCoordinate(levels)) / 8),
  compress(vector, { levels }, chance, into) {
    let squares = 0;
    for (const x of vector) squares += x * x;
    const norm = Math.sqrt(squares);
    if (!(norm > 0)) {
      into.fill(0);
      return;
    }
    for (let d = 0; d < vector.length; d++) {
      const exact = (Math.abs(vector[d]) / norm) * levels;
      const low = Math.min(levels, Math.floor(exact));
      const level = low + (chance.uniform() < exact - low ? 1 : 0);
      const sign = vector[d] < 0 ? -1 : 1;
      into[d] = (sign * norm * level) / levels;
    }
  },
};
