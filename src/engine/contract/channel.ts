import type { ChannelInfo } from './frame.ts';
import type { Host } from './host.ts';
import type { Resumable } from './resumable.ts';

/**
 * One number per agent, for node colour, node size and the inspector. Reading it must not change state.
 *
 *     { id: 'term', label: 'Term', read: ({ servers }) => servers.map(({ term }) => term) }
 */
export interface Channel<S = unknown, V = unknown> extends ChannelInfo {
  /** Replaces `categories` in legends when the labels depend on parameters. */
  categoryLabels?(this: void, values: V): readonly string[];
  /** `hasStopped` says that the run's clock will not move on, so a category that only time would end must end now. */
  read(
    state: S,
    host: Host,
    values: V,
    hasStopped?: boolean,
  ): ArrayLike<number> | Resumable<ArrayLike<number>>;
}

/** Builds a channel's values from a function of the agent. */
export function perAgent({ n }: Pick<Host, 'n'>, numberOf: (agent: number) => number): Float32Array {
  const numbers = new Float32Array(n);
  for (let agent = 0; agent < n; agent++) numbers[agent] = numberOf(agent);
  return numbers;
}

/**
 * By the id of a categorical channel: the ids of the counter channels that divide it into periods, as Raft's term
 * divides a server's role. They are recorded as often as the categorical channels.
 */
export const periodCounters: Readonly<Record<string, readonly string[] | undefined>> = {
  role: ['term', 'view', 'ballot'],
  doing: ['reviews'],
};
