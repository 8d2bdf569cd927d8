// Measures HyParView's overlay: the graph of the links in the running agents' active views.

import type { Host } from '../../../../contract/host.ts';
import type { Protocol } from '../../../../contract/protocol.ts';
import { ratio } from '../../../../math/ratio.ts';
import type { params } from './params.ts';
import type { HyParViewState } from './state.ts';

type HyParViewProtocol = Protocol<typeof params, HyParViewState>;

/** Indices into the categories of the `role` channel. */
const NOT_JOINED = 0;
const ISOLATED = 1;
const CONNECTED = 2;
const VIEW_FULL = 3;

export const channels: HyParViewProtocol['channels'] = [
  {
    id: 'role',
    label: 'Overlay status',
    categories: ['not yet joined', 'isolated', 'connected', 'view full'],
    colours: ['grey', 'ochre', 'paleBlue', 'blue'],
    read: ({ joined, active }, _host, values) =>
      active.map((neighbours, agent) => {
        if (joined[agent] === 0) return NOT_JOINED;
        if (neighbours.length === 0) return ISOLATED;
        return neighbours.length < values.active ? CONNECTED : VIEW_FULL;
      }),
  },
  { id: 'active', label: 'Active neighbours', read: ({ active }) => active.map(({ length }) => length) },
  { id: 'passive', label: 'Passive members', read: ({ passive }) => passive.map(({ length }) => length) },
];

export const metrics: HyParViewProtocol['metrics'] = [
  {
    id: 'component',
    label: 'Largest component',
    unit: '%',
    better: 'more',
    help: 'Share of running agents in the largest connected component of the overlay.',
    primary: true,
    intermittent: true,
    read: (state, host) => 100 * measureOverlay(state, host).largest,
  },
  {
    id: 'neighbours',
    label: 'Mean live neighbours',
    unit: '',
    help: 'Mean number of live active neighbours.',
    primary: true,
    intermittent: true,
    read: (state, host) => measureOverlay(state, host).mean,
  },
  {
    id: 'mutual',
    label: 'Symmetric links',
    unit: '%',
    help: 'Share of active links that are in the views of both ends.',
    intermittent: true,
    read: (state, host) => 100 * measureOverlay(state, host).mutual,
  },
  {
    id: 'failures',
    label: 'Neighbour timeouts',
    unit: '',
    help: 'Active neighbours removed after a timeout.',
    read: ({ counts }) => counts.failures,
  },
  {
    id: 'repairs',
    label: 'Requests to spares',
    unit: '',
    help: 'Neighbour requests sent to refill an active view.',
    read: ({ counts }) => counts.repairs,
  },
  {
    id: 'shuffles',
    label: 'Shuffles',
    unit: '',
    help: 'Shuffles started.',
    read: ({ counts }) => counts.shuffles,
  },
];

export const verdict: HyParViewProtocol['verdict'] = (state, host) => {
  if (state.joined.includes(0)) return null;
  const { largest, mutual } = measureOverlay(state, host);
  // A lone agent has no links, so `mutual` is NaN, which passes this test.
  if (largest !== 1 || mutual < 1) return null;
  return {
    state: 'converged',
    text: 'All running agents are connected and every link is symmetric.',
  };
};

interface OverlayMeasures {
  /** The share of running agents that are in the largest connected component. */
  largest: number;
  /** The share of links that are in the views of both ends. NaN if there are no links. */
  mutual: number;
  /** The mean number of running members in a running agent's active view. */
  mean: number;
}

export function measureOverlay({ active }: HyParViewState, { n, alive }: Host): OverlayMeasures {
  const neighbours: number[][] = Array.from({ length: n }, () => []);
  let links = 0;
  let mutual = 0;
  let running = 0;
  for (let agent = 0; agent < n; agent++) {
    if (!alive[agent]) continue;
    running += 1;
    for (const member of active[agent]) {
      if (!alive[member]) continue;
      links += 1;
      if (active[member].includes(agent)) mutual += 1;
      neighbours[agent].push(member);
      neighbours[member].push(agent);
    }
  }
  return {
    largest: ratio(countLargestComponent(neighbours, alive), running),
    mutual: ratio(mutual, links),
    mean: ratio(links, running),
  };
}

/** Runs a breadth-first search from each running agent that has not been visited. */
function countLargestComponent(neighbours: readonly number[][], alive: Uint8Array): number {
  const n = neighbours.length;
  const visited = new Uint8Array(n);
  let largest = 0;
  for (let agent = 0; agent < n; agent++) {
    if (!alive[agent] || visited[agent]) continue;
    const queue = [agent];
    visited[agent] = 1;
    for (let head = 0; head < queue.length; head++)
      for (const next of neighbours[queue[head]]) {
        if (visited[next]) continue;
        visited[next] = 1;
        queue.push(next);
      }
    largest = Math.max(largest, queue.length);
  }
  return largest;
}
