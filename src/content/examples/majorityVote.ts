import { formatShare } from '../../engine/contract/format.ts';
import { defineExamples } from './define.ts';
import type { CauseNote, Example, LiveRun } from './example.ts';
import type { ReadSetting } from '../schema/setting.ts';
import { type CardFinding, type Evidence, type Finding, named, say, type Wording } from './finding.ts';
import { because, gains, worsens } from './lines.ts';
import { count } from './resultPhrases.ts';
import { taskStream, teamNetwork } from './teamSettings.ts';

const RIGHT = 'environment.allRight';
const TOKENS = 'environment.tokens';
const CORRELATION = 'architecture.correlation';
const DIFFICULTY = 'environment.difficulty';

/** All wrong answers are the same one, as in Condorcet's jury theorem, so the right one needs a majority. */
const voters = {
  id: 'independent',
  tests: false,
  budget: 5,
  budgetFor: 'each',
  voting: 'alike',
  sameError: 1,
};

/** Agents that always think alike give one answer between them, which is as good as that of one agent. */
const givesOneAnswer = (setting: ReadSetting): boolean => setting(CORRELATION) === 1;

function wordVote(finding: CardFinding): Wording | undefined {
  const [vote, single] = finding.designs;
  if (!givesOneAnswer(single.setting)) return undefined;
  const name = named(vote, 'the vote');
  if (givesOneAnswer(vote.setting) && finding.leads.length === 0)
    return say`More voters add nothing to ${name}${because(finding, true, 'all think alike')}.`;
  if (finding.leads.length === 0) {
    const cause = because(finding, Number(vote.setting(CORRELATION)) > 0.5, 'they mostly think alike');
    return cause
      ? say`Even many voters give ${name} no clear lead over ${named(single, 'one answer')}${cause}.`
      : finding.general;
  }
  const larger = say`A larger ${named(vote, 'vote')}`;
  const accuracy = single.now.mean;
  if (worsens(vote))
    return say`${larger} is right less often${because(finding, accuracy < 50, 'each voter is usually wrong, and the majority overrules those who are right')}.`;
  if (!gains(vote)) return finding.general;
  const cause = because(finding, accuracy > 50, 'the majority overrules stray mistakes');
  const limit =
    Number(vote.setting(CORRELATION)) > 0 && ' It cannot correct a mistake that all voters share.';
  return say`${larger} is right more often${cause}.${limit}`;
}

function explainVote({ designs: [vote, single], at }: Finding): Evidence {
  const alike = formatShare(Number(vote.setting(CORRELATION)), 2);
  return {
    phrase: say`${named(single, 'One answer')} is right ${Math.round(single.now.mean)}% of the time. Where agents think for themselves, a ${named(vote, 'vote')} moves that further from 50%, up or down. On ${alike} of questions all think alike, and it changes nothing. Either way, it costs ${count(at, 'answer')}.`,
    metric: TOKENS,
  };
}

function noteVote({ setting, value }: LiveRun): CauseNote {
  const isUsuallyWrong = value(RIGHT) < 50;
  if (givesOneAnswer(setting) || value('world.alive') < 3)
    return isUsuallyWrong
      ? { text: 'Nobody outvotes a right answer' }
      : { text: 'Nobody outvotes a mistake', isBad: true };
  return isUsuallyWrong
    ? { text: 'Each is usually wrong, so right answers are outvoted', isBad: true }
    : { text: 'The majority outvotes the mistakes of a few' };
}

export const majorityVoteExamples: Example[] = defineExamples([
  {
    id: 'majority-vote',
    listing: { chapter: 'robustness', card: 2, lesson: 'robustness' },
    source: 'Condorcet (1785) and Ladha (1992)',
    title: 'Redundancy by majority vote',
    question: 'When does a vote beat a single answer?',
    description:
      'Each question has a right answer and one tempting wrong one. On a share of the questions, all agents think alike.',
    summary:
      'When each agent is usually right, and they err on different questions. If each is usually wrong, a vote does worse.',
    answer: {
      word: wordVote,
      why: explainVote,
      metrics: [TOKENS],
    },
    cause: noteVote,
    suggestion: 'raise Difficulty to 0.75.',
    action: { set: { [DIFFICULTY]: 0.75 } },
    labels: {
      [RIGHT]: 'Correct answers',
      success: 'Correct answers',
      [CORRELATION]: 'How often all think alike',
    },
    sliderStops: {
      agents: [3, 5, 7, 9, 11, 15],
      [CORRELATION]: [0, 0.1, 0.25, 0.4, 0.5, 0.6, 0.75, 0.9, 1],
      [DIFFICULTY]: [0.45, 0.55, 0.65, 0.75, 0.85],
    },
    curveRanges: { success: [0, 100] },
    slidersReplayFrom: 0,
    nameRun(setting, others) {
      if (!givesOneAnswer(setting)) return 'Vote';
      return others.some(givesOneAnswer) ? undefined : 'Single answer';
    },
    keywords:
      'N-modular redundancy, ensemble, self-consistency, Condorcet jury theorem, correlated errors, robustness, backup copies replicas same mistake three safer redundant spare compare',
    scenario: {
      agents: 7,
      network: teamNetwork,
      environment: { ...taskStream, steps: 1, difficulty: 0.55, spread: 0 },
      population: { id: 'alike', skill: 0.7 },
      architecture: { ...voters, correlation: 0.25 },
    },
    label: 'Vote',
    pinned: {
      'Single answer': { own: ['architecture.correlation'], architecture: { ...voters, correlation: 1 } },
    },
    view: {
      main: 'environment',
      panel: 'Votes',
      scaling: { measure: 'success', axes: 'linear', seeds: 48 },
      charts: [RIGHT],
      agentValue: 'lastResult=1',
      controls: ['agents', CORRELATION, DIFFICULTY],
      pace: 6,
      duration: 1200,
      // After 200 questions, both scores are close to their means.
      start: 600,
      window: 0,
    },
  },
]);
