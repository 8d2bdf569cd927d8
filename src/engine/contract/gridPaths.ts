/** The parts of a grid scene that tell where agents have gone. */
import type { Hue } from './frame.ts';

/** The cells that one of several agents visited. */
export interface GridWalk {
  cells: readonly number[];
  /** After this many steps it always knew where its goal was, and its line is bold and blue. */
  searchSteps: number;
  /** Whether a message ended its search. */
  isTold: boolean;
}

export interface GridPaths {
  /** Large labels above the grid, in the colours of what they name. They replace its heading. */
  titles?: readonly { text: string; colour: Hue }[];
  /** The cells of a walk, drawn as a loose line so that repeated steps stay apart. */
  trail?: readonly number[];
  walks?: readonly GridWalk[];
  /** The falls in each column, which pile up under the grid. */
  falls?: { label: string; byColumn: readonly number[] };
}
