/** The weaknesses that several team designs have. One that both designs of a pair have is never given as a reason. */
import type { RowCondition, Weakness, WeaknessTest } from '../../../../contract/comparing.ts';

export const REPEATS_WORK: Weakness = {
  clause: 'each of its agents needs a briefing, and repeats reading that the others do too',
  test: { words: 'Without repeated work', path: 'architecture.repeated', value: 0 },
};

export const WORKS_IN_ORDER: Weakness = {
  clause: 'it does only one step of a task at a time, and runs out of time',
  test: { words: 'Without a deadline', path: 'environment.deadlineSeconds', value: 0 },
  when: [
    // A search for the largest task would end at its own limit without a deadline, which closes any gap.
    { key: 'environment.grows', is: [false] },
    // On a sequential task, every design works in order.
    { key: 'environment.parallelShare', not: 0 },
    { key: 'environment.shape', is: ['mixed', 'apart', 'fork-join', 'layered'] },
  ],
};

const SPECIALISTS: RowCondition = { key: 'population', is: ['specialists'] };
const ONE_SKILL: WeaknessTest = { words: 'With only one type of work', path: 'population.kinds', value: 1 };

export const IGNORES_SKILLS: Weakness = {
  clause: 'it does not match the steps to its agents’ skills',
  test: ONE_SKILL,
  when: [SPECIALISTS],
};

export const ORCHESTRATOR_WEAKNESSES: readonly Weakness[] = [
  REPEATS_WORK,
  { ...IGNORES_SKILLS, when: [SPECIALISTS, { key: 'giving', is: ['turn'] }] },
  {
    clause: 'it must learn by trial and error who is good at which type of work',
    test: ONE_SKILL,
    when: [SPECIALISTS, { key: 'giving', is: ['learned'] }],
  },
];
