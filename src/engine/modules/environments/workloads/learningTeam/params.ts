import { choice, integer, number, percentage, toggle, type ValuesOf } from '../../../../contract/params.ts';

const withCheap = { key: 'models', is: ['cheap', 'mixed'] };
const withStrong = { key: 'models', is: ['mixed', 'strong'] };
const whileChecking = { key: 'checks', is: [true] };
const shortTime = { min: 0, max: 1, step: 0.005, unit: 's' };
const price = { min: 0, max: 100, step: 0.1, unit: '¢/s' };

export const params = {
  roles: choice({
    label: 'Architecture',
    help: 'Which agent takes a task, and how many kinds of task it carries in its context.',
    words: 'monolith, microservices',
    default: 'generalists',
    isDesign: true,
    options: [
      {
        value: 'generalists',
        label: 'Generalists',
        help: 'Any idle agent takes the next task, so each carries all kinds in its context.',
      },
      {
        value: 'specialists',
        label: 'Specialists',
        help: 'Each kind has a queue, and an agent serves only the kinds in its equal part of them.',
      },
      {
        value: 'orchestrator',
        label: 'Orchestrator',
        help: 'A lead briefs one idle worker at a time on its task, and solves none itself.',
      },
    ],
  }),
  rule: choice({
    label: 'Learning',
    help: 'How an outcome, an agent’s own or a reported one, changes its note on that kind of task.',
    words: 'win-stay, lose-shift',
    default: 'score',
    isDesign: true,
    options: [
      { value: 'stick', label: 'Stick', help: 'The first method that succeeds stays the note for good.' },
      { value: 'switch', label: 'Switch', help: 'A method that succeeds stays the note until it fails.' },
      {
        value: 'score',
        label: 'Keep score',
        help: 'The note is the method with the best recent record. Every outcome is reported.',
      },
    ],
  }),
  fading: percentage({
    label: 'Fading of the score',
    knob: { values: [0.1, 0.4, 0.7], of: { key: 'rule', is: ['score'] } },
    help: 'Assumed share of a kind’s counts that each of its outcomes erases. More drops a stale note sooner, and a right one too.',
    words: 'forgetting, discount',
    default: 0.1,
    when: { key: 'rule', is: ['score'] },
  }),
  models: choice({
    label: 'Models',
    help: 'Which agents run the strong model, which guesses better, slips less and costs more.',
    default: 'cheap',
    isDesign: true,
    options: [
      { value: 'cheap', label: 'Cheap', help: 'Every agent runs the cheap model.' },
      { value: 'mixed', label: 'Mixed', help: 'Every fourth agent runs the strong model.' },
      { value: 'strong', label: 'Strong', help: 'Every agent runs the strong model.' },
    ],
  }),
  standby: toggle({
    label: 'Standby',
    help: 'The next running agent takes over the kinds or the lead of a crashed one, whose notes survive.',
    words: 'failover',
    default: false,
  }),
  checks: toggle({
    label: 'Check reports',
    help: 'Each report is checked once, in its sender’s time, and is sent only if it passes.',
    default: false,
  }),
  overlap: percentage({
    label: 'Tasks that cross specialties',
    help: 'Probability that a task turns out to be of another kind, for which a specialist needs the whole context.',
    default: 0.25,
  }),
  changes: toggle({
    label: 'Changes',
    help: 'The right method for each kind of task changes from time to time, which makes its notes wrong.',
    words: 'drift',
    default: false,
  }),
  changeSeconds: number({
    label: 'Time between changes',
    help: 'The right method for each kind of task changes this often. The kinds take turns.',
    default: 30,
    min: 1,
    max: 600,
    scale: 'log',
    unit: 's',
    when: { key: 'changes', is: [true] },
  }),
  surges: toggle({
    label: 'Surges',
    help: 'Many of the new tasks are of one kind. The surge moves to another kind every 15 s.',
    words: 'hot spot, skew',
    default: false,
  }),
  surge: percentage({
    label: 'Tasks in a surge',
    help: 'Share of the new tasks that belong to the surge.',
    default: 0.3,
    when: { key: 'surges', is: [true] },
  }),
  openTasks: integer({
    label: 'Open tasks per agent',
    help: 'Assumed number of tasks that wait or are under way. Only a finished one is replaced, so one long queue empties the others.',
    words: 'backlog, work in progress',
    default: 3,
    min: 1,
    max: 100,
  }),
  readSeconds: number({
    label: 'Time to read a message',
    help: 'Assumed time that a message costs its receiver, unless that is idle. A bundle of reports is one message.',
    default: 0.04,
    ...shortTime,
  }),
  contextSeconds: number({
    label: 'Context time per kind',
    help: 'Assumed time that each kind in an agent’s context adds to a task. There are 24 kinds.',
    default: 0.02,
    ...shortTime,
  }),
  briefSeconds: number({
    label: 'Time to brief a worker',
    help: 'Assumed time that the lead spends on each task. It always knows the task’s true kind.',
    default: 0.05,
    ...shortTime,
    when: { key: 'roles', is: ['orchestrator'] },
  }),
  taskSeconds: number({
    label: 'Work per task',
    help: 'Assumed mean time of the work itself, at speed 1. A task takes from half to one and a half times as long.',
    default: 1,
    min: 0.1,
    max: 100,
    scale: 'log',
    unit: 's',
  }),
  cheapGuess: percentage({
    label: 'Right guesses of a cheap agent',
    help: 'Assumed probability of picking the right method without a note. The default is a blind guess among six.',
    default: 1 / 6,
    when: withCheap,
  }),
  cheapSuccess: percentage({
    label: 'Success of a cheap agent',
    help: 'Assumed probability of solving a task with the right method.',
    default: 0.85,
    when: withCheap,
  }),
  cheapCost: number({
    label: 'Price of a cheap agent',
    help: 'Assumed cost of one cheap agent, whether it works or not.',
    default: 1,
    ...price,
    when: withCheap,
  }),
  strongGuess: percentage({
    label: 'Right guesses of a strong agent',
    help: 'Assumed probability of picking the right method without a note.',
    default: 0.6,
    when: withStrong,
  }),
  strongSuccess: percentage({
    label: 'Success of a strong agent',
    help: 'Assumed probability of solving a task with the right method.',
    default: 0.95,
    when: withStrong,
  }),
  strongCost: number({
    label: 'Price of a strong agent',
    help: 'Assumed cost of one strong agent, whether it works or not.',
    default: 4,
    ...price,
    when: withStrong,
  }),
  luck: percentage({
    label: 'Success with a wrong method',
    help: 'Assumed probability that a wrong method solves a task, which can teach a wrong note.',
    default: 0.1,
  }),
  standbyShare: percentage({
    label: 'Time for standby',
    help: 'Assumed time that standby adds to each task, relative to its work.',
    default: 0.05,
    when: { key: 'standby', is: [true] },
  }),
  checkSeconds: number({
    label: 'Time to check a report',
    help: 'Assumed time that a check costs the report’s sender.',
    default: 0.1,
    ...shortTime,
    when: whileChecking,
  }),
  catches: percentage({
    label: 'False reports rejected',
    help: 'Assumed probability that a check rejects a liar’s report.',
    default: 0.95,
    when: whileChecking,
  }),
  falseAlarms: percentage({
    label: 'True reports rejected',
    help: 'Assumed probability that a check rejects an honest report.',
    default: 0.1,
    when: whileChecking,
  }),
};

export type Values = ValuesOf<typeof params>;

/** What an agent's model can do, and what it costs in cents a second. */
export interface Model {
  guess: number;
  success: number;
  cost: number;
}

export const isStrong = ({ models }: Values, agent: number): boolean =>
  models === 'strong' || (models === 'mixed' && agent % 4 === 3);

export const modelOf = (values: Values, agent: number): Model =>
  isStrong(values, agent)
    ? { guess: values.strongGuess, success: values.strongSuccess, cost: values.strongCost }
    : { guess: values.cheapGuess, success: values.cheapSuccess, cost: values.cheapCost };
