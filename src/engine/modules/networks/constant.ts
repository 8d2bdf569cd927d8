import { common, type Network, meanSeconds } from '../../contract/network.ts';

const params = { meanSeconds, ...common };

/** Every message takes the same time. */
export const constant: Network<typeof params> = {
  id: 'constant',
  label: 'Constant latency',
  summary: 'Every message has the same latency, so messages sent together arrive together.',
  listing: { tagline: 'Every message takes the same time' },
  words: 'fixed delay, lag, ping, synchronous network',
  source: 'The synchronous model; N. Lynch, Distributed Algorithms, 1996, chapter 2.',
  params,
  constant: true,
  draw: (values) => values.meanSeconds,
  mean: (values) => values.meanSeconds,
};
