/** Text metrics that are the same on every machine. */
import { sum } from 'd3';
import { vi } from 'vitest';

/** Instrument Sans as Chromium measures it, by weight: the characters from the space to the tilde, in hundredths of an em. */
const WIDTHS: Record<string, number[]> = {
  400: [
    20, 27, 38, 72, 61, 79, 76, 23, 41, 41, 41, 53, 26, 51, 26, 44, 67, 39, 55, 57, 60, 57, 60, 53, 58, 61,
    26, 26, 53, 53, 53, 57, 85, 73, 64, 74, 75, 64, 60, 77, 74, 25, 46, 69, 59, 91, 74, 79, 66, 79, 66, 61,
    65, 71, 73, 109, 69, 68, 62, 41, 44, 41, 53, 43, 35, 53, 61, 53, 61, 56, 35, 61, 60, 24, 24, 54, 24, 92,
    60, 58, 61, 61, 38, 47, 38, 59, 52, 77, 55, 52, 50, 41, 24, 41, 53,
  ],
  600: [
    19, 30, 45, 73, 64, 79, 77, 26, 44, 44, 43, 54, 28, 49, 28, 44, 68, 39, 56, 58, 62, 58, 62, 56, 60, 62,
    28, 28, 54, 54, 54, 58, 87, 73, 65, 75, 76, 63, 59, 76, 73, 25, 43, 71, 59, 90, 73, 79, 67, 81, 66, 64,
    66, 70, 73, 109, 71, 70, 63, 44, 44, 44, 54, 47, 35, 56, 62, 55, 62, 57, 37, 62, 61, 26, 26, 56, 26, 94,
    61, 60, 62, 62, 39, 49, 41, 60, 54, 80, 59, 54, 51, 44, 23, 44, 54,
  ],
};
const OTHER_WIDTH = 65;

const ruler = {
  font: '',
  measureText(text: string): { width: number } {
    const [weight, size] = this.font.split(' ');
    const widths = Array.from(
      text.replaceAll('’', "'"),
      (character) => WIDTHS[weight][character.charCodeAt(0) - 32] ?? OTHER_WIDTH,
    );
    return { width: (sum(widths) * Number.parseFloat(size)) / 100 };
  },
};

/** Loads a private copy of the drawing code, because test files share their modules. */
export async function importWithFixedFont<T>(load: () => Promise<T>): Promise<T> {
  vi.resetModules();
  vi.stubGlobal('document', { createElement: () => ({ getContext: () => ruler }) });
  const { textWidth } = await import('../../../src/app/views/drawing/draw/text.ts');
  // The module keeps the ruler of its first measurement.
  textWidth(' ');
  vi.unstubAllGlobals();
  return load().finally(() => vi.resetModules());
}
