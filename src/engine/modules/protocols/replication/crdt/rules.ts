import type { AlgorithmRule } from '../../../../contract/explanation.ts';
import type { Values } from './params.ts';

export const RULES = {
  update: {
    when: 'A client makes an update',
    action: 'Apply it to your own replica, without asking anyone.',
  },
  gossip: { when: 'The gossip interval ends', action: 'Exchange your whole state with a random neighbour.' },
  mergeCounts: {
    when: 'A state with news arrives',
    action: 'Keep the larger count for each replica. The value is their sum.',
    onlyIf: { key: 'kind', is: ['g-counter', 'pn-counter'] },
  },
  mergeSets: {
    when: 'A state with news arrives',
    action: 'Take the union. A remove cancels only the adds that it has seen.',
    onlyIf: { key: 'kind', is: ['g-set', 'or-set'] },
  },
  mergeWrites: {
    when: 'A state with news arrives',
    action: 'Keep the value with the later timestamp, and discard the other.',
    onlyIf: { key: 'kind', is: ['lww-register', 'lww-counter'] },
  },
  ignore: { when: 'An old or repeated state arrives', action: 'Merge it too, which changes nothing.' },
} satisfies Record<string, AlgorithmRule>;

export const findMergeRule = ({ kind }: Values): AlgorithmRule =>
  [RULES.mergeCounts, RULES.mergeSets].find(({ onlyIf }) => onlyIf.is.includes(kind)) ?? RULES.mergeWrites;
