/** Stands for the colour of a compared run, by its position. `placeOfColour` says which of the theme's that is. */
export interface RunColour {
  readonly run: number;
}

export const RUN_COLOURS: readonly RunColour[] = Array.from({ length: 7 }, (_, run) => ({ run }));

/** The colour of the current run (0) or a pinned run, in every view. A line in it also takes the run's dashes. */
export const runColour = (index: number): RunColour => RUN_COLOURS[index % RUN_COLOURS.length];

/** By run: its place in the theme's lists of colours and dashes. */
export type ColourPlaces = readonly number[];

export const placeOfColour = ({ run }: RunColour, places?: ColourPlaces): number => places?.[run] ?? run;
