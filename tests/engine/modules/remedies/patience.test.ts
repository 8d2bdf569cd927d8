import { describe, expect, it } from 'vitest';
import { metricValues } from '../../../../src/engine/kernel/outcome.ts';
import { openWorld } from '../../../../src/engine/open.ts';
import {
  addRttSample,
  createRttEstimate,
  estimateTimeout,
} from '../../../../src/engine/modules/remedies/shared/roundTrip.ts';

describe('adaptive timeouts', () => {
  it('follow RFC 6298', () => {
    const rtt = createRttEstimate();
    const timeouts = [100, 120, 90].map((seconds) => {
      addRttSample(rtt, seconds);
      return estimateTimeout(rtt, 0, 0);
    });
    expect(timeouts).toEqual([300, 272.5, 240.9375]);
  });

  it('end a retry storm caused by a fixed timeout that is too short', () => {
    const missed = (remedies: object[]): number => {
      const world = openWorld({
        version: 1,
        seed: 1,
        agents: 9,
        topology: { id: 'complete' },
        protocol: { id: 'flooding' },
        network: { id: 'exponential', meanSeconds: 0.005 },
        environment: { id: 'requests', rate: 20, services: [[0.05, 0.05, 0.05]], deadlineSeconds: 1 },
        architecture: { id: 'microservices', services: 3, timeoutSeconds: 0.2, retries: 2 },
        remedies,
      });
      world.advance(30);
      return metricValues(world)['environment.missed'];
    };
    const fixed = missed([]);
    expect(fixed).toBeGreaterThan(60);
    expect(missed([{ id: 'patience' }])).toBeLessThan(fixed / 3);
  });

  it('add no timeout to calls that have none, and warn about it', () => {
    const scenario = {
      version: 1,
      seed: 1,
      agents: 9,
      topology: { id: 'complete' },
      protocol: { id: 'flooding' },
      network: { id: 'constant' },
      environment: { id: 'requests' },
      architecture: { id: 'microservices' },
      remedies: [{ id: 'patience' }],
    };
    const world = openWorld(scenario);
    expect(world.warnings).toContainEqual(
      expect.stringContaining('needs heartbeats or service calls with a timeout'),
    );
    world.advance(20);
    expect(metricValues(world)['architecture.timeouts']).toBe(0);
  });

  it('detect crashes sooner from heartbeats, at the cost of more false suspicions', () => {
    const runHeartbeats = (remedies: object[]) => {
      const world = openWorld({
        version: 1,
        seed: 1,
        agents: 10,
        topology: { id: 'complete' },
        protocol: { id: 'heartbeat' },
        network: { id: 'exponential', meanSeconds: 0.1 },
        environment: { id: 'facts', limit: 1 },
        faults: [{ id: 'crash', betweenSeconds: 60, lastsSeconds: 20 }],
        remedies,
      });
      world.advance(500);
      return metricValues(world);
    };
    const [fixed, adaptive] = [runHeartbeats([]), runHeartbeats([{ id: 'patience' }])];
    expect(adaptive['protocol.detection']).toBeLessThan(fixed['protocol.detection'] / 2);
    expect(adaptive['protocol.false-suspicions']).toBeGreaterThan(10 * fixed['protocol.false-suspicions']);
  });
});
