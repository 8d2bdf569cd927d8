/**
 * The random numbers behind a run's results. A run is only right or wrong, so a share of independent runs is noisy.
 * Runs are therefore drawn in blocks, as a Latin hypercube: each run's numbers are independent and uniform, but over a
 * block, the k-th number of a stream falls once into each of `BLOCK_RUNS` equal intervals.
 */
import { Chance } from '../../../../math/chance.ts';
import { log1p } from '../../../../math/index.ts';

/** A prime p, so that every stride visits all intervals. 3 does not divide p − 1, so cubing permutes the runs. */
export const BLOCK_RUNS = 131;

/** The k-th number of a stream. Each run adds its place times `stride` intervals to `start`. */
interface Draw {
  stride: number;
  start: number;
}

/** What all runs of a block share. `draws` are by stream, as far as any run has needed them. */
interface Block {
  seed: number;
  index: number;
  chance: Chance;
  draws: Draw[][];
}

/** The runs of a block mostly follow each other. */
let latestBlock: Block | undefined;

function blockOf(seed: number, index: number, streams: number): Block {
  if (latestBlock?.seed !== seed || latestBlock.index !== index || latestBlock.draws.length !== streams) {
    const chance = new Chance(seed, `workflow results ${index}`, streams);
    latestBlock = { seed, index, chance, draws: Array.from({ length: streams }, () => []) };
  }
  return latestBlock;
}

export class Luck {
  private readonly block: Block;
  private readonly place: number;
  /** By stream: the numbers that this run has taken. */
  private readonly taken: number[];

  constructor(seed: number, serial: number, streams: number) {
    this.block = blockOf(seed, Math.floor(serial / BLOCK_RUNS), streams);
    this.taken = this.block.draws.map(() => 0);
    // In their own order, successive runs would have streaks of luck under a short stride.
    const index = serial % BLOCK_RUNS;
    this.place = (index * index * index) % BLOCK_RUNS;
  }

  /** From 0 to below 1. */
  uniform(stream: number): number {
    const draws = this.block.draws[stream];
    if (this.taken[stream] === draws.length) {
      const chance = this.block.chance.at(stream);
      draws.push({ stride: 1 + chance.below(BLOCK_RUNS - 1), start: chance.uniform() });
    }
    const { stride, start } = draws[this.taken[stream]++];
    return (start + ((this.place * stride) % BLOCK_RUNS) / BLOCK_RUNS) % 1;
  }

  exponential(stream: number, mean: number): number {
    return -mean * log1p(-this.uniform(stream));
  }
}
