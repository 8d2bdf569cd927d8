import { load, save, type Snapshot } from '../../../src/engine/kernel/snapshot.ts';
import type { World } from '../../../src/engine/kernel/world.ts';

/** Saves a snapshot partway through a run, to check later that replaying from it gives the same events. */
export class RewindCheck {
  private readonly world: World;
  private readonly snapshot: Snapshot;

  constructor(world: World, seconds: number) {
    this.world = world;
    world.advance(seconds);
    this.snapshot = save(world);
  }

  /** Replays from the snapshot. Returns a description of the mismatch, or null. */
  findDifference(): string | null {
    const { world, snapshot } = this;
    const [end, originalDigest] = [world.now, String(world.digest.save())];
    load(world, snapshot);
    world.advance(end);
    return String(world.digest.save()) === originalDigest
      ? null
      : `Rewinding: the replay from ${snapshot.now} s differs from the original run.`;
  }
}
