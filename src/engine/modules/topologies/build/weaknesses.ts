/** What the weaknesses of several topologies share. */
import type { RowCondition, Weakness } from '../../../contract/comparing.ts';

/** Healing bridges a single crash. What then breaks a network depends on how far its survivors search. */
export const WITHOUT_HEALING: RowCondition = { key: 'remedies.heal', is: ['without'] };

/** For a topology in which many agents depend on a hub. `who` opens each clause: "its agents hear only the hub". */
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
