import { expect, it } from 'vitest';
import { atOnce } from '../../../src/engine/contract/resumable.ts';
import { drive, raft } from './helpers.ts';

it('a total does not fall behind its samples when an update lacks the current state', () => {
  const { session, data, seek } = drive(raft);
  seek(1);
  const earlier = data.metricAt('protocol.committed', 1);
  atOnce(session.seek(3));
  data.apply(structuredClone(atOnce(session.update())));
  const sampled = data.series('protocol.committed')?.values.at(-1);
  expect(sampled).toBeGreaterThan(earlier);
  expect(data.metricAt('protocol.committed', data.time)).toBe(sampled);
});
