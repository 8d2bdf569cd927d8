/** The parts of a grid scene that tell where agents have gone. */
import type { Hue } from './frame.ts';

/** The steps of an episode, drawn beside the grid as a bar with a slice for each. Compared runs share its scale. */
export interface GridSteps {
  title: string;
  /** A label is a legend entry. */
  styles: readonly { label: string; colour: Hue }[];
}

export interface GridPaths {
  /** Large labels above the grid, in the colours of what they name. They replace its heading. */
  titles?: readonly { text: string; colour: Hue }[];
  /** The cells of a walk, drawn as a loose line so that repeated steps stay apart. */
  trail?: readonly number[];
  steps?: GridSteps;
  /** The falls in each column, which pile up under the grid. */
  falls?: { label: string; byColumn: readonly number[] };
}
