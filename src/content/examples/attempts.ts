/** Examples in which LLMs make several attempts at each task of a benchmark, and a strategy picks one answer. */
import { defineExamples } from './define.ts';
import type { Example } from './example.ts';
import { named, say } from './finding.ts';
import { count } from './resultPhrases.ts';
import {
  attemptView,
  benchmark,
  customModelControls,
  customModelOptions,
  teamNetwork,
  vote,
  VOTE_NOTE,
} from './teamSettings.ts';
import { contrast } from './verdict.ts';

const codeBenchmark = { ...benchmark, preset: 'cruxeval' };
const sliderRanges = { agents: [1, 128], 'environment.price': [0.01, 100] } as const;
// One run is too noisy to show a difference of a point or two.
const view = { ...attemptView, seeds: 8 };

/** The one benchmark to which the rule of debate was fitted. */
const DEBATE_PRESET = 'mmlu';
const SUCCESS = 'environment.success';
const COST = 'environment.cost';
/** A debate is counted in calls, because the price of a reply is not known. */
const CALLS = 'environment.calls';

export const attemptExamples: Example[] = defineExamples([
  {
    id: 'cheap-or-strong',
    listing: { chapter: 'teams', more: 4, lesson: 'attempts' },
    title: 'Many cheap attempts or one strong one',
    question: 'A cheap model many times, or a strong one once?',
    description:
      'A cascade asks GPT-4 (strong) only if two answers of GPT-3.5 (cheap) differ. Error rates are measured, prices assumed.',
    summary:
      'Ten votes of GPT-3.5 fall well short of one GPT-4 attempt at the same price. At these prices, a cascade gets most of the gain for less.',
    answer: {
      reads: 'dots',
      metrics: [COST],
      word: ({ designs: [cheap, strong], quote }) =>
        contrast(
          cheap,
          strong,
          { ahead: 'Cheap is more accurate', behind: 'Strong is more accurate', tied: 'Equally accurate' },
          say`${named(strong, 'one strong answer')} gets ${quote(strong.now)} right for ${quote(strong.now, COST)}, and ${named(cheap, count(cheap.now.at, 'cheap vote'))} ${quote(cheap.now)} for ${quote(cheap.now, COST)}`,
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
    hasRealAlternatives: true,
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
      'Strong model': {
        own: ['agents', 'environment.model'],
        agents: 1,
        environment: { ...codeBenchmark, model: 'strong' },
      },
      Cascade: {
        own: ['agents', 'architecture.strategy'],
        agents: 3,
        architecture: { ...vote, strategy: 'cascade' },
      },
    },
    winner: 'Strong model',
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
    listing: { chapter: 'teams', more: 5, lesson: 'attempts' },
    title: 'Debate against voting with equal calls',
    question: 'Is debate better than voting, call for call?',
    description:
      'Three LLMs debate when they disagree, and four only vote. A reply counts as one call, though real ones cost more.',
    summary:
      'One round of debate does no better than spending its calls on further voters, and real replies cost more.',
    answer: {
      reads: 'dots',
      metrics: [CALLS],
      word({ designs: [debate, voting], quote }) {
        const debated = say`${named(debate, 'debate')} solves ${quote(debate.now)} of tasks`;
        const voted = say`${named(voting, 'a vote')} ${quote(voting.now)}`;
        return contrast(
          debate,
          voting,
          { ahead: 'Debate is ahead', behind: 'Voting is ahead', tied: 'They tie' },
          debate.setting('environment.preset') === DEBATE_PRESET
            ? say`${debated} with ${quote(debate.now, CALLS)} calls each, and ${voted} with ${quote(voting.now, CALLS)}`
            : say`${debated}, and ${voted}. The rule of debate was fitted only to MMLU`,
        );
      },
    },
    suggestion: 'raise Persuasiveness to 3.',
    action: { set: { 'architecture.persuasion': 3 } },
    hasRealAlternatives: true,
    keywords:
      'multi-agent debate, discussion, deliberation, debate vs voting at equal cost, debate versus majority vote, compute-matched, same budget, MMLU, DyLAN, argue discuss convince persuade agree disagree criticize rounds opinion change mind',
    ...customModelOptions,
    slidersReplayFrom: 0,
    sliderRanges,
    curveRanges: { success: [0, 100] },
    scenario: {
      agents: 3,
      network: teamNetwork,
      environment: { ...benchmark, preset: DEBATE_PRESET },
      architecture: { ...vote, strategy: 'debate' },
    },
    label: 'Debate',
    pinned: { Vote: { own: ['agents', 'architecture.strategy'], agents: 4, architecture: vote } },
    view: {
      ...view,
      charts: [SUCCESS, CALLS, 'environment.notChosen'],
      scaling: { against: COST, from: 1, to: 7, steps: 7, spacing: 'linear', seeds: 12 },
      // No slider for agents: the calls are equal only at these two sizes. Scaling compares the others.
      controls: ['architecture.persuasion', 'environment.correlationScale', 'environment.preset'],
    },
  },
]);
