/** Pictures are written row by row, with # for ink and . for paper. As weights, these are 1 and −1. */
import { PIXEL_COUNT } from '../../../../contract/pixels.ts';

const PICTURES = Object.entries({
  'a heart': ['.##.##.', '#######', '#######', '#######', '.#####.', '..###..', '...#...'],
  'a face': ['.##.##.', '.##.##.', '.......', '#.....#', '##...##', '.#####.', '..###..'],
  'a house': ['...#...', '..###..', '.#####.', '#######', '.##.##.', '.##.##.', '.##.##.'],
  'two notes of music': ['..#####', '..#####', '..#...#', '..#...#', '###.###', '###.###', '.......'],
  'an arrow': ['...#...', '...##..', '######.', '#######', '######.', '...##..', '...#...'],
}).map(([name, rows]) => ({ name, pixels: rows.join('') }));

const CROSS = ['##...##', '###.###', '.#####.', '..###..', '.#####.', '###.###', '##...##'].join('');

/** A lie differs from the truth in at least this many pixels. */
const MIN_FALSE_PIXELS = 14;

export interface Pictures {
  truth: Float64Array;
  /** What liars want the others to believe. */
  lie: Float64Array;
}

const toWeights = (picture: string): Float64Array =>
  Float64Array.from(picture, (pixel) => (pixel === '#' ? 1 : -1));

/** The drawing, or else a built-in picture. The lie is a cross, or its negative if the truth resembles a cross. */
export function choosePictures(drawing: string, index: number): Pictures {
  const truth = toWeights(drawing || PICTURES[index % PICTURES.length].pixels);
  const cross = toWeights(CROSS);
  const falsePixels = cross.filter((weight, pixel) => weight !== truth[pixel]).length;
  return { truth, lie: falsePixels >= MIN_FALSE_PIXELS ? cross : cross.map((weight) => -weight) };
}

export const namePicture = (truth: Float64Array): string =>
  PICTURES.find(({ pixels }) => truth.every((weight, i) => weight > 0 === (pixels[i] === '#')))?.name ??
  'your drawing';

export function checkDrawing(drawing: string): string | null {
  const invalid = /[^#.]/u.exec(drawing);
  if (invalid) return `character ${invalid.index + 1} is "${invalid[0]}"; expected # for ink or . for paper`;
  if (drawing === '' || drawing.length === PIXEL_COUNT) return null;
  return `a length of ${drawing.length}; expected ${PIXEL_COUNT} characters, or none for the built-in pictures`;
}
