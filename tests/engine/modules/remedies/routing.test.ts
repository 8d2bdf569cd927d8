import { expect, it } from 'vitest';
import { metricValues } from '../../../../src/engine/kernel/outcome.ts';
import { openLayer } from '../../../helpers/layers.ts';

it.each([
  { id: 'checksum' },
  { id: 'correct' },
  { id: 'repeat' },
  { id: 'heal' },
  { id: 'parity' },
  { id: 'parity', gapSeconds: 0.001 },
])('%j carries a routed message over every hop', (remedy) => {
  const { world } = openLayer('protocol', {
    topology: { id: 'path' },
    protocol: { id: 'two-phase-commit' },
    environment: { id: 'records', limit: 1, rate: 0.1 },
    remedies: [remedy],
  });
  world.addCommand({ do: 'inject', time: 0, agent: 0 });
  world.advance(2);
  // The farthest vote takes three hops of 0.1 s each way.
  expect(metricValues(world)['protocol.latency']).toBeCloseTo(0.6, 1);
});
