import { expect, it } from 'vitest';
import { beats, type Line } from '../../../src/content/examples/scalingPhrases.ts';
import { partial } from '../../helpers/partial.ts';

const leadingAt = (...sizes: number[]): Line => partial<Line>({ last: { n: 8 }, leads: () => sizes });

it('a line beats another only if it leads at the end of the axis', () => {
  const [early, late] = [leadingAt(1, 2), leadingAt(8)];
  expect(beats(late, early)).toBe(true);
  expect(beats(early, late)).toBe(false);
  expect(beats(leadingAt(), leadingAt())).toBe(false);
});
