import { type Channel, perAgent } from '../../../../contract/channel.ts';
import { machineUtilization } from './metrics.ts';
import type { Values } from './params.ts';
import { agentMachines, type JobShopState } from './state.ts';

/** The categories of the state channel. */
const [IDLE, BUSY, WAITING, NO_MACHINE] = [0, 1, 2, 3];

/** The values by which the job shop's nodes can be coloured. An agent may run several machines. */
export const channels: readonly Channel<JobShopState, Values>[] = [
  {
    id: 'state',
    label: 'Machine state',
    categories: ['idle', 'busy', 'waiting for scheduled job', 'no machine'],
    colours: ['paleGrey', 'blue', 'grey', 'paleGrey'],
    meanings: { main: 1 },
    read: (state, host, { rule }) =>
      perAgent(host, (agent) => {
        const machines = agentMachines(state, host, agent);
        if (machines.length === 0) return NO_MACHINE;
        if (machines.some((machine) => state.currentJob[machine] >= 0)) return BUSY;
        const isWaiting = rule === 'plan' && machines.some((machine) => state.queues[machine].length > 0);
        return isWaiting ? WAITING : IDLE;
      }),
  },
  {
    id: 'waiting',
    label: 'Queue length',
    read: (state, host) =>
      perAgent(host, (agent) =>
        agentMachines(state, host, agent).reduce((sum, machine) => sum + state.queues[machine].length, 0),
      ),
  },
  {
    id: 'busy',
    label: 'Utilization',
    read: (state, host) =>
      perAgent(host, (agent) => {
        const machines = agentMachines(state, host, agent);
        const total = machines.reduce((sum, machine) => sum + machineUtilization(state, host, machine), 0);
        return machines.length === 0 ? 0 : total / machines.length;
      }),
  },
];
