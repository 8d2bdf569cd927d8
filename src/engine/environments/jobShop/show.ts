import { type Channel, perAgent } from '../../contract/channel.ts';
import type { Metric } from '../../contract/metric.ts';
import type { Host } from '../../contract/host.ts';
import { type Floor } from './floor.ts';
import type { Values } from './params.ts';

/** The machines of an agent, by their numbers: they are dealt out in turn. */
const machinesOf = ({ shop }: Floor, host: Host, agent: number): number[] =>
  Array.from({ length: Math.ceil((shop.machines - agent) / host.n) }, (_, nth) => agent + nth * host.n);

export const shopChannels: readonly Channel<Floor, Values>[] = [
  {
    id: 'state',
    label: 'Machine',
    categories: ['free', 'works', 'waits for its plan’s job', 'no machine'],
    read: (floor, host, { rule }) =>
      perAgent(host, (agent) => {
        const own = machinesOf(floor, host, agent);
        const isWaiting = rule === 'plan' && own.some((machine) => floor.waiting[machine].length > 0);
        if (own.length === 0) return 3;
        return own.some((machine) => floor.working[machine] >= 0) ? 1 : isWaiting ? 2 : 0;
      }),
  },
  {
    id: 'waiting',
    label: 'Jobs waiting',
    read: (floor, host) =>
      perAgent(host, (agent) =>
        machinesOf(floor, host, agent).reduce((sum, machine) => sum + floor.waiting[machine].length, 0),
      ),
  },
  {
    id: 'busy',
    label: 'Share of time busy',
    read: (floor, host) =>
      perAgent(host, (agent) => {
        const last = machinesOf(floor, host, agent).at(-1);
        return last === undefined ? 0 : busyShare(floor, host.now, last);
      }),
  },
];

export const shopMetrics: readonly Metric<Floor, Values>[] = [
  {
    id: 'makespan',
    label: 'Makespan',
    unit: 'units',
    help: 'Units of duration from the start to the end of the last job; until then, those gone by.',
    better: 'less',
    primary: true,
    read: ({ jobsDone, shop, finishedAt }, { now }, { unitSeconds }) =>
      (jobsDone === shop.jobs.length ? finishedAt : now) / unitSeconds,
  },
  {
    id: 'operations',
    label: 'Operations done',
    unit: '%',
    help: 'Share of all operations that are done.',
    primary: true,
    read: ({ operations, operationsDone }) => (operations === 0 ? 100 : (100 * operationsDone) / operations),
  },
  {
    id: 'waiting',
    label: 'Jobs waiting',
    unit: '',
    help: 'Jobs that wait before a machine.',
    better: 'less',
    primary: true,
    read: ({ waiting }) => waiting.reduce((sum, { length }) => sum + length, 0),
  },
  {
    id: 'busy',
    label: 'Machines busy',
    unit: '%',
    help: 'Busy time of all machines / machines × time so far.',
    read(floor, { now }) {
      const { machines } = floor.shop;
      let busy = 0;
      for (let machine = 0; machine < machines; machine++) busy += busyShare(floor, now, machine);
      return (100 * busy) / machines;
    },
  },
  {
    id: 'flow',
    label: 'Mean flow time',
    unit: 'units',
    help: 'Mean time from the start to a job’s end, over finished jobs.',
    better: 'less',
    read: ({ jobsDone, flowSeconds }, _host, { unitSeconds }) =>
      jobsDone === 0 ? 0 : flowSeconds / jobsDone / unitSeconds,
  },
  {
    id: 'interrupted',
    label: 'Begun in vain',
    unit: '',
    help: 'Operations that a breakdown ended, to be begun anew.',
    better: 'less',
    read: ({ interrupted }) => interrupted,
  },
];

function busyShare(floor: Floor, now: number, machine: number): number {
  if (now === 0) return 0;
  const present = floor.working[machine] < 0 ? 0 : now - floor.startedAt[machine];
  return (floor.busySeconds[machine] + present) / now;
}
