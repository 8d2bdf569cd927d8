/**
 * The parameters that FedAvg and SCAFFOLD share, which agents are their clients, and warnings about the
 * settings.
 */
import type { Host } from '../../../../contract/host.ts';
import { choice, number, toggle, type ValuesOf } from '../../../../contract/params.ts';
import type { Scenario } from '../../../../contract/scenario.ts';
import { tooFewModelsWarnings } from '../aggregation/index.ts';
import { compressionParams, stragglerParams, trainingParams } from '../shared/params.ts';
import type { PrivacyValues } from '../shared/privacy.ts';
import { SERVER } from './state.ts';

const samplingParams = {
  participation: number({
    label: 'Client participation',
    help: 'Percentage of clients sampled in each round.',
    words: 'client fraction, client sampling',
    default: 1,
    min: 0.01,
    max: 1,
    percent: true,
    step: 0.01,
    live: true,
  }),
  serverTrains: toggle({
    label: 'Server is also a client',
    help: 'Whether agent 0 is sampled like the clients and trains on its share of the data. Otherwise that share is unused, unless no client has data.',
    words: 'cross-silo',
    default: false,
  }),
  weights: choice({
    label: 'Client weighting',
    help: 'How the server weights clients when averaging.',
    default: 'samples',
    options: [
      { value: 'samples', label: 'By sample count' },
      { value: 'uniform', label: 'Uniform' },
    ],
    live: true,
  }),
};

export const clientParams = {
  ...trainingParams,
  ...samplingParams,
  ...stragglerParams,
  ...compressionParams,
};

export type ClientValues = ValuesOf<typeof clientParams> & Partial<PrivacyValues>;

export type Sampling = Pick<ClientValues, 'serverTrains' | 'participation'>;

export const countSampled = ({ participation }: Sampling, clients: number): number =>
  Math.max(1, Math.round(participation * clients));

/** The clients are the agents from this one on. If only the server has data, it trains alone. */
export function firstClient(
  { n, training }: Host,
  { serverTrains }: Pick<ClientValues, 'serverTrains'>,
): number {
  if (serverTrains) return SERVER;
  for (let agent = SERVER + 1; agent < n; agent++) {
    const hasData = training?.weight(agent) !== 0;
    if (hasData) return SERVER + 1;
  }
  return SERVER;
}

export function clientWarnings(values: ClientValues, scenario?: Scenario): string[] {
  const { privacy, merging, compression, localSteps, stepSeconds, periodSeconds } = values;
  const warnings: string[] = [];
  if (scenario) {
    const clients = values.serverTrains ? scenario.agents : scenario.agents - 1;
    const setting = values.participation < 1 ? 'the client participation' : 'the number of agents';
    warnings.push(...tooFewModelsWarnings(values, countSampled(values, clients), setting));
  }
  if (scenario?.agents === 1) warnings.push('agents: the server has no clients, so it trains alone.');
  if (privacy === 'server' && merging !== 'mean')
    warnings.push(
      'Central differential privacy needs mean aggregation. With this rule, each client adds its own noise instead.',
    );
  if (privacy !== undefined && privacy !== 'none' && compression === 'top-k')
    warnings.push('With privacy noise, top-k compression selects mostly noise.');
  const trainingSeconds = localSteps * stepSeconds;
  if (trainingSeconds > periodSeconds)
    warnings.push(
      'Local training at speed 1 takes longer than a round, so most updates will arrive too late.',
    );
  // NaN, and so no warning, if the network has no mean latency.
  const roundTripSeconds = 2 * Number(scenario?.network.meanSeconds);
  if (roundTripSeconds > periodSeconds)
    warnings.push(
      'A message to a client and back takes longer than a round, so most updates will arrive too late. Raise the round duration.',
    );
  else if (trainingSeconds <= periodSeconds && trainingSeconds + roundTripSeconds > periodSeconds)
    warnings.push(
      'Local training plus a message to a client and back takes longer than a round, so most updates will arrive too late. Raise the round duration.',
    );
  return warnings;
}
