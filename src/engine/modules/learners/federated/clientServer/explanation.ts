/**
 * What the views say about federated rounds: the list of rules, the labels of the trace of models, and which
 * messages are drawn as poisoned.
 */
import type { AlgorithmRule, SentMessage } from '../../../../contract/explanation.ts';
import type { Host } from '../../../../contract/host.ts';
import { isAlwaysLying } from '../shared/unreliableAgents.ts';
import type { TraceNames } from '../shared/trace.ts';
import { type ClientReply, type ClientUpdate, UPDATE } from './state.ts';

export const RULES = {
  sample: { when: 'A round starts', action: 'The server sends the global model to a sample of clients.' },
  train: { when: 'The global model arrives', action: 'Train it for a few steps on your own data.' },
  reply: { when: 'Training is done', action: 'Send the model back. The data stays with you.' },
  collect: { when: 'An update arrives in time', action: 'The server keeps it until the round ends.' },
  aggregate: {
    when: 'The round ends',
    action: 'The mean of the updates, or a robust aggregate, becomes the global model.',
  },
} satisfies Record<string, AlgorithmRule>;

export function nameTrace({ merging }: { merging: string }): TraceNames {
  const isMean = merging === 'mean';
  return {
    label: 'Models in each round',
    caption: `clients train apart, and the server ${isMean ? 'averages' : 'aggregates'}`,
    moves: { train: 'Local training', merge: isMean ? 'Averaging' : 'Aggregation', global: 'Global model' },
  };
}

/**
 * Whether an update is poisoned: its client always lies, or it sometimes lies and has sent a model whose
 * weights all equal `attack`.
 */
export const isPoisoned = (host: Host, attack: number, client: number, { model }: ClientUpdate): boolean =>
  isAlwaysLying(host, client) ||
  (host.traits.honesty[client] < 1 && model.every((weight) => weight === attack));

/** Whether to draw a message as wrong. Only clients' updates can be poisoned. */
export function isWrongMessage(
  _state: unknown,
  host: Host,
  { attack }: { attack: number },
  { from, kind, payload }: SentMessage,
): boolean {
  return kind === UPDATE && isPoisoned(host, attack, from, payload as ClientReply);
}
