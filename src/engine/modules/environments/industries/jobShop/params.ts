import { choice, integer, number, text, toggle, type ValuesOf } from '../../../../contract/params.ts';
import { givenShops } from '../../../tasks/read/jobShop.ts';

export const params = {
  shop: choice({
    label: 'Instance',
    help: 'The jobs and machines to schedule.',
    default: 'ft06',
    options: [
      { value: 'ft06', label: 'ft06 (6 jobs, 6 machines)' },
      { value: 'random', label: 'Random' },
      { value: 'file', label: 'Custom', help: 'An instance that you open or type.' },
    ],
  }),
  jobs: integer({
    label: 'Jobs',
    help: 'Number of jobs in the random instance.',
    default: 10,
    min: 1,
    max: 100,
    when: { key: 'shop', is: ['random'] },
  }),
  machines: integer({
    label: 'Machines',
    help: 'Number of machines in the random instance. Each job visits all of them. 0 means one per agent.',
    zeroLabel: 'One per agent',
    default: 6,
    min: 0,
    max: 100,
    when: { key: 'shop', is: ['random'] },
  }),
  draw: integer({
    label: 'Instance seed',
    help: 'Selects the random instance, independently of the run’s seed.',
    default: 1,
    min: 0,
    max: 1e6,
    when: { key: 'shop', is: ['random'] },
  }),
  redraws: toggle({
    label: 'New instance for each run',
    help: 'Adds the run’s seed to the instance seed, so that a mean over runs covers many instances.',
    default: false,
    when: { key: 'shop', is: ['random'] },
  }),
  instance: text({
    label: 'Custom instance',
    help: 'OR-Library format: the numbers of jobs and machines, then one line per job with machine and duration pairs. Taillard format also works.',
    default: '2 2\n0 3 1 2\n1 4 0 1\n',
    maxLength: 200_000,
    placeholder: '2 2\n0 3 1 2\n1 4 0 1',
    check: (source) => givenShops.check(source),
    when: { key: 'shop', is: ['file'] },
  }),
  optimum: number({
    label: 'Best known makespan',
    help: 'Reference for the custom instance. 0 uses a lower bound instead.',
    unit: 'units',
    zeroLabel: 'Automatic',
    default: 0,
    min: 0,
    max: 1e12,
    when: { key: 'shop', is: ['file'] },
  }),
  rule: choice({
    label: 'Dispatching rule',
    help: 'How an idle machine picks its next operation.',
    default: 'most-work-left',
    options: [
      { value: 'first', label: 'First in, first out (FIFO)' },
      { value: 'shortest', label: 'Shortest operation (SPT)' },
      { value: 'longest', label: 'Longest operation (LPT)' },
      { value: 'most-work-left', label: 'Most work left (MWKR)' },
      {
        value: 'least-next',
        label: 'Shortest next queue (WINQ)',
        help: 'Machines exchange queue sizes and prefer the job whose next machine has the least work waiting.',
      },
      {
        value: 'plan',
        label: 'Central schedule',
        help: 'Computed in advance by simulated annealing. Machines wait for the scheduled job.',
      },
    ],
  }),
  moves: integer({
    label: 'Annealing iterations',
    help: 'Number of moves tried by the central scheduler.',
    default: 50_000,
    min: 1,
    max: 200_000,
    scale: 'log',
    when: { key: 'rule', is: ['plan'] },
  }),
  transport: choice({
    label: 'Job transport',
    help: 'How a job gets from one machine to the next.',
    default: 'network',
    options: [
      { value: 'network', label: 'Over the network' },
      { value: 'at-once', label: 'Instant' },
    ],
  }),
  unitSeconds: number({
    label: 'Time unit',
    help: 'Simulated seconds per unit of processing time.',
    default: 10,
    min: 0.001,
    max: 100_000,
    scale: 'log',
    unit: 's',
  }),
};

export type Values = ValuesOf<typeof params>;
