import { common, type Network, meanSeconds } from '../contract/network.ts';

const params = { meanSeconds, ...common };

/** Memoryless delays. */
export const exponential: Network<typeof params> = {
  id: 'exponential',
  label: 'Exponential delay',
  summary: 'Most messages are quick and a few take very long; later ones often overtake them.',
  words: 'internet latency lag wifi',
  source: 'The memoryless delay of asynchronous analyses; Boyd et al., IEEE Trans. IT 52(6), 2006.',
  params,
  draw: (values, chance) => chance.exponential(values.meanSeconds),
  drawMany: (values, chance, count, into) => chance.exponentials(values.meanSeconds, count, into),
  mean: (values) => values.meanSeconds,
};
