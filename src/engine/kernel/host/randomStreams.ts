import { Chance } from '../../math/chance.ts';
import { seedStreams, WORDS_PER_STREAM } from '../../math/sfc32.ts';

/** Random streams that are created on first use. Most layers never use theirs. */
export class RandomStreams {
  private readonly seed: number;
  private readonly label: string;
  private readonly count: number;
  /** After a rewind to before the first use, it is reseeded instead of dropped, which would discard compiled code. */
  private streams: Chance | null = null;
  /** Whether it has been used by the current simulated time. If not, a snapshot need not store it. */
  private isUsed = false;

  constructor(seed: number, label: string, count = 1) {
    this.seed = seed;
    this.label = label;
    this.count = count;
  }

  get chance(): Chance {
    this.isUsed = true;
    return this.streams ?? this.create();
  }

  /** Reads a stream into the processor's cache, if it exists. The result has no meaning. */
  touch(stream: number): number {
    return this.streams === null ? 0 : this.streams.words[stream * WORDS_PER_STREAM];
  }

  private create(): Chance {
    this.streams = new Chance(this.seed, this.label, this.count);
    return this.streams;
  }

  save(): Int32Array | null {
    return this.isUsed ? this.chance.words.slice() : null;
  }

  load(words: Int32Array | null): void {
    this.isUsed = false;
    if (words) this.chance.words.set(words);
    else if (this.streams) seedStreams(this.streams.words, this.seed, this.label);
  }
}
