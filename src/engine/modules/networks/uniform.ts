import { number, type ValuesOf } from '../../contract/params.ts';
import { common, type Network, meanSeconds } from '../../contract/network.ts';

const params = {
  meanSeconds,
  spread: number({
    label: 'Latency spread',
    help: 'Half-width of the latency range, relative to the mean.',
    default: 0.5,
    min: 0,
    max: 1,
    percent: true,
    step: 0.05,
    live: true,
  }),
  ...common,
};

const quantile = (values: ValuesOf<typeof params>, probability: number): number =>
  values.meanSeconds * (1 + values.spread * (2 * probability - 1));

/** Uniform between mean × (1 - spread) and mean × (1 + spread). */
export const uniform: Network<typeof params> = {
  id: 'uniform',
  label: 'Uniform latency',
  summary: 'Latency is uniformly distributed around the mean.',
  listing: { tagline: 'Delays spread evenly around the mean' },
  words: 'bounded delay, lag',
  source: 'Uniform distribution.',
  params,
  draw: (values, chance) => quantile(values, chance.uniform()),
  // Turns a batch of uniform numbers into latencies in place.
  quantiles(values, numbers, count) {
    for (let i = 0; i < count; i++) numbers[i] = quantile(values, numbers[i]);
  },
  mean: (values) => values.meanSeconds,
};
