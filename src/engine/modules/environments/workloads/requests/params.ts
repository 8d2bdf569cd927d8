import { choice, integer, number, table, toggle, type ValuesOf } from '../../../../contract/params.ts';

export const params = {
  arrivals: choice({
    label: 'Arrival process',
    help: 'How requests arrive.',
    default: 'poisson',
    options: [
      { value: 'poisson', label: 'Poisson' },
      { value: 'regular', label: 'Fixed interval' },
      { value: 'closed', label: 'Closed loop' },
    ],
  }),
  rate: number({
    label: 'Request rate',
    help: 'Mean requests per second.',
    words: 'arrival rate, RPS, QPS, load',
    default: 6,
    min: 0.001,
    max: 10000,
    scale: 'log',
    unit: '1/s',
    live: true,
    when: { key: 'arrivals', is: ['poisson', 'regular'] },
  }),
  forEach: toggle({
    label: 'Rate is per agent',
    help: 'Multiplies the request rate by the number of agents.',
    words: 'weak scaling',
    default: false,
    when: { key: 'arrivals', is: ['poisson', 'regular'] },
  }),
  users: integer({
    label: 'Concurrent users',
    help: 'Each user sends a request, waits for the response and thinks before the next.',
    default: 10,
    min: 1,
    max: 100000,
    scale: 'log',
    when: { key: 'arrivals', is: ['closed'] },
  }),
  thinkSeconds: number({
    label: 'Think time',
    help: 'Mean time from a response to the user’s next request, exponentially distributed.',
    default: 1,
    min: 0.001,
    max: 10000,
    scale: 'log',
    unit: 's',
    live: true,
    when: { key: 'arrivals', is: ['closed'] },
  }),
  services: table({
    label: 'Service times',
    help: 'Mean seconds of work per request at each service, in order.',
    default: [[0.1, 0.1, 0.1]],
    min: 0,
    max: 10000,
    maxRows: 1,
    maxColumns: 100,
  }),
  shape: choice({
    label: 'Call pattern',
    help: 'Whether services are called in sequence or in parallel.',
    default: 'chain',
    options: [
      { value: 'chain', label: 'Chain' },
      { value: 'parallel', label: 'Parallel (fork-join)' },
    ],
  }),
  optional: integer({
    label: 'Optional services',
    help: 'A request still succeeds, degraded, if this many services at the end of the list fail. The first is always required.',
    words: 'graceful degradation, partial outage, fallback',
    default: 0,
    min: 0,
    max: 99,
    live: true,
  }),
  distribution: choice({
    label: 'Service time distribution',
    help: 'How service times vary around their mean.',
    default: 'exponential',
    options: [
      { value: 'exponential', label: 'Exponential' },
      { value: 'deterministic', label: 'Deterministic' },
      { value: 'hyperexponential', label: 'Hyperexponential' },
    ],
    live: true,
  }),
  phases: table({
    label: 'Request classes',
    help: 'One row per class: its weight, and its service time as a multiple of the mean.',
    default: [
      [0.5, 0.2],
      [0.5, 1.8],
    ],
    min: 0,
    max: 1000,
    maxRows: 10,
    maxColumns: 2,
    when: { key: 'distribution', is: ['hyperexponential'] },
  }),
  deadlineSeconds: number({
    label: 'Deadline',
    zeroLabel: 'None',
    help: 'Slower responses count as late. 0 means no deadline.',
    words: 'SLO, SLA',
    default: 0,
    min: 0,
    max: 100000,
    unit: 's',
    live: true,
  }),
  limit: integer({
    label: 'Request limit',
    zeroLabel: 'No limit',
    help: 'Total number of requests. 0 means unlimited.',
    default: 0,
    min: 0,
    max: 100000000,
    live: true,
  }),
  spikeFactor: number({
    label: 'Spike multiplier',
    help: 'Multiplies the request rate during the spike, or divides the think time in a closed loop. 1 means no spike.',
    words: 'traffic surge, flash crowd',
    default: 1,
    min: 0.01,
    max: 100,
    scale: 'log',
  }),
  spikeStartSeconds: number({
    label: 'Spike start',
    help: 'Time at which the traffic spike starts.',
    default: 30,
    min: 0,
    max: 100000,
    unit: 's',
  }),
  spikeSeconds: number({
    label: 'Spike duration',
    help: 'Length of the traffic spike.',
    default: 10,
    min: 0.001,
    max: 100000,
    unit: 's',
  }),
};

export type Values = ValuesOf<typeof params>;

/** Mean requests per second to all `n` agents. For a closed loop, the rate if every response were instant. */
export function totalArrivalRate(
  { arrivals, users, thinkSeconds, rate, forEach: isPerAgent }: Values,
  n: number,
): number {
  if (arrivals === 'closed') return users / thinkSeconds;
  return isPerAgent ? n * rate : rate;
}
