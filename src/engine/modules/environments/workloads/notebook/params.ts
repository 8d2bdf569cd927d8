import { integer, number, percentage, toggle, type ValuesOf } from '../../../../contract/params.ts';

const whileRewriting = { key: 'rewrites', is: [true] };
const whileChecking = { key: 'checks', is: [true] };

export const params = {
  kinds: integer({
    label: 'Kinds of task',
    help: 'Each task is of one kind, drawn at random. A notebook has room for one note on each kind.',
    default: 24,
    min: 1,
    max: 100,
  }),
  tasks: integer({
    label: 'Tasks per agent',
    help: 'The run ends when every running agent has done this many tasks.',
    default: 60,
    min: 1,
    max: 10_000,
  }),
  unaided: percentage({
    label: 'Success without a note',
    help: 'Probability that an agent solves a task on which it has no note. The default is an assumption.',
    default: 0.4,
    live: true,
  }),
  wrongFirst: percentage({
    label: 'Wrong first notes',
    help: 'Probability that an agent draws the wrong lesson from a task that it solved unaided. The default is an assumption.',
    default: 0.1,
    live: true,
  }),
  rewrites: toggle({
    label: 'Rewrite after each use',
    words: 'consolidation, reflection',
    help: 'An agent that has followed a note writes it anew. Otherwise a note stays as it was first written.',
    default: false,
    live: true,
  }),
  spoils: percentage({
    label: 'Rewrites that spoil',
    words: 'context collapse, drift',
    help: 'Probability that a rewrite turns a right note into a wrong one. The default is an assumption.',
    default: 0.05,
    live: true,
    when: whileRewriting,
  }),
  mends: percentage({
    label: 'Rewrites that mend',
    words: 'self-correction',
    help: 'Probability that a rewrite puts a wrong note right. We found no measurement of it, so the default is an assumption.',
    default: 0.02,
    live: true,
    when: whileRewriting,
  }),
  checks: toggle({
    label: 'Check notes',
    words: 'selective addition, curation',
    help: 'Each note is checked before it is added. If the check rejects it, the former note stays.',
    default: false,
    live: true,
  }),
  catches: percentage({
    label: 'Wrong notes rejected',
    help: 'Probability that a check rejects a wrong note. The default is an assumption.',
    default: 0.8,
    live: true,
    when: whileChecking,
  }),
  falseAlarms: percentage({
    label: 'Right notes rejected',
    help: 'Probability that a check rejects a right note. The default is an assumption.',
    default: 0.2,
    live: true,
    when: whileChecking,
  }),
  checkCost: percentage({
    label: 'Cost of a check',
    help: 'Time and cost of one check, relative to a task. The writer of the note waits for the check.',
    default: 0.5,
    live: true,
    when: whileChecking,
  }),
  taskSeconds: number({
    label: 'Time per task',
    help: 'Time that a task takes an agent of speed 1. The agent can use any note that arrives within that time.',
    default: 1,
    min: 0.01,
    max: 3600,
    scale: 'log',
    unit: 's',
  }),
};

export type Values = ValuesOf<typeof params>;
