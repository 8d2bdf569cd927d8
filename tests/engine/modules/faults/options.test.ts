import { expect, it } from 'vitest';
import { sampleFirstDelay, type Timing } from '../../../../src/engine/modules/faults/schedule/timing.ts';
import { expectShare, openLayer } from '../../../helpers/layers.ts';

it('a single fault starts at a uniform time within its window', () => {
  const { host, values } = openLayer<unknown, Timing>('faults.0', {
    faults: [{ id: 'crash', law: 'once', atSeconds: 10, withinSeconds: 4 }],
  });
  const starts = Array.from({ length: 1000 }, () => sampleFirstDelay(host, values));
  expect(starts.filter((time) => time < 10 || time > 14)).toEqual([]);
  expectShare(starts, (time) => time < 11, 0.25);
});
