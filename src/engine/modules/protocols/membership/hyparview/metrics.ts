import type { Host } from '../../../../contract/host.ts';
import { ratio } from '../../../../math/ratio.ts';
import type { HyParViewState } from './state.ts';

/** Share of running agents in the largest component, share of symmetric links, and mean degree. */
export function measureOverlay(
  { active }: HyParViewState,
  { n, alive }: Host,
): { largest: number; mutual: number; mean: number } {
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
  return {
    largest: ratio(largest, running),
    mutual: ratio(mutual, links),
    mean: ratio(links, running),
  };
}
