/** Above a compared run's name stands a piece of its line, on the page and in exports. */
import { DASHES, type Palette, resolveColour, runColour } from './palette.ts';
import { segment } from './shapes.ts';
import type { Point, Surface } from './surface.ts';

const LINE = { length: 47, width: 3 };

/** Returns the run's colour. */
export function drawRunLine(surface: Surface, palette: Palette, index: number, { x, y }: Point): string {
  const colour = runColour(index);
  const stroke = resolveColour(palette, colour);
  const style = { stroke, width: LINE.width, dash: DASHES[colour.run] };
  surface.path(style, (path) => segment(path, x, y, x + LINE.length, y));
  return stroke;
}

/** Sets `--run` to a run's colour, and `--run-line` to a background that shows its line. */
export function runStyle(index: number): Record<string, string> {
  const { run } = runColour(index);
  let end = 0;
  const stops = (DASHES[run] ?? [8]).map((length, i) => {
    end += length;
    return `${i % 2 === 0 ? 'var(--run)' : 'transparent'} 0 ${end}px`;
  });
  return {
    '--run': `var(--run-${run})`,
    '--run-line': `repeating-linear-gradient(90deg, ${stops.join(', ')}) 0 0 / ${LINE.length}px ${LINE.width}px no-repeat`,
  };
}
