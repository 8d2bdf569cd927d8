import { type Channel, perAgent } from '../../../../contract/channel.ts';

/** The first running agent orchestrates the next task. A fault can aim at it by this role. */
export const roleChannel: Channel = {
  id: 'role',
  label: 'Role',
  categories: ['worker', 'orchestrator'],
  colours: ['grey', 'purple'],
  meanings: { main: 1 },
  read(_state, host) {
    const orchestrator = host.alive.indexOf(1);
    return perAgent(host, (agent) => Number(agent === orchestrator));
  },
};
