import { type Contest, wordContest } from './contest.ts';
import { defineExamples } from './define.ts';
import { type Evidence, type Finding, named, say, type Wording } from './finding.ts';
import { count } from './resultPhrases.ts';
import {
  ATTEMPT_STOPS,
  attemptView,
  benchmark,
  customModelOptions,
  teamNetwork,
  vote,
  VOTE_NOTE,
} from './teamSettings.ts';

const CATCHES = 'architecture.testCatches';
const CORRECTED = 'architecture.votesCorrected';
const SPOILED = 'architecture.votesSpoiled';
const FOUND = 'environment.found';

/** The vote ignores it. With its default of 100%, it would start to follow the slider only once that had been there. */
const detection = { testCatches: 0.8 };

function wordChecker(finding: Finding): Wording {
  const [{ now, setting }] = finding.designs;
  const gain = now.metric(CORRECTED) - now.metric(SPOILED);
  const contest: Contest = {
    sides: [
      { name: 'the checker', cause: gain > 0 && 'it saves right answers from being outvoted' },
      { name: 'the vote', cause: gain < 0 && 'the checker spoils more answers than it saves' },
    ],
    onAxis: (at) => `With ${count(at, 'agent')}`,
    onAssumption: (share) =>
      share === 0
        ? 'If no mistakes are caught'
        : `If ${share < Number(setting(CATCHES)) ? 'only ' : ''}${Math.round(100 * share)}% of mistakes are caught`,
  };
  return wordContest(finding, contest);
}

function explainChecker({ designs: [checker, voters], at }: Finding): Evidence {
  const [found, corrected, spoiled] = [FOUND, CORRECTED, SPOILED].map((id) =>
    Math.round(checker.now.metric(id)),
  );
  return {
    phrase: say`With ${count(at, 'agent')}, someone is right on ${found}% of tasks, and the ${named(voters, 'vote')} on ${Math.round(voters.now.mean)}%. The ${named(checker, 'checker')} corrects the vote on ${corrected}% of tasks, and spoils it on ${spoiled}%. A real checker repeats its mistakes, and would gain less.`,
    metric: CORRECTED,
  };
}

export const findingAndChoosingExamples = defineExamples([
  {
    id: 'finding-and-choosing',
    listing: { chapter: 'teams', card: 4, lesson: 'attempts' },
    title: 'Finding an answer is easier than choosing it',
    question: 'Is a checker worth more than a vote?',
    description:
      'Two groups of LLMs give the same answers. One votes. The other’s checker costs nothing, and errs both ways at random.',
    summary:
      'Some attempt is usually correct, but a vote often picks another. A checker saves such answers only if it catches enough mistakes.',
    answer: {
      word: wordChecker,
      why: explainChecker,
      assumption: CATCHES,
      metrics: [CORRECTED, SPOILED, FOUND],
    },
    suggestion: 'lower Mistakes caught to 20%.',
    action: { set: { [CATCHES]: 0.2 } },
    labels: { [CATCHES]: 'Mistakes caught' },
    runNotes: { Checker: 'rejects 20% of right answers too; the rest vote', Vote: VOTE_NOTE },
    sliderStops: { agents: ATTEMPT_STOPS, [CATCHES]: [0, 0.2, 0.4, 0.6, 0.8, 1] },
    curveRanges: { success: [50, 100] },
    keywords:
      'best of N, pass@k, verifier, unit tests, reward model, LLM judge, coverage, generation-verification gap, tests accept wrong patches',
    ...customModelOptions,
    slidersReplayFrom: 0,
    stillAt: 729.4,
    scenario: {
      agents: 4,
      network: teamNetwork,
      environment: benchmark,
      architecture: { ...vote, strategy: 'checker', sameAnswers: true, ...detection, testAlarms: 0.2 },
    },
    label: 'Checker',
    pinned: { Vote: { architecture: { ...vote, ...detection } } },
    view: { ...attemptView, controls: ['agents', CATCHES, 'environment.preset'] },
  },
]);
