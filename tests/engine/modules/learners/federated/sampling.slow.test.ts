import { describe, expect, it } from 'vitest';
import { federatedWorld, metricAt, modelState } from './helpers.ts';

describe.each(['fedavg', 'scaffold'])('client sampling in %s', (id) => {
  const star = { agents: 21, topology: { id: 'star' }, environment: { id: 'dataset' } };

  it('sends the model to exactly 10 of 20 clients in every round', () => {
    const world = federatedWorld({ id, participation: 0.5 }, star);
    // Each sampled client gets one request and sends one reply.
    for (let round = 1; round <= 30; round++)
      expect(metricAt(world, round - 0.5, 'world.sent')).toBe(20 * round);
  });

  it.each([
    [false, 2],
    [true, 26.5],
  ])('with serverTrains = %s, converges to %d', (serverTrains, optimum) => {
    const environment = { id: 'quadratics', curvature: [[1]], target: [[100, 1, 2, 3]], noise: 0 };
    const world = federatedWorld({ id, serverTrains }, { environment });
    expect(metricAt(world, 200, 'learner.off-optimum')).toBeLessThan(1e-9);
    expect(modelState(world).models[0]).toBeCloseTo(optimum, 9);
  });

  it('counts no reply as on time if the round trip exceeds a round, and warns about it', () => {
    const world = federatedWorld({ id }, { network: { id: 'constant', meanSeconds: 0.6 } });
    for (const seconds of [2, 3, 4]) expect(metricAt(world, seconds, 'learner.in-time')).toBe(0);
    expect(modelState(world).rounds).toBe(0);
    expect(world.warnings.join(' ')).toContain('Raise the round duration');
  });

  it('reaches the least-squares optimum of the clients’ data', () => {
    const environment = { id: 'dataset', source: 'line', model: 'linear', noise: 0.5, batch: 0 };
    const world = federatedWorld({ id, localSteps: 1 }, { environment });
    expect(metricAt(world, 1000, 'learner.off-optimum')).toBeLessThan(1e-6);
  });

  it.each([
    ['it is alone', { agents: 1, environment: { id: 'dataset' } }],
    ['it holds all the data', { environment: { id: 'dataset', split: 'one' } }],
  ])('lets the server train if %s', (_, overrides) => {
    const world = federatedWorld({ id }, overrides);
    expect(metricAt(world, 20, 'learner.rounds')).toBe(20);
    expect(metricAt(world, 20, 'world.sent')).toBe(0);
  });
});
