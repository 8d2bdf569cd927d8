import { defineExamples } from './define.ts';
import { type CardFinding, type Evidence, type Finding, named, say, type Wording } from './finding.ts';
import { because, endsAhead, gains, lastPoint, upToBend } from './lines.ts';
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

/** Shares of tasks that differ by fewer points than this are about even. */
const EVEN = 2;

function wordChecker(finding: CardFinding): Wording {
  const [checker, voters] = finding.designs;
  const last = lastPoint(checker);
  const saved = last.metric(CORRECTED) - last.metric(SPOILED);
  if (gains(checker) && endsAhead(checker, voters)) {
    const cause = because(
      finding,
      saved > 0,
      'it can pick the right answer even when most of them are wrong',
    );
    return say`Given many attempts at a task, ${named(checker, 'a checker')} beats ${named(voters, 'a vote')}${cause}.`;
  }
  if (gains(voters) && finding.leads.length === 0) {
    const cause = because(finding, Math.abs(saved) < EVEN, 'it spoils as many answers as it saves');
    return say`${named(voters, 'A vote')} improves with more attempts${upToBend(voters)}. ${named(checker, 'This checker')} adds nothing clear${cause}.`;
  }
  if (!gains(voters) || !endsAhead(voters, checker)) return finding.general;
  const cause = because(finding, saved < 0, 'it spoils more answers than it saves');
  return say`${named(voters, 'A vote')} improves with more attempts${upToBend(voters)}. ${named(checker, 'This checker')} falls behind${cause}.`;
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
    listing: { chapter: 'teams', more: 1, lesson: 'attempts' },
    source: 'Brown et al. (2024)',
    title: 'Finding an answer is easier than choosing it',
    question: 'Is a checker worth more than a vote?',
    description:
      'Two groups of LLMs give the same answers. One votes. The other’s checker is free, and any errors go both ways at random.',
    summary:
      'Some attempt is usually correct, but a vote often picks another. A checker saves such answers only if it catches enough mistakes.',
    answer: {
      word: wordChecker,
      why: explainChecker,
      metrics: [CORRECTED, SPOILED, FOUND],
    },
    suggestion: 'lower Mistakes caught to 20%.',
    action: { set: { [CATCHES]: 0.2 } },
    labels: { [CATCHES]: 'Mistakes caught' },
    runNotes: { Checker: 'rejects 20% of right answers too; the rest vote', Vote: VOTE_NOTE },
    sliderStops: { agents: ATTEMPT_STOPS, [CATCHES]: [0, 0.2, 0.4, 0.6, 0.8, 1] },
    curveRanges: { success: [50, 100] },
    hasRealAlternatives: true,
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
    pinned: {
      Vote: {
        own: ['architecture.strategy', 'architecture.testAlarms', 'architecture.sameAnswers'],
        architecture: { ...vote, ...detection },
      },
    },
    view: { ...attemptView, controls: ['agents', CATCHES, 'environment.preset'] },
  },
]);
