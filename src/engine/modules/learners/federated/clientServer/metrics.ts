/** The node colourings (channels), metrics and agent names that FedAvg and SCAFFOLD share. */
import { type Channel, perAgent } from '../../../../contract/channel.ts';
import type { Host } from '../../../../contract/host.ts';
import type { Metric } from '../../../../contract/metric.ts';
import { isPauseDue, type Resumable } from '../../../../contract/resumable.ts';
import { trainingChannels } from '../shared/channels.ts';
import { trainingMetrics } from '../shared/metrics.ts';
import { squaredDistance } from '../shared/models.ts';
import { isAlwaysLying } from '../shared/unreliableAgents.ts';
import { countSampled, firstClient, type Sampling } from './params.ts';
import { type ClientServerState, type ReceivedUpdate, SERVER } from './state.ts';

/** The categories of the role channel. */
const [CLIENT_ROLE, SERVER_ROLE, BYZANTINE_ROLE] = [0, 1, 2];

function roleOf({ byzantine }: Host, agent: number): number {
  if (byzantine[agent]) return BYZANTINE_ROLE;
  return agent === SERVER ? SERVER_ROLE : CLIENT_ROLE;
}

export const clientChannels: readonly Channel<ClientServerState>[] = [
  {
    id: 'part',
    label: 'Role',
    categories: ['client', 'server', 'Byzantine'],
    colours: ['grey', 'ink', 'wrong'],
    meanings: { main: 1, byzantine: 2 },
    read: (_state, host) => perAgent(host, (agent) => roleOf(host, agent)),
  },
  ...trainingChannels,
];

export const clientMetrics = <V extends Sampling>(
  hasUniformWeights: (values: V) => boolean,
): readonly Metric<ClientServerState, V>[] => [
  ...trainingMetrics<V>(SERVER, hasUniformWeights, firstClient),
  {
    id: 'in-time',
    label: 'On-time clients',
    unit: '%',
    help: 'Percentage of the previous round’s sampled clients that replied before the next round.',
    better: 'more',
    read: ({ onTimeFraction }) => 100 * onTimeFraction,
  },
  {
    id: 'drift',
    label: 'Disagreement between client updates',
    short: 'Client drift',
    unit: '',
    help: 'Client drift: root mean square distance of the models that clients returned in the previous round from their mean. 0 with only one.',
    better: 'less',
    read: ({ updateSpread }) => updateSpread,
  },
  {
    id: 'class-coverage',
    label: 'Classes in a round',
    unit: '%',
    help: 'Expected percentage of the classes that occur in the data of one round’s sampled clients. 100 for regression, which has no class to miss.',
    better: 'more',
    read: (_state, host, values) => expectedClassCoverage(host, values),
  },
  {
    id: 'attackers',
    label: 'Attackers among the clients',
    short: 'Attackers',
    unit: '%',
    help: 'Percentage of clients that poison every update.',
    better: 'less',
    read(_state, host, values) {
      const first = firstClient(host, values);
      let attackers = 0;
      for (let client = first; client < host.n; client++) attackers += Number(isAlwaysLying(host, client));
      return (100 * attackers) / (host.n - first);
    },
  },
];

function* expectedClassCoverage(host: Host, values: Sampling): Resumable<number> {
  const { training, n } = host;
  // For each class, the number of clients that have a sample of it.
  const holders = (training?.classNames() ?? []).map(() => 0);
  if (!training || holders.length === 0) return 100;
  const first = firstClient(host, values);
  for (let client = first; client < n; client++) {
    const counts = training.countClasses(client);
    for (let label = 0; label < holders.length; label++) holders[label] += Number(counts[label] > 0);
    if (isPauseDue(client)) yield;
  }
  const clients = n - first;
  let covered = 0;
  for (const count of holders) {
    // The probability that sampling without replacement draws none of the class's holders.
    let missed = 1;
    for (let drawn = 0; drawn < countSampled(values, clients) && missed > 0; drawn++)
      missed *= (clients - count - drawn) / (clients - drawn);
    covered += 1 - missed;
  }
  return (100 * covered) / holders.length;
}

/** The root mean square distance of the updates' models from their mean. */
export function measureSpread(updates: readonly ReceivedUpdate[]): number {
  const mean = new Float64Array(updates[0].update.model.length);
  for (const { update } of updates) for (let d = 0; d < mean.length; d++) mean[d] += update.model[d];
  for (let d = 0; d < mean.length; d++) mean[d] /= updates.length;
  const squares = updates.reduce((sum, { update }) => sum + squaredDistance(update.model, mean), 0);
  return Math.sqrt(squares / updates.length);
}

export const agentName = (_state: unknown, _host: unknown, _values: unknown, agent: number): string =>
  agent === SERVER ? 'Server' : `Client ${agent}`;
