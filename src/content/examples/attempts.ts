/** Examples in which LLMs make several attempts at each task of a benchmark, and a strategy picks one answer. */
import type { Reading, ResultStatement } from './answer.ts';
import { defineExamples } from './define.ts';
import type { Example } from './example.ts';
import { contrast, count, findTop, numberOf, unlessMissing, YES_IF_HIGHER } from './resultPhrases.ts';
import { teamNetwork } from './teamSettings.ts';

const benchmark = { id: 'attempts' };
const codeBenchmark = { ...benchmark, preset: 'cruxeval' };
/** The sampling architecture, whose default strategy is a majority vote. */
const vote = { id: 'sampling' };
const VOTE_NOTE = 'the most votes win';
/** These sliders appear when the user describes a model of their own in place of a preset. */
const customModelControls = ['environment.accuracy', 'environment.correlation', 'environment.sameError'];
const sliderRanges = { agents: [1, 128], 'environment.price': [0.01, 100] } as const;
/** Lets the user enter their model's numbers, or import them from an evaluation. */
const customModelOptions = { offersEvaluation: true, conditionalControls: customModelControls };
const view = {
  main: 'stage',
  charts: ['environment.success', 'environment.cost'],
  pace: 3,
  duration: 3000,
  start: 750,
  window: 0,
  // One run is too noisy to show a difference of a point or two.
  seeds: 8,
} as const;

const SUCCESS = 'environment.success';
const COST = 'environment.cost';
const unlessUnfinished = (statement: ResultStatement): ResultStatement =>
  unlessMissing(SUCCESS, 'Tasks do not finish', statement);

export const isPerfectChecker = ({ setting }: Pick<Reading, 'setting'>): boolean =>
  setting('architecture.testCatches') === 1 && setting('architecture.testAlarms') === 0;

/** Sets the fewest votes that are enough against the user's number, or else against an end of the curve. */
function describeVotes(run: Reading): string {
  const top = findTop(run, SUCCESS);
  if (!top || !run.curve) return `The vote solves ${run.text(SUCCESS)} of tasks.`;
  const { points } = run.curve;
  const enough = points.find(({ at }) => at === top.from) ?? points[0];
  const candidates = [{ at: numberOf(run, 'agents'), run }, ...points.slice(-1), points[0]];
  const other = candidates.find(({ at }) => at !== enough.at) ?? enough;
  const rival = `${count(other.at, 'vote')} ${other.at === 1 ? 'solves' : 'solve'} ${other.run.text(SUCCESS)}`;
  const subject =
    top.from === 1
      ? 'One vote is enough: it solves'
      : top.from === top.last
        ? `More votes still help: ${top.last} votes solve`
        : `About ${top.from} votes are enough: they solve`;
  return `${subject} ${enough.run.text(SUCCESS)} of tasks, and ${rival}.`;
}

export const attemptExamples: Example[] = defineExamples([
  {
    id: 'votes-level-off',
    listing: { chapter: 'teams', card: 3, lesson: 'attempts' },
    title: 'Why votes level off',
    question: 'How many samples should I vote over?',
    description:
      'An LLM’s most common answer wins. For one real model on two benchmarks, 64 votes beat 8 by at most 2 points.',
    summary:
      'Eight voters get most of a vote’s gain, which levels off below 100%. Stopping once an answer leads by three does as well for less.',
    answer: { source: 'curve', state: unlessUnfinished(describeVotes) },
    suggestion: 'raise Agents to 32.',
    action: { set: { agents: 32 } },
    keywords:
      'self-consistency, majority vote, number of samples, voters, plateau, correlated errors, early stopping, GPQA',
    ...customModelOptions,
    slidersReplayFrom: 0,
    sliderRanges,
    scenario: { agents: 8, network: teamNetwork, environment: benchmark, architecture: vote },
    label: 'Vote',
    pinned: { 'Stop once 3 votes ahead': { architecture: { ...vote, strategy: 'lead' } } },
    opensAlone: true,
    view: {
      ...view,
      controls: ['agents', 'environment.price', 'environment.equalTasks', 'environment.preset'],
    },
  },
  {
    id: 'finding-and-choosing',
    listing: { chapter: 'teams', card: 4, lesson: 'attempts' },
    title: 'Finding an answer is easier than choosing it',
    question: 'Is a checker worth more than a vote?',
    description:
      'Both groups of LLMs give the same answers. One has a checker that looks for wrong ones, and the other votes.',
    summary:
      'Some attempt is usually correct, but a vote often picks another. A good checker keeps gaining long after the vote has stopped.',
    answer: {
      source: 'point',
      state: unlessUnfinished(
        contrast(SUCCESS, YES_IF_HIGHER, ([checked, voted], [run]) => {
          const isFree = run.setting('architecture.checkCost') === 0;
          const checker = `${isPerfectChecker(run) ? 'a perfect' : 'a fallible'}${isFree ? ', free' : ''} checker`;
          return `${checker} solves ${checked} of tasks, and a vote ${voted}`;
        }),
      ),
    },
    suggestion: 'lower Checker detection rate to 50%.',
    action: { set: { 'architecture.testCatches': 0.5 } },
    runNotes: { Checker: 'an answer that passes wins', Vote: VOTE_NOTE },
    keywords:
      'best of N, pass@k, verifier, unit tests, reward model, LLM judge, coverage, generation-verification gap, tests accept wrong patches',
    ...customModelOptions,
    slidersReplayFrom: 0,
    sliderRanges,
    scenario: {
      agents: 5,
      network: teamNetwork,
      environment: benchmark,
      architecture: { ...vote, strategy: 'checker', sameAnswers: true },
    },
    label: 'Checker',
    pinned: { Vote: { architecture: vote } },
    view: {
      ...view,
      controls: ['agents', 'architecture.testCatches', 'architecture.testAlarms', 'environment.preset'],
    },
  },
  {
    id: 'cheap-or-strong',
    listing: { chapter: 'teams', more: 2, lesson: 'attempts' },
    title: 'Many cheap attempts or one strong one',
    question: 'A cheap model many times, or a strong one once?',
    description:
      'GPT-3.5 (cheap) and GPT-4 (strong) answer questions about code. Their error rates are measured; prices are assumed.',
    summary:
      'Ten votes of GPT-3.5 fall well short of one GPT-4 attempt at the same price. At these prices, a cascade gets most of the gain for less.',
    answer: {
      source: 'point',
      metrics: [COST],
      state: unlessUnfinished(
        contrast(
          SUCCESS,
          { ahead: 'Cheap is more accurate', behind: 'Strong is more accurate', tied: 'Equally accurate' },
          ([voted, once], [cheap, strong]) =>
            `one strong answer gets ${once} right for ${strong.text(COST)}, and ${count(numberOf(cheap, 'agents'), 'cheap vote')} ${voted} for ${cheap.text(COST)}`,
        ),
      ),
    },
    suggestion: 'raise Strong model’s price to 30¢.',
    action: { set: { 'environment.strongPrice': 30 } },
    figures: ['environment.cost'],
    runNotes: {
      'Cheap vote': VOTE_NOTE,
      'Strong model': 'one attempt',
      Cascade: 'strong only if two cheap answers differ',
    },
    keywords:
      'cheap vs strong model, small model, large model, weak, expensive, cost, price, budget, cascade, routing, CRUXEval',
    ...customModelOptions,
    slidersReplayFrom: 0,
    // The cheap model stays the cheaper one.
    sliderRanges: { ...sliderRanges, 'environment.price': [0.01, 5], 'environment.strongPrice': [2, 100] },
    conditionalControls: [...customModelControls, 'environment.strongAccuracy'],
    scenario: { agents: 10, network: teamNetwork, environment: codeBenchmark, architecture: vote },
    label: 'Cheap vote',
    pinned: {
      'Strong model': { agents: 1, environment: { ...codeBenchmark, model: 'strong' } },
      Cascade: { agents: 3, architecture: { ...vote, strategy: 'cascade' } },
    },
    view: {
      ...view,
      // Three runs take longer to compute, and their differences are large.
      seeds: 4,
      scaling: { against: 'environment.cost', from: 1, to: 32, steps: 7 },
      // No choice of benchmark: the others have different models, and one has no strong model.
      controls: ['environment.strongPrice', 'environment.price', 'agents'],
    },
  },
  {
    id: 'debate-or-vote',
    listing: { chapter: 'teams', more: 3, lesson: 'attempts' },
    title: 'Debate against voting at equal cost',
    question: 'Is debate better than voting at equal cost?',
    description:
      'Three LLMs debate when they disagree, with defaults fitted to real debates of GPT-3.5 on MMLU. Four others only vote.',
    summary: 'One round of debate adds about a point, as much as its calls would add as further voters.',
    answer: {
      source: 'point',
      metrics: [COST],
      state: unlessUnfinished(
        contrast(
          SUCCESS,
          { ahead: 'Debate is ahead', behind: 'Voting is ahead', tied: 'They tie' },
          ([debated, voted], [debate, voting]) =>
            `debate solves ${debated} of tasks for ${debate.text(COST)} each, and a vote ${voted} for ${voting.text(COST)}`,
        ),
      ),
    },
    suggestion: 'raise Persuasiveness to 3.',
    action: { set: { 'architecture.persuasion': 3 } },
    keywords:
      'multi-agent debate, discussion, deliberation, debate vs voting at equal cost, debate versus majority vote, compute-matched, same budget, MMLU, DyLAN, argue discuss convince persuade agree disagree criticize rounds opinion change mind',
    ...customModelOptions,
    slidersReplayFrom: 0,
    sliderRanges,
    scenario: {
      agents: 3,
      network: teamNetwork,
      environment: { ...benchmark, preset: 'mmlu' },
      architecture: { ...vote, strategy: 'debate' },
    },
    label: 'Debate',
    pinned: { Vote: { agents: 4, architecture: vote } },
    view: {
      ...view,
      charts: [...view.charts, 'environment.notChosen'],
      scaling: { against: 'environment.cost', from: 1, to: 7, steps: 7, spacing: 'linear', seeds: 12 },
      // No slider for agents: the costs are equal only at these two sizes. Scaling compares the others.
      controls: ['architecture.persuasion', 'environment.price', 'environment.preset'],
    },
  },
]);
