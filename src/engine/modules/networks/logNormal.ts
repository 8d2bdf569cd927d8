import { common, meanSeconds, type Network } from '../../contract/network.ts';
import { number } from '../../contract/params.ts';
import { log } from '../../math/index.ts';

const params = {
  meanSeconds,
  sigma: number({
    label: 'Tail weight σ',
    help: 'Standard deviation of log latency: 0.5 resembles a data centre, 1.5 a poor mobile network.',
    default: 0.5,
    min: 0,
    max: 2,
    step: 0.05,
    live: true,
  }),
  ...common,
};

/** Latency is log-normal, with parameters for its mean and for the standard deviation σ of its logarithm. */
export const logNormal: Network<typeof params> = {
  id: 'log-normal',
  label: 'Log-normal latency',
  summary: 'Latency is log-normally distributed, with the heavy tail seen on real networks.',
  listing: { tagline: 'Mostly short delays with a heavy tail, as on real networks' },
  words: 'lognormal delay, heavy tail, internet, lag',
  source: 'Antoniou et al., On the log-normal distribution of network traffic, Physica D 167, 2002.',
  params,
  // A log-normal has mean exp(μ + σ²/2), so μ = ln(mean) − σ²/2.
  draw: (values, chance) =>
    chance.logNormal(log(values.meanSeconds) - (values.sigma * values.sigma) / 2, values.sigma),
  mean: (values) => values.meanSeconds,
};
