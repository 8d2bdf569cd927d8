import type { Scene } from '../../../../engine/contract/scene.ts';

/** Long enough to read a worked calculation. */
export const HOLD_MS = 2500;

/** Slows down the scenes that declare `isHeld`, while the others follow the playhead. */
export class HeldScenes {
  private held: readonly Scene[] = [];
  private heldAt = -Infinity;
  private heldTime = Infinity;

  /** `time` is the playhead in simulated seconds, and `now` the wall clock in milliseconds. */
  update(
    scenes: readonly Scene[],
    time: number,
    isPlaying: boolean,
    now = performance.now(),
  ): readonly Scene[] {
    const isDue = now - this.heldAt >= HOLD_MS || time < this.heldTime;
    if (!isPlaying || isDue || !this.held.some(({ isHeld }) => isHeld)) {
      [this.held, this.heldAt, this.heldTime] = [scenes, now, time];
      return scenes;
    }
    return scenes.map((scene) => {
      const earlier = this.held.find(({ label }) => label === scene.label);
      if (earlier?.isHeld) return earlier;
      return scene.kind === 'grid' && earlier?.kind === 'grid' ? { ...scene, marks: earlier.marks } : scene;
    });
  }
}

/** Replaces the scenes that declare `showsFigure` with those of the instant at which the figures were read. */
export const alignWithFigures = (scenes: readonly Scene[], atFigures: readonly Scene[]): Scene[] =>
  scenes.map((scene) => {
    const earlier = scene.showsFigure && atFigures.find(({ label }) => label === scene.label);
    if (!earlier) return scene;
    return scene.kind === 'grid' && earlier.kind === 'grid' ? { ...earlier, places: scene.places } : earlier;
  });
