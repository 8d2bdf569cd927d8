/** The parts of a grid scene that tell where agents have gone. */
import type { Hue } from './frame.ts';

/** A walk, drawn by default as a loose line so that repeated steps stay apart. */
export interface GridTrail {
  cells: readonly number[];
  /** The look of the line at each cell. A label is a legend entry. */
  styles: readonly { label: string; colour: Hue }[];
  /** Draws a band through the centres of the floor cells. */
  isStraight?: boolean;
}

export interface GridPaths {
  /** Large labels above the grid, in the colours of what they name. They replace its heading. */
  titles?: readonly { text: string; colour: Hue }[];
  trails?: readonly GridTrail[];
  /** The falls in each column, which pile up under the grid. */
  falls?: { label: string; byColumn: readonly number[] };
}
