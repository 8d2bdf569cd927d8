/** A grid in row-major order from the top: cell = row × width + column. */
export interface Board {
  width: number;
  height: number;
  /** Kind of each cell, as an index into `cellKinds`. */
  cells: Uint8Array;
  /** Names of the kinds: "wall", "goal". */
  cellKinds: readonly string[];
  /** The cell of each agent. */
  places: Int32Array;
  /** Cell kinds that the `place` command accepts. */
  placeable: readonly string[];
  /** The kinds whose last cell can be moved but not removed, such as the goal. */
  required?: readonly string[];
}
