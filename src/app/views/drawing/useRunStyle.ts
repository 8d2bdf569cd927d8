import { createContext, use } from 'react';
import { placeOfColour, runColour } from './draw/palette.ts';
import { lineStyle } from './draw/runStyle.ts';

/** The position of the compared run that is teal. Drawings follow it through their palette, and elements through these hooks. */
export const TealRunContext = createContext(0);

/** Gives a run's place in the theme's lists of colours and dashes. */
export function useColourPlace(): (run: number) => number {
  const tealRun = use(TealRunContext);
  return (run) => placeOfColour(runColour(run), tealRun);
}

/** Gives the style that sets `--run` to a run's colour, and `--run-line` to a background that shows its line. */
export function useRunStyle(): (run: number) => Record<string, string> {
  const placeOf = useColourPlace();
  return (run) => lineStyle(placeOf(run));
}
