import { expect, it } from 'vitest';
import type { DesignResult } from '../../../src/content/examples/finding.ts';
import { readCourse } from '../../../src/findings/course.ts';
import { partial } from '../../helpers/partial.ts';

/** The course of means at 1, 2, 4, … agents, for a visitor at the first. */
function courseOf(means: number[], shape: Partial<DesignResult['shape']>) {
  const points = means.map((mean, i) => ({ at: 2 ** i, mean }));
  return readCourse(partial<DesignResult>({ points, shape, now: points[0] })).kind;
}

it.each([
  { setback: 19, rising: 'moves', peaked: 'turns' },
  { setback: 21, rising: 'drifts', peaked: 'wavers' },
])(
  'a line that goes back by $setback% of its range $rising, or with a peak $peaked',
  ({ setback, rising, peaked }) => {
    const means = [100, 160, 160 - setback, 180, 200];
    expect(courseOf(means, { kind: 'improves' })).toBe(rising);
    expect(courseOf([...means, 120], { peak: 16 })).toBe(peaked);
  },
);
