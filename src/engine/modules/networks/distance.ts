import { common, meanSeconds, type Network } from '../../contract/network.ts';
import { number } from '../../contract/params.ts';

const params = {
  meanSeconds: {
    ...meanSeconds,
    label: 'Latency per unit distance',
    help: 'Latency across one side of the unit square in which agents are placed.',
  },
  fixedSeconds: number({
    label: 'Base latency',
    help: 'Latency added to every hop, regardless of distance.',
    default: 0.05,
    min: 0,
    max: 5,
    step: 0.01,
    unit: 's',
    live: true,
  }),
  ...common,
};

/**
 * Latency is linear in the length of the link. If the topology has no positions, every link has length 0.5.
 */
export const distance: Network<typeof params> = {
  id: 'distance',
  label: 'Distance-based latency',
  summary: 'Latency grows linearly with the distance between agents.',
  listing: { tagline: 'Messages take longer between agents that are far apart' },
  words: 'propagation delay, geographic, WAN, planet, satellite',
  source: 'Waxman, Routing of multipoint connections, IEEE JSAC 6(9), 1988.',
  params,
  spatial: true,
  draw: (values, _chance, length) => values.fixedSeconds + values.meanSeconds * length,
  mean: (values) => values.fixedSeconds + values.meanSeconds / 2,
};
