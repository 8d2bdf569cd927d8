import { describe, expect, it } from 'vitest';
import { expectOnMostSeeds } from '../../../../helpers/seeds.ts';
import { crashAt, run } from './helpers.ts';

describe('a breaker whose probe is lost', () => {
  // The last service is down from 5 s to 9 s, and messages are lost from 8 s to 12 s. Calls have no timeout.
  const faults = [crashAt(5, 2, 4), { id: 'loss', law: 'once', atSeconds: 8, lastsSeconds: 4 }];
  const workload = { rate: 10, services: [[0.02, 0.02, 0.02]], deadlineSeconds: 1 };

  it('closes within two open times after the faults end', () =>
    expectOnMostSeeds((seed) => {
      const architecture = { id: 'microservices', breakerShare: 0.5, breakerSeconds: 2 };
      expect(run(60, 3, workload, architecture, { seed, faults })['environment.silence']).toBeLessThan(
        7 + 2 * 2,
      );
    }));

  it('recovers as quickly when it is added as a mitigation', () =>
    expectOnMostSeeds((seed) => {
      const remedies = [{ id: 'breaker', openSeconds: 2 }];
      const metrics = run(60, 3, workload, { id: 'microservices' }, { seed, faults, remedies });
      expect(metrics['remedies.0.opened']).toBeGreaterThan(0);
      expect(metrics['environment.silence']).toBeLessThan(7 + 2 * 2);
    }));
});

describe.each(['monolith', 'microservices'])('the Circuit breaker mitigation in front of %s', (id) => {
  // Six agents have a capacity of 20 requests per second.
  const serve = (rate: number, remedies: object[], seed = 1) =>
    run(120, 6, { rate, deadlineSeconds: 2 }, { id }, { remedies, seed });

  it('drains the queues of an overload, although calls have no timeout and never fail', () =>
    expectOnMostSeeds((seed) => {
      const [unguarded, guarded] = [serve(30, [], seed), serve(30, [{ id: 'breaker' }], seed)];
      expect(guarded['environment.availability']).toBeGreaterThan(3 * unguarded['environment.availability']);
      expect(guarded['environment.p99']).toBeLessThan(unguarded['environment.p99'] / 4);
    }));

  it('stays closed and adds no messages under light load', () => {
    const [unguarded, guarded] = [serve(4, []), serve(4, [{ id: 'breaker' }])];
    expect(guarded['remedies.0.opened']).toBe(0);
    expect(guarded['world.sent']).toBe(unguarded['world.sent']);
    expect(guarded['environment.sojourn']).toBe(unguarded['environment.sojourn']);
  });
});
