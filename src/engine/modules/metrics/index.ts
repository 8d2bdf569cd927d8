import type { WorldMetric } from '../../contract/metric.ts';
import { percent, ratio } from '../../math/ratio.ts';

const fallsWith = { metric: 'environment.unserved', clause: 'of the work is not done' };

/** The metrics that every simulation has, in display order. */
export const metrics: readonly WorldMetric[] = [
  {
    id: 'in-flight',
    label: 'Messages in flight',
    unit: '',
    help: 'Messages sent but not yet delivered or dropped.',
    better: 'less',
    primary: true,
    read: ({ transport }) => transport.inFlight,
  },
  {
    id: 'sent',
    label: 'Messages sent',
    unit: '',
    help: 'Messages sent since the start.',
    kind: 'cost',
    better: 'less',
    primary: true,
    cumulative: true,
    fallsWith,
    read: ({ transport }) => transport.sent,
  },
  {
    id: 'alive',
    label: 'Agents up',
    unit: '',
    help: 'Number of agents that are running.',
    better: 'more',
    primary: true,
    read: ({ alive, outages: { falls: crashes, returns: restarts } }) => alive.length - crashes + restarts,
  },
  {
    id: 'delivered',
    label: 'Messages delivered',
    unit: '',
    help: 'Messages that reached a running agent.',
    cumulative: true,
    read: ({ transport }) => transport.delivered,
  },
  {
    id: 'dropped',
    label: 'Messages dropped',
    unit: '',
    help: 'Messages dropped by packet loss, a cut link or a crashed receiver.',
    better: 'less',
    cumulative: true,
    read: ({ transport }) => transport.dropped,
  },
  {
    id: 'dropped-share',
    label: 'Drop rate',
    unit: '%',
    help: 'Percentage of sent messages that were dropped.',
    sinceStartOnly: true,
    better: 'less',
    read: ({ transport }) => percent(transport.dropped, transport.sent),
  },
  {
    id: 'redundant',
    label: 'Redundant messages',
    unit: '%',
    help: 'Percentage of delivered messages that carried no new information.',
    sinceStartOnly: true,
    better: 'less',
    read: ({ transport, redundant }) => percent(redundant, transport.delivered),
  },
  {
    id: 'bytes',
    label: 'Bytes sent',
    unit: 'B',
    help: 'Total bytes sent over the network.',
    kind: 'cost',
    better: 'less',
    cumulative: true,
    fallsWith,
    read: ({ transport }) => transport.bytes,
  },
  {
    id: 'busiest',
    label: 'Max messages per agent',
    unit: '',
    help: 'Total messages sent by the busiest agent.',
    better: 'less',
    fallsWith,
    read({ transport: { sentBy } }) {
      let max = 0;
      for (let agent = 0; agent < sentBy.length; agent++) if (sentBy[agent] > max) max = sentBy[agent];
      return max;
    },
  },
  {
    id: 'broken',
    label: 'Safety violated',
    unit: '%',
    help: '100% once a protocol invariant, such as agreement among honest agents, is violated; otherwise 0%.',
    better: 'less',
    read: ({ verdict }) => (verdict?.state === 'violated' ? 100 : 0),
  },
  {
    id: 'seconds',
    label: 'Simulated time',
    unit: 's',
    help: 'Simulated time since the start.',
    read: ({ now }) => now,
  },
  // In the long run, availability = MTTF / (MTTF + MTTR) (Barlow & Proschan, Statistical Theory of Reliability,
  // 1975).
  {
    id: 'available',
    label: 'Agent availability',
    unit: '%',
    help: 'Uptime as a percentage of total time, over all agents.',
    sinceStartOnly: true,
    better: 'more',
    read: ({ outages, now, alive }) => 100 * (1 - ratio(outages.secondsUntil(now), now * alive.length)),
  },
  // `outages.falls` counts crashes, and `outages.returns` counts restarts.
  {
    id: 'timeToFailure',
    label: 'Mean time to failure',
    unit: 's',
    help: 'MTTF: total uptime divided by the number of crashes.',
    sinceStartOnly: true,
    better: 'more',
    read: ({ outages, now, alive }) => ratio(now * alive.length - outages.secondsUntil(now), outages.falls),
  },
  {
    id: 'timeToRepair',
    label: 'Mean time to repair',
    unit: 's',
    help: 'MTTR: total downtime divided by the number of recoveries.',
    sinceStartOnly: true,
    better: 'less',
    read: ({ outages, now }) => ratio(outages.secondsUntil(now), outages.returns),
  },
];
