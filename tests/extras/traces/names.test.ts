import { expect, it } from 'vitest';
import { distinctShortNames, truncateName } from '../../../src/app/views/drawing/draw/names.ts';
import { textWidth } from '../../../src/app/views/drawing/draw/text.ts';

const similar = ['billing module', 'search module', 'billing module (2)'].map(
  (part) => `Review the tests of the ${part}`,
);

it.each([
  [similar, ['Bi', 'Se', 'B2']],
  [
    ['Agent 7', 'Server 3', 'main'],
    ['7', 'S3', 'Ma'],
  ],
  [
    ['Worker 1', 'Writer 1'],
    ['Wo1', 'Wr1'],
  ],
  [
    ['researcher', 'reviewer', 'Robot 2'],
    ['Re', 'R3', 'R2'],
  ],
])('abbreviates %j distinctly', (names, expected) => {
  expect([...distinctShortNames(names).values()]).toEqual(expected);
});

it.each([70, 100, 150, 220])('keeps similar names apart within %i px', (width) => {
  const labels = similar.map((name) => truncateName(name, similar, width));
  expect(new Set(labels).size).toBe(similar.length);
  for (const label of labels) expect(textWidth(label)).toBeLessThanOrEqual(width);
});
