import type { Scene } from '../../../../engine/contract/scene.ts';

/** Long enough to read a worked calculation. */
export const HOLD_MS = 2500;

/** During playback, updates scenes that declare `isHeld`, and the marks on grids with them, only every `HOLD_MS`. */
export class HeldScenes {
  private held: readonly Scene[] = [];
  private heldSinceMs = -Infinity;
  private heldPlayhead = Infinity;

  /** `time` is the playhead in simulated seconds, and `now` the wall clock in milliseconds. */
  update(
    scenes: readonly Scene[],
    time: number,
    isPlaying: boolean,
    now = performance.now(),
  ): readonly Scene[] {
    const isDue = now - this.heldSinceMs >= HOLD_MS || time < this.heldPlayhead;
    if (!isPlaying || isDue || !this.held.some(({ isHeld }) => isHeld)) {
      [this.held, this.heldSinceMs, this.heldPlayhead] = [scenes, now, time];
      return scenes;
    }
    return scenes.map((scene) => {
      const earlier = this.held.find(({ label }) => label === scene.label);
      if (earlier?.isHeld) return earlier;
      return scene.kind === 'grid' && earlier?.kind === 'grid' ? { ...scene, marks: earlier.marks } : scene;
    });
  }
}

/**
 * Keeps a picture consistent with the numbers on the page, which update less often. A scene that declares
 * `showsFigure` is replaced by its version in `atFigures`, from when they were read. Agents on a grid and
 * flows keep moving.
 */
export const alignWithFigures = (scenes: readonly Scene[], atFigures: readonly Scene[]): Scene[] =>
  scenes.map((scene) => {
    const earlier = scene.showsFigure && atFigures.find(({ label }) => label === scene.label);
    if (!earlier) return scene;
    if (scene.kind === 'plot' && earlier.kind === 'plot' && scene.flows)
      return { ...earlier, flows: scene.flows };
    return scene.kind === 'grid' && earlier.kind === 'grid' ? { ...earlier, places: scene.places } : earlier;
  });
