/**
 * Tile coding of a two-dimensional grid (Sutton & Barto 2018, section 9.5.4). A tile is `tilings` cells wide,
 * and each tiling is offset from the previous one by the displacement vector (1, 3).
 */
export interface Tiling {
  /** Size of the grid in cells. */
  width: number;
  height: number;
  tilings: number;
}

/** Tiling k is shifted by k columns and by this many times k rows, modulo the size of a tile. */
const ROW_DISPLACEMENT = 3;

/** Includes one extra tile to cover the offset. */
const tilesPerSide = (cells: number, tileSize: number): number => Math.ceil(cells / tileSize) + 1;

export const countTiles = ({ width, height, tilings }: Tiling): number =>
  tilings * tilesPerSide(width, tilings) * tilesPerSide(height, tilings);

/** Writes the index of the active tile in each tiling to `out`, and returns the number written. */
export function writeActiveTiles({ width, height, tilings }: Tiling, cell: number, out: Int32Array): number {
  const x = cell % width;
  const y = Math.floor(cell / width);
  const tileSize = tilings;
  const columns = tilesPerSide(width, tileSize);
  const rows = tilesPerSide(height, tileSize);
  for (let k = 0; k < tilings; k++) {
    const column = Math.floor((x + k) / tileSize);
    const row = Math.floor((y + ((ROW_DISPLACEMENT * k) % tileSize)) / tileSize);
    out[k] = (k * rows + row) * columns + column;
  }
  return tilings;
}

/** The edges of a cell's active tile in each tiling, in cells, cut off at the border of the grid. */
export function listActiveTiles(
  { width, height, tilings }: Tiling,
  cell: number,
): { left: number; right: number; bottom: number; top: number }[] {
  const x = cell % width;
  const y = Math.floor(cell / width);
  const tileSize = tilings;
  return Array.from({ length: tilings }, (_, k) => {
    const left = x - ((x + k) % tileSize);
    const bottom = y - ((y + ROW_DISPLACEMENT * k) % tileSize);
    return {
      left: Math.max(0, left),
      right: Math.min(width, left + tileSize),
      bottom: Math.max(0, bottom),
      top: Math.min(height, bottom + tileSize),
    };
  });
}
