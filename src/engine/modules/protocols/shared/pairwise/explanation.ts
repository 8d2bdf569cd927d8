import type { AlgorithmRule, Glyph } from '../../../../contract/explanation.ts';
import type { PairwiseState } from './state.ts';

export const EXCHANGE_RULES = {
  request: { when: 'It is your turn', action: 'Send your value to a random neighbour, and wait.' },
  adopt: { when: 'The reply arrives', action: 'Take the value in it.' },
  busy: { when: 'A request arrives while you wait', action: 'Reply Busy.' },
} satisfies Record<string, AlgorithmRule>;

/** All rules of a pairwise protocol in reading order, given those of its responder. */
export function listExchangeRules(responses: Record<string, AlgorithmRule>): Record<string, AlgorithmRule> {
  const { request, ...later } = EXCHANGE_RULES;
  return { request, ...responses, ...later };
}

export const exchangeGlyph: Glyph<PairwiseState> = {
  kind: 'links',
  label: 'Exchange in progress',
  colour: 'purple',
  read: ({ waitingFor }, _host, _values, agent) => [waitingFor[agent]],
};
