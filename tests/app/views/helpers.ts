import { pathRound } from 'd3';
import type { Palette } from '../../../src/app/views/drawing/draw/palette.ts';
import type { PathStyle, Surface } from '../../../src/app/views/drawing/draw/surface.ts';

export const palette: Palette = {
  paper: 'white',
  ink: 'black',
  soft: 'dimgray',
  muted: 'silver',
  grid: 'gainsboro',
  live: 'deeppink',
  series: ['blue', 'brown', 'green', 'purple', 'teal', 'orange', 'navy'],
  runs: ['darkcyan', 'violet', 'black', 'gold', 'maroon', 'steelblue', 'olive'],
};

export const size = { width: 720, height: 480 };

/** Runs drawing code and returns what it drew. Throws on coordinates that are not finite. */
export function capture<T>(draw: (surface: Surface) => T) {
  const paths: (PathStyle & { d: string })[] = [];
  const texts: { text: string; x: number; y: number; size?: number }[] = [];
  const result = draw({
    path(style, build) {
      const path = pathRound(1);
      build(path);
      const d = path.toString();
      if (/NaN|Infinity/.test(d)) throw new Error(`Invalid path: ${d}`);
      if (d) paths.push({ ...style, d });
    },
    text(text, x, y, style) {
      if (!Number.isFinite(x + y) || /undefined|NaN/.test(text))
        throw new Error(`Invalid text "${text}" at ${x}, ${y}`);
      texts.push({ text, x, y, size: style.size });
    },
    axis: () => undefined,
    image: () => undefined,
    clip: (_, drawInside) => drawInside(),
  });
  return { paths, texts, words: texts.map(({ text }) => text), result };
}
