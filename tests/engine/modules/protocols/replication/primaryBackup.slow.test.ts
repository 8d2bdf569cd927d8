import { describe, expect, it } from 'vitest';
import { metricValues } from '../../../../../src/engine/kernel/outcome.ts';
import type { World } from '../../../../../src/engine/kernel/world.ts';
import { openWorld } from '../../../../../src/engine/open.ts';
import { trialCount } from '../../../../helpers/sample.ts';
import { findProfile } from '../../../../tools/swarm/profiles.ts';
import { randomScenario } from '../../../../tools/swarm/randomScenario.ts';
import { runTrial } from '../../../../tools/swarm/trial.ts';

const LATENCY = 0.01;
const HEARTBEAT_INTERVAL = 0.5;
const TIMEOUT = 2;
const COMMANDS = 5000;

const primaryBackupWorld = (
  protocol: Record<string, unknown> = {},
  overrides: Record<string, unknown> = {},
): World =>
  openWorld({
    version: 1,
    seed: 3,
    agents: 5,
    topology: { id: 'complete' },
    network: { id: 'constant', meanSeconds: LATENCY },
    environment: { id: 'records', rate: 50 },
    protocol: { id: 'primary-backup', beatSeconds: HEARTBEAT_INTERVAL, timeoutSeconds: TIMEOUT, ...protocol },
    ...overrides,
  });
const metric = (world: World, name: string): number => metricValues(world)[`protocol.${name}`];
const primaries = (world: World): number[] => world.layers[0].host.inRole('primary');

/** Crashes the given agents and returns the time spent without a primary. */
function failoverSeconds(crashAt: number, crashed: number[]): number {
  const world = primaryBackupWorld({}, { environment: { id: 'records', rate: 0.01 } });
  world.advance(crashAt);
  for (const agent of crashed) world.crash(agent);
  world.advance(crashAt + 20);
  expect(primaries(world)).toEqual([crashed.length]);
  return metric(world, 'vacant');
}

describe('primary-backup replication', () => {
  it('failover takes the timeout minus the time since the last heartbeat', () => {
    const seconds = Array.from({ length: 10 }, (_, i) =>
      failoverSeconds(5.02 + (i * HEARTBEAT_INTERVAL) / 10, [0]),
    );
    for (const duration of seconds) {
      expect(duration).toBeGreaterThan(TIMEOUT - HEARTBEAT_INTERVAL);
      expect(duration).toBeLessThanOrEqual(TIMEOUT + LATENCY);
    }
    expect(Math.max(...seconds) - Math.min(...seconds)).toBeCloseTo(0.9 * HEARTBEAT_INTERVAL, 6);
  });

  it('failover takes one more timeout if the first backup has also crashed', () => {
    expect(failoverSeconds(5.02, [0, 1]) - failoverSeconds(5.02, [0])).toBeCloseTo(TIMEOUT, 6);
  });

  /**
   * Crashes and restarts the current primary 20 times under 30% message loss, then lets the system settle.
   */
  function runRepeatedFailovers(protocol: Record<string, unknown>): World {
    const world = primaryBackupWorld(protocol, {
      network: { id: 'constant', meanSeconds: LATENCY, loss: 0.3 },
      environment: { id: 'records', rate: 25, limit: COMMANDS },
    });
    for (let round = 1; round <= 20; round++) {
      // Vary the phase. Otherwise every crash would come just after a heartbeat, when all backups are up to
      // date.
      world.advance(world.now + 5 + ((round * 0.137) % HEARTBEAT_INTERVAL));
      const [primary] = primaries(world);
      world.crash(primary);
      world.advance(world.now + 5);
      world.restart(primary);
    }
    world.advance(240);
    return world;
  }

  it('synchronous replication loses no acknowledged write under single failures', () => {
    const world = runRepeatedFailovers({ waits: true });
    expect(metric(world, 'answered')).toBe(COMMANDS);
    expect(metric(world, 'lost')).toBe(0);
    expect(metricValues(world)['environment.decided']).toBe(100);
  });

  it('asynchronous replication loses writes on a lossy network', () => {
    expect(metric(runRepeatedFailovers({ waits: false }), 'lost')).toBeGreaterThan(0);
  });

  it('a partition produces two primaries and lost writes, and the older one steps down after it heals', () => {
    const world = primaryBackupWorld();
    world.advance(5);
    world.links.partition(Int32Array.of(0, 1, 1, 1, 1));
    world.advance(15);
    expect(primaries(world)).toEqual([0, 1]);
    expect(metric(world, 'lost')).toBeGreaterThan(0);
    world.links.partition(null);
    world.advance(20);
    expect(primaries(world)).toEqual([1]);
  });

  it('recovers from random faults', () => {
    const profile = findProfile('primary-backup');
    const trials = Array.from({ length: trialCount(10, 60) }, (_, i) =>
      runTrial(profile, randomScenario(profile, i + 1)),
    );
    expect(trials.filter(({ stalled, violation }) => stalled || violation !== null)).toEqual([]);
  });
});
