import { describe, expect, it } from 'vitest';
import { metricValues } from '../../../../../src/engine/kernel/outcome.ts';
import { openWorld } from '../../../../../src/engine/open.ts';

function run(architecture: object, faults: object[] = []) {
  const world = openWorld({
    version: 1,
    seed: 7,
    agents: 6,
    topology: { id: 'complete' },
    network: { id: 'constant', meanSeconds: 0.001 },
    protocol: { id: 'flooding' },
    environment: { id: 'requests', rate: 10, services: [[0.1, 0.1]], limit: 800 },
    architecture: { deployEverySeconds: 10, deploySeconds: 3, ...architecture },
    faults,
  });
  let mostDown = 0;
  for (let second = 1; second <= 120; second++) {
    world.advance(second);
    mostDown = Math.max(mostDown, world.alive.filter((alive) => !alive).length);
  }
  const metrics = metricValues(world);
  return {
    mostDown,
    availability: metrics['environment.availability'],
    open: metrics['environment.in-system'],
  };
}

describe('deploy strategy', () => {
  it.each([
    { id: 'monolith' },
    { id: 'monolith', layout: 'pooled' },
    { id: 'microservices', services: 2, timeoutSeconds: 5 },
  ])('keeps $id available only when rolling', (design) => {
    const rolling = run({ ...design, deployStrategy: 'rolling' });
    const allAtOnce = run({ ...design, deployStrategy: 'all-at-once' });
    expect([rolling.mostDown, allAtOnce.mostDown]).toEqual([1, 6]);
    expect(rolling.availability).toBeGreaterThan(96);
    // Down for 3 s in every 13 s.
    expect(Math.abs(allAtOnce.availability - (100 * 10) / 13)).toBeLessThan(5);
    expect(run(design)).toEqual(rolling);
  });

  it.each([{}, { lockShare: 0.4 }, { discipline: 'sharing' }, { workers: 0 }])(
    'answers every request when a pooled monolith in a rolling deploy also crashes: %o',
    (options) => {
      const result = run({ id: 'monolith', layout: 'pooled', ...options }, [
        { id: 'crash', betweenSeconds: 9, lastsSeconds: 2 },
      ]);
      expect(result).toMatchObject({ mostDown: 6, open: 0 });
      expect(result.availability).toBeGreaterThan(50);
    },
  );
});
