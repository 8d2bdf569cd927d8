import { common, meanSeconds, type Network } from '../../contract/network.ts';
import { log } from '../../math/logarithm.ts';

const params = { meanSeconds, ...common };

/** Latency is exponential, drawn independently for each message. */
export const exponential: Network<typeof params> = {
  id: 'exponential',
  label: 'Exponential latency',
  summary: 'Latency is exponentially distributed, so messages often arrive out of order.',
  listing: { tagline: 'Widely varying delays, so messages overtake each other' },
  words: 'random delay, asynchronous network, internet, lag, wifi',
  source: 'The memoryless delay of asynchronous analyses; Boyd et al., IEEE Trans. IT 52(6), 2006.',
  params,
  draw: (values, chance) => chance.exponential(values.meanSeconds),
  // Turns a batch of uniform numbers into latencies in place, by the inverse of the distribution function.
  quantiles({ meanSeconds: mean }, numbers, count) {
    for (let i = 0; i < count; i++) numbers[i] = mean * (0 - log(1 - numbers[i]));
  },
  mean: (values) => values.meanSeconds,
};
