import { describe, expect, it } from 'vitest';
import { crashAt, run } from './helpers.ts';

const busy = { arrivals: 'closed', users: 256, thinkSeconds: 0.001, services: [[0.1]] };

describe.each(['replicas', 'pooled'])('as %s', (layout) => {
  function serve(settings: object, agents = 48, seconds = 10, extra = {}) {
    const monolith = { id: 'monolith', layout, routing: 'shortest', choices: 16, ...settings };
    const metrics = run(seconds, agents, busy, monolith, extra);
    return { throughput: metrics['environment.throughput'], staleness: metrics['architecture.staleness'] };
  }

  it.each([0.5, 1])('the busiest lock limits throughput if a share of %d wants one item', (hotShare) => {
    const limit = 100 / (hotShare + (1 - hotShare) / 8);
    expect(Math.abs(serve({ lockShare: 0.1, locks: 8, hotShare }).throughput / limit - 1)).toBeLessThan(0.1);
  });

  it('a crash frees the locks that it interrupts', () => {
    const faults = [0, 1, 2, 3].map((agent) => crashAt(1 + agent / 10, agent, 0.05));
    const settings = { lockShare: 0.9, locks: 4, coherency: 0.01, peers: 2 };
    expect(serve(settings, 4, 30, { faults }).throughput).toBeGreaterThan(
      0.8 * serve(settings, 4, 30).throughput,
    );
  });

  it('telling two gains only through bundling', () => {
    const [all, bundled, unbundled] = [{}, { peers: 2 }, { peers: 2, entryShare: 1 }].map((settings) =>
      serve({ coherency: 0.01, ...settings }, 24, 20),
    );
    expect(bundled.throughput).toBeGreaterThan(4 * all.throughput);
    expect(Math.abs(unbundled.throughput / all.throughput - 1)).toBeLessThan(0.15);
    expect(all.staleness).toBe(0);
  });

  it('copies are staler among more agents, and fresh if the peers are everyone', () => {
    const [three, some, many] = [3, 16, 100].map(
      (agents) => serve({ coherency: 0.001, peers: 2 }, agents, 3).staleness,
    );
    expect(three).toBeCloseTo(0, 9);
    expect(some).toBeGreaterThan(0.05);
    expect(many).toBeGreaterThan(1.5 * some);
  });
});
