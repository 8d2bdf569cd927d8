import { expect, it } from 'vitest';
import { record } from '../../../../src/engine/open.ts';
import { BELOW_ONE_SIGMA, expectClose, expectShare, smallScenario } from '../../../helpers/layers.ts';

/** Floods one update, and returns the graph and every message's latency. */
function flood(agents: number, network: object, topology: object = { id: 'star' }) {
  const { messages, graph } = record(
    { ...smallScenario, agents, network, topology, protocol: { id: 'flooding' } },
    [],
    100,
  );
  const links = Array.from(messages.from, (from, i) => ({ from, to: messages.to[i] }));
  expect(links).not.toEqual([]);
  return {
    graph,
    links,
    latencies: Array.from(messages.sentAt, (sentAt, i) => messages.endedAt[i] - sentAt),
  };
}

it('jitter adds a uniform delay', () => {
  const { latencies } = flood(600, { id: 'constant', meanSeconds: 1, jitter: 2 });
  expectShare(latencies, (seconds) => seconds >= 1 && seconds <= 3, 1);
  expectShare(latencies, (seconds) => seconds < 1.5, 0.25);
});

it.each([0.2, 1.2])('a log-normal latency with mean 1 and σ = %d has the median e^(−σ²/2)', (sigma) => {
  const { latencies } = flood(600, { id: 'log-normal', meanSeconds: 1, sigma });
  const median = Math.exp(-(sigma ** 2) / 2);
  expectShare(latencies, (seconds) => seconds < median, 0.5);
  expectShare(latencies, (seconds) => seconds < median * Math.exp(sigma), BELOW_ONE_SIGMA);
});

it('the factor between groups applies only to links that join two groups', () => {
  const clusters = { id: 'stochastic-block', clusters: 2, inside: 4, outside: 3 };
  const { graph, links, latencies } = flood(10, { id: 'constant', meanSeconds: 2, between: 3 }, clusters);
  const groups = graph?.groups ?? [];
  expect(new Set(latencies)).toEqual(new Set([2, 6]));
  expectClose(
    latencies,
    links.map(({ from, to }) => (groups[from] === groups[to] ? 2 : 6)),
  );
});

it('a distance-based latency is a fixed part plus a part for the length', () => {
  const { graph, latencies } = flood(
    2,
    { id: 'distance', meanSeconds: 2, fixedSeconds: 0.7 },
    { id: 'grid' },
  );
  const [x0, y0, x1, y1] = graph?.positions ?? [];
  expectClose(latencies, [0.7 + 2 * Math.hypot(x1 - x0, y1 - y0)]);
});
