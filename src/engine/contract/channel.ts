import type { ChannelInfo } from './frame.ts';
import type { Host } from './host.ts';
import type { Pausing } from './pausing.ts';

/**
 * What a part shows its agents by, read from its own state and nothing else: one number an agent.
 *
 *     { id: 'term', label: 'Term', read: ({ servers }) => servers.map(({ term }) => term) }
 */
export interface Channel<S = unknown, V = unknown> extends ChannelInfo {
  read(state: S, host: Host, values: V): ArrayLike<number> | Pausing<ArrayLike<number>>;
}

/** One number an agent, in the order of the agents. */
export function perAgent({ n }: Pick<Host, 'n'>, numberOf: (agent: number) => number): Float32Array {
  const numbers = new Float32Array(n);
  for (let agent = 0; agent < n; agent++) numbers[agent] = numberOf(agent);
  return numbers;
}
