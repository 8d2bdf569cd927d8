/**
 * The random numbers behind a run's results. A run is only right or wrong, so a share of independent runs is noisy.
 * Runs are therefore drawn in blocks, as a Latin hypercube: each run's numbers are independent and uniform, but over a
 * block, the k-th number of a stream falls once into each of `BLOCK_RUNS` equal intervals.
 */
import { Chance } from '../../../../math/chance.ts';
import { log1p } from '../../../../math/index.ts';

/** A prime p, so that every stride visits all intervals. 3 does not divide p − 1, so cubing permutes the runs. */
export const BLOCK_RUNS = 131;

export class Luck {
  /** It is the same for all runs of a block. */
  private readonly chance: Chance;
  private readonly place: number;

  constructor(seed: number, serial: number, streams: number) {
    this.chance = new Chance(seed, `workflow results ${Math.floor(serial / BLOCK_RUNS)}`, streams);
    // In their own order, successive runs would have streaks of luck under a short stride.
    const index = serial % BLOCK_RUNS;
    this.place = (index * index * index) % BLOCK_RUNS;
  }

  /** From 0 to below 1. */
  uniform(stream: number): number {
    const chance = this.chance.at(stream);
    const stride = 1 + chance.below(BLOCK_RUNS - 1);
    return (chance.uniform() + ((this.place * stride) % BLOCK_RUNS) / BLOCK_RUNS) % 1;
  }

  exponential(stream: number, mean: number): number {
    return -mean * log1p(-this.uniform(stream));
  }
}
