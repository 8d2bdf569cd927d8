import { describe, expect, it } from 'vitest';
import { normalCdf } from '../../../../../src/engine/math/index.ts';
import type { DetectorStats } from '../../../../../src/engine/modules/protocols/membership/detectorStats.ts';
import {
  createArrivalWindows,
  estimateFromWindow,
  recordInterval,
} from '../../../../../src/engine/modules/protocols/membership/phiAccrual/arrivalWindow.ts';
import {
  currentPhi,
  type PhiAccrualState,
} from '../../../../../src/engine/modules/protocols/membership/phiAccrual/monitors.ts';
import type { Values } from '../../../../../src/engine/modules/protocols/membership/phiAccrual/params.ts';
import { deviationsAt, phi } from '../../../../../src/engine/modules/protocols/membership/phiAccrual/phi.ts';
import { openWorld } from '../../../../../src/engine/open.ts';
import { layerState } from '../../../../../src/extras/evidence/layerState.ts';

type Fields = Record<string, unknown>;
const createScenario = (protocol: Fields, overrides: Fields = {}): Fields => ({
  version: 1,
  seed: 5,
  agents: 12,
  topology: { id: 'complete' },
  network: { id: 'constant', meanSeconds: 0.05 },
  environment: { id: 'facts', limit: 1 },
  protocol,
  ...overrides,
});

describe('φ', () => {
  it('is −log₁₀ of the normal tail probability', () => {
    expect(phi(1000, 1000, 100)).toBeCloseTo(Math.log10(2), 12);
    for (const z of [-3, -1, 0.5, 2, 5, 8])
      expect(phi(1000 + 100 * z, 1000, 100)).toBeCloseTo(-Math.log10(normalCdf(-z)), 9);
  });

  it('stays finite and increasing where the tail probability underflows', () => {
    const levels = [28, 29.99, 30.01, 35, 60, 1000].map((z) => phi(z, 0, 1));
    expect(levels).toEqual(levels.toSorted((a, b) => a - b));
    // Q(30) = 4.906713927148e-198 (tables of the normal distribution).
    expect(phi(30, 0, 1)).toBeCloseTo(-Math.log10(4.906713927148187) + 198, 5);
    expect(levels.every(Number.isFinite)).toBe(true);
  });

  it('reaches a threshold at the time given by deviationsAt', () => {
    for (const threshold of [0.2, 1, 3, 8, 16])
      expect(phi(2 + 0.3 * deviationsAt(threshold), 2, 0.3)).toBeCloseTo(threshold, 6);
  });
});

describe('the arrival window', () => {
  it('estimates the mean and standard deviation from the latest intervals only', () => {
    const windows = createArrivalWindows(3, 4);
    for (const interval of [9, 9, 9, 1, 2, 3, 6]) recordInterval(windows, 1, interval);
    const { mean, deviation } = estimateFromWindow(windows, 1);
    expect(mean).toBeCloseTo(3, 12);
    expect(deviation).toBeCloseTo(Math.sqrt((4 + 1 + 0 + 9) / 4), 12);
  });
});

describe('phi-accrual detection', () => {
  const protocol = { id: 'phi-accrual', periodSeconds: 1, deviationSeconds: 0.1 };

  it('suspects a crashed agent within four intervals, and no other agent', () => {
    const world = openWorld(createScenario(protocol), [{ time: 60, do: 'crash', agent: 3 }]);
    world.advance(64);
    const { suspectedBy, falseSuspicions } = layerState<DetectorStats>(world);
    expect(Array.from(suspectedBy)).toEqual(Array.from({ length: 12 }, (_, agent) => (agent === 3 ? 11 : 0)));
    expect(falseSuspicions).toBe(0);
  });

  it('applies a live change of the threshold', () => {
    const world = openWorld(createScenario({ ...protocol, estimate: 'known', threshold: 12 }));
    world.advance(20);
    expect(layerState<DetectorStats>(world).falseSuspicions).toBe(0);
    world.set('protocol.threshold', 0.5);
    world.advance(25);
    expect(layerState<DetectorStats>(world).falseSuspicions).toBeGreaterThan(0);
  });

  it('has a false positive rate of 10^−threshold', () => {
    const falsePositiveRate = (threshold: number): number => {
      const world = openWorld(createScenario({ ...protocol, estimate: 'known', threshold }));
      world.advance(400);
      const { intervals, mistakes } = layerState<PhiAccrualState>(world);
      return mistakes / intervals;
    };
    expect(falsePositiveRate(0.5)).toBeCloseTo(10 ** -0.5, 1);
    expect(falsePositiveRate(1.5)).toBeCloseTo(10 ** -1.5, 1);
  });

  it('raises φ while an agent is silent', () => {
    const world = openWorld(createScenario(protocol), [{ time: 30, do: 'crash', agent: 1 }]);
    const values = world.layer('protocol')?.values as Values;
    const phiAt = (time: number): number => {
      world.advance(time);
      return currentPhi(layerState<PhiAccrualState>(world), world, values, 0, 1);
    };
    const levels = [31, 31.5, 32, 33].map(phiAt);
    expect(levels).toEqual(levels.toSorted((a, b) => a - b));
    expect(levels[3]).toBeGreaterThan(8);
  });

  it('withdraws the suspicion when heartbeats resume', () => {
    const world = openWorld(createScenario(protocol), [
      { time: 30, do: 'crash', agent: 3 },
      { time: 40, do: 'restart', agent: 3 },
    ]);
    world.advance(60);
    expect(layerState<DetectorStats>(world).suspectedBy[3]).toBe(0);
    expect(layerState<DetectorStats>(world).withdrawnSuspicions).toBe(11);
  });
});

describe('all-to-all heartbeats', () => {
  const protocol = { id: 'heartbeat', periodSeconds: 1, timeoutSeconds: 2.5 };

  it('cost n − 1 messages per agent and interval', () => {
    const world = openWorld(createScenario(protocol));
    world.advance(10 - 1e-9);
    expect(world.transport.sent).toBe(10 * 12 * 11);
  });

  it('detect a crash everywhere within the timeout plus latency, with no false suspicions', () => {
    const world = openWorld(createScenario(protocol), [{ time: 20, do: 'crash', agent: 3 }]);
    world.advance(20 + 2.5 + 0.06);
    expect(layerState<DetectorStats>(world).suspectedBy[3]).toBe(11);
    world.advance(100);
    expect(layerState<DetectorStats>(world).suspicions).toBe(11);
  });

  it('are routed to agents that are not neighbours', () => {
    const world = openWorld(createScenario(protocol, { topology: { id: 'ring' } }));
    world.advance(30);
    expect(layerState<DetectorStats>(world).suspicions).toBe(0);
  });
});
