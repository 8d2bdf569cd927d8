import { choice, defaultsOf, integer, number, toggle, type ValuesOf } from '../../../../contract/params.ts';
import { teamParams, type TeamValues } from '../shared/params.ts';

const forChecker = { when: { key: 'strategy', is: ['checker'] } };

export const params = {
  strategy: choice<'vote' | 'lead' | 'checker' | 'cascade' | 'debate'>({
    label: 'Strategy',
    compareNotes: [
      {
        lists: ['architecture.strategy'],
        text: 'Ends with a stronger model',
        when: [{ key: 'architecture.strategy', is: ['cascade'] }],
      },
      {
        lists: ['architecture.strategy'],
        text: 'Is meant for up to 4 agents, since a larger group agrees less often',
        when: [{ key: 'architecture.strategy', is: ['cascade'] }],
        unless: [{ key: 'agents', is: [1, 2, 3, 4] }],
        isUnranked: true,
      },
    ],
    isDesign: true,
    words: 'majority vote, early stopping, best of n, verifier, cascade, routing',
    help: 'Who makes an attempt, and how one answer is chosen.',
    default: 'vote',
    options: [
      {
        value: 'vote',
        label: 'Plurality vote',
        help: 'Every agent answers, and the most common answer wins.',
      },
      {
        value: 'lead',
        label: 'Stop at a lead',
        help: 'Agents answer one after another, until one answer is far enough ahead.',
      },
      {
        value: 'checker',
        label: 'Best of N with a checker',
        help: 'Every answer is checked, and the one that passes most often wins.',
      },
      {
        value: 'cascade',
        label: 'Cascade',
        help: 'The last agent has the strong model, and decides only if the others disagree.',
      },
      {
        value: 'debate',
        label: 'Debate, then vote',
        help: 'Unless more than two thirds agree, all read the answers and reply once more.',
      },
    ],
  }),
  lead: integer({
    label: 'Lead to stop at',
    words: 'adaptive consistency, first to ahead by k',
    help: 'Votes by which an answer must be ahead of every other.',
    default: 3,
    min: 1,
    max: 20,
    live: true,
    when: { key: 'strategy', is: ['lead'] },
  }),
  testCatches: number({
    ...teamParams.testCatches,
    label: 'Checker detection rate',
    help: 'Percentage of wrong answers that the checker rejects (15% to 87% measured for LLMs). It judges each attempt anew.',
    default: 1,
    ...forChecker,
  }),
  testAlarms: number({
    ...teamParams.testAlarms,
    label: 'Checker false rejection rate',
    help: 'Percentage of correct answers that the checker rejects.',
    default: 0,
    ...forChecker,
  }),
  checkCost: number({
    label: 'Cost of a check',
    help: 'The price and tokens of checking one answer, as a percentage of those of the attempt.',
    default: 0,
    min: 0,
    max: 2,
    step: 0.05,
    percent: true,
    live: true,
    ...forChecker,
  }),
  sameAnswers: toggle({
    label: 'Same answers as a vote',
    words: 'common random numbers, paired comparison',
    help: 'The checker has a random stream of its own, so the agents answer exactly as in a vote with the same seed.',
    default: false,
    ...forChecker,
  }),
  persuasion: number({
    label: 'Persuasiveness of a correct answer',
    words: 'persuasion, convincing',
    help: 'How many times as likely an agent is to adopt a peer’s correct answer as a wrong one. The default is fitted to recorded debates of GPT-3.5.',
    default: 1.2,
    min: 0.5,
    max: 5,
    step: 0.05,
    unit: '×',
    live: true,
    when: { key: 'strategy', is: ['debate'] },
  }),
  turnSeconds: teamParams.turnSeconds,
};

const perfect = { strategy: 'checker', testCatches: 1, testAlarms: 0 };
const free = { strategy: 'checker', checkCost: 0 };

export const assumptions = [
  { when: { ...perfect, ...free }, text: 'The checker is assumed to be perfect and free.' },
  { when: perfect, text: 'The checker is assumed to be perfect.' },
  { when: free, text: 'The checker is assumed to be free.' },
];

export type Values = ValuesOf<typeof params> & TeamValues;

/** The strategy alone limits the work, and every agent sees the whole task and all earlier results. */
export const toTeamValues = (values: ValuesOf<typeof params>): TeamValues => ({
  ...defaultsOf(teamParams),
  ...values,
  budget: teamParams.budget.max,
  tries: 'once',
  tests: values.strategy === 'checker',
  voting: 'alike',
  firstTurn: 0,
  overlook: 0,
  stateLoss: 0,
  handoffLoss: 0,
});
