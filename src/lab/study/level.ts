import type { World } from '../../engine/kernel/world.ts';
import { readMeasures } from './measures.ts';
import { atOnce } from '../../engine/contract/pausing.ts';

/** A level that a measure is to reach: the run ends there, so that "world.seconds" and "world.bytes" are what it took. */
export interface Level {
  measure: string;
  /** One of the two. */
  atLeast?: number;
  atMost?: number;
  /** Simulated seconds from one look to the next (1). */
  every?: number;
}

/** Looks over whose mean a level is judged: one lucky moment is no success. */
const LOOKS = 5;

/** Looks at a world now and then; the run itself is the same as without. */
export class Watch {
  isReached = false;
  private readonly world: World;
  private readonly level: Level;
  private readonly latest: number[] = [];
  private readonly first: number;
  private looks = 0;

  constructor(world: World, level: Level) {
    this.world = world;
    this.level = level;
    this.first = this.read();
  }

  /** When to look next, in simulated seconds. */
  get next(): number {
    return (this.looks + 1) * (this.level.every ?? 1);
  }

  look(): void {
    this.looks += 1;
    const value = this.read();
    // What stands at its first value says nothing yet, nor does what has none.
    if (Number.isNaN(value) || (this.latest.length === 0 && value === this.first)) return;
    this.latest.push(value);
    if (this.latest.length > LOOKS) this.latest.shift();
    const mean = this.latest.reduce((sum, one) => sum + one, 0) / LOOKS;
    const { atLeast = -Infinity, atMost = Infinity } = this.level;
    this.isReached = this.latest.length === LOOKS && mean >= atLeast && mean <= atMost;
  }

  private read(): number {
    const { measure } = this.level;
    return atOnce(readMeasures(this.world, [measure]))[measure];
  }
}
