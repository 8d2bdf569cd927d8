/** The interface of the ways to compress a model update before it is sent. `index.ts` lists them. */
import type { Chance } from '../../../../contract/chance.ts';

export interface CompressionValues {
  /** The `id` of the chosen compressor. */
  compression: string;
  /** For sparsification: the fraction of the coordinates that are sent. */
  kept: number;
  /** For quantization: the number of levels on each side of 0. */
  levels: number;
}

/** A lossy encoding of a vector. */
export interface Compressor {
  id: string;
  label: string;
  help: string;
  source: string;
  /** Whether the expected output equals the input. Biased compressors are used with error feedback. */
  unbiased: boolean;
  /** Bytes on the wire for a vector of d numbers. */
  bytes(d: number, values: CompressionValues): number;
  /** Writes the vector as the receiver would decode it into `into`. */
  compress(vector: Float64Array, values: CompressionValues, chance: Chance, into: Float64Array): void;
}

export const BYTES_PER_NUMBER = 8;
