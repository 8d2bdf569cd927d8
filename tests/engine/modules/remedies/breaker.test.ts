import { describe, expect, it } from 'vitest';
import type { Host } from '../../../../src/engine/contract/host.ts';
import { defineProtocol } from '../../../../src/engine/contract/protocol.ts';
import { metricValues } from '../../../../src/engine/kernel/outcome.ts';
import { Chance } from '../../../../src/engine/math/chance.ts';
import { openWorld } from '../../../../src/engine/open.ts';
import { layerState } from '../../../../src/extras/evidence/layerState.ts';
import { sampleBackoff } from '../../../../src/engine/modules/remedies/shared/backoff.ts';
import {
  createCircuit,
  recordOutcome,
  allowRequest,
} from '../../../../src/engine/modules/remedies/breaker/circuit.ts';

describe('the circuit breaker state machine', () => {
  /** A breaker that opened at time 0, with a threshold of 50% and an open time of 5 s. */
  function openBreaker() {
    const circuit = createCircuit();
    const allows = (now: number) => allowRequest(circuit, now, 5);
    const record = (startedAt: number, now: number, ok: boolean) =>
      recordOutcome(circuit, startedAt, now, ok, 0.5);
    // The failure rate 1 − 0.95ⁿ first exceeds one half at n = 14.
    for (let i = 1; i < 14; i++) expect([allows(0), record(0, 0, false)]).toEqual([true, null]);
    expect(record(0, 0, false)).toBe('opened');
    return { allows, record };
  }

  it('allows one probe after the open time, whose outcome decides', () => {
    const { allows, record } = openBreaker();
    expect(allows(4.9)).toBe(false);
    expect([allows(5), allows(5), record(5, 6, false)]).toEqual([true, false, null]);
    expect([allows(10.9), allows(11), record(11, 12, true)]).toEqual([false, true, 'closed']);
    expect(allows(12)).toBe(true);
  });

  it('allows another probe if the outcome of the first never arrives', () => {
    const { allows, record } = openBreaker();
    expect([5, 9.9, 10].map(allows)).toEqual([true, false, true]);
    expect(record(10, 10.1, true)).toBe('closed');
  });

  it('ignores calls that started before it opened, even during and after a probe', () => {
    const { allows, record } = openBreaker();
    expect([record(0, 4.9, true), allows(4.9)]).toEqual([null, false]);
    expect([allows(5), record(0, 5.1, true), record(5, 5.2, true)]).toEqual([true, null, 'closed']);
    for (let i = 0; i < 50; i++) expect(record(0, 6, false)).toBeNull();
  });
});

describe('exponential backoff', () => {
  it('is uniform up to a bound that doubles at most ten times', () => {
    const random = new Chance(1, 'backoff');
    for (const [failures, bound] of [
      [1, 2],
      [2, 4],
      [5, 32],
      [11, 2048],
      [60, 2048],
    ]) {
      const waits = Array.from({ length: 4000 }, () => sampleBackoff(random, 1, failures) / bound);
      const mean = waits.reduce((sum, wait) => sum + wait, 0) / waits.length;
      // Four standard errors of the mean of uniform numbers.
      expect(Math.abs(mean - 0.5)).toBeLessThan(4 / Math.sqrt(12 * waits.length));
      expect(Math.max(...waits)).toBeLessThan(1);
    }
  });
});

/** Agent 0 sends agent 1 a message every 0.1 s. The state lists the arrival times. */
const ticking = defineProtocol<Record<string, never>, number[]>({
  id: 'ticking',
  label: 'Ticking',
  summary: 'A test protocol.',
  source: 'This test.',
  params: {},
  messages: [{ id: 'number', label: 'Number', glyph: 'payload' }],
  timers: ['tick'],
  init: () => [],
  begin: (_arrivals, host: Host) => host.after(0, 0, 0.1),
  onTimer(_arrivals, host) {
    host.send(0, 1, 0, 0);
    host.after(0, 0, 0.1);
  },
  receive: (arrivals, host) => void arrivals.push(host.now),
});

/** Runs the protocol while agent 1 is down from 10 s to 60 s. */
function runWithOutage(seconds: number, remedies: object[], loss = 0) {
  const outage = [
    { time: 10, do: 'crash' as const, agent: 1 },
    { time: 60, do: 'restart' as const, agent: 1 },
  ];
  const scenario = {
    version: 1,
    seed: 3,
    agents: 2,
    topology: { id: 'complete' },
    protocol: { id: 'flooding' },
    environment: { id: 'facts', limit: 1 },
    network: { id: 'constant', meanSeconds: 0.01, loss },
    remedies,
  };
  const world = openWorld(scenario, outage, { protocol: ticking });
  world.advance(seconds);
  return { arrivals: layerState<number[]>(world), metrics: metricValues(world) };
}

describe('a breaker on every link', () => {
  it('blocks nearly all messages to a crashed peer and closes soon after its restart', () => {
    const { arrivals, metrics } = runWithOutage(100, [{ id: 'breaker' }]);
    const down = arrivals.filter((time) => time > 10.1 && time < 60);
    const first = arrivals.find((time) => time > 60) ?? Infinity;
    expect(down).toEqual([]);
    expect(first).toBeLessThan(60 + 5.2);
    // Half of the 1,000 messages fall in the outage. About 14 are sent, then one probe every 5 s.
    expect(metrics['remedies.0.opened']).toBe(1);
    expect(metrics['remedies.0.held']).toBeGreaterThan(45);
  });

  it('stays closed at 10% loss', () => {
    expect(runWithOutage(9, [{ id: 'breaker' }], 0.1).metrics['remedies.0.opened']).toBe(0);
  });
});

describe('a bulkhead on every link', () => {
  it('limits the unacknowledged messages to a crashed peer', () => {
    const dropped = (places: number): number => {
      const neverOpens = { opensAt: 1, patience: 'fixed', waitSeconds: 100 };
      return runWithOutage(59, [{ id: 'breaker', places, ...neverOpens }]).metrics['world.dropped'];
    };
    expect(dropped(3)).toBe(3);
    expect(dropped(0)).toBeGreaterThan(400);
  });
});

describe('retransmission with backoff', () => {
  it('sends fewer retransmissions to a crashed peer', () => {
    const repeats = (backoffSeconds: number) =>
      runWithOutage(59, [{ id: 'repeat', patience: 'fixed', waitSeconds: 1, repeats: 1000, backoffSeconds }])
        .metrics['remedies.0.repeats'];
    expect(repeats(1)).toBeLessThan(repeats(0) / 3);
  });
});
