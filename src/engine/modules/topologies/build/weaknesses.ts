/** The weaknesses of a topology in which many agents depend on a hub. */
import type { Weakness } from '../../../contract/comparing.ts';

/** `who` opens each clause: "its agents hear only the hub". */
export const hubWeaknesses = (who: string): Weakness[] => [
  {
    clause: `${who}, and give little weight to a neighbour with so many links`,
    test: { words: 'With equal weights', path: 'learner.weights', value: 'equal' },
  },
  {
    clause: `${who}, and a hub pushes to only a few of its many neighbours in each round`,
    test: { words: 'If agents also pull', path: 'protocol.mode', value: 'push-pull' },
    when: [{ key: 'protocol.mode', is: ['push'] }],
  },
];
