import { type Channel, perAgent } from '../../../../contract/channel.ts';
import { agentModel, meanModel, type ModelState, squaredDistance } from './models.ts';

/** Local losses are too costly to evaluate for more agents than this. */
const MAX_AGENTS_WITH_LOSS = 1000;

export const trainingChannels: readonly Channel<ModelState>[] = [
  {
    id: 'loss',
    label: 'Local loss',
    *read(state, { n, training }) {
      const losses = new Float32Array(n);
      if (!training || n > MAX_AGENTS_WITH_LOSS) return losses;
      for (let agent = 0; agent < n; agent++) {
        losses[agent] = training.loss(agent, agentModel(state, agent));
        yield;
      }
      return losses;
    },
  },
  {
    id: 'apart',
    label: 'Distance from mean model',
    read(state, host) {
      const mean = meanModel(state, host);
      return perAgent(host, (agent) => Math.sqrt(squaredDistance(agentModel(state, agent), mean)));
    },
  },
  {
    id: 'samples',
    label: 'Local samples',
    read: (_state, host) => perAgent(host, (agent) => host.training?.weight(agent) ?? 0),
  },
];
