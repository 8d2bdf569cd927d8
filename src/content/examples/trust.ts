import { PERCENT_MARGIN } from '../../analysis/statistics/relation.ts';
import { formatFixed, formatShare } from '../../engine/contract/format.ts';
import { type Contest, wordChange, wordVerdict } from './contest.ts';
import { defineExamples } from './define.ts';
import { type Evidence, type Finding, named, say, type Wording } from './finding.ts';
import { MAJORITY_VOTE, taskStream, teamNetwork } from './teamSettings.ts';

const SOLVED = 'environment.allRight';
const DISHONEST = 'population.dishonest';
const CHECKED = 'remedies.0.checked';
const TRUST_IN_HONEST = 'remedies.0.trust-honest';
const TRUST_IN_LIARS = 'remedies.0.trust-untrustworthy';
const QUARANTINED = 'remedies.0.quarantined';
const OUTNUMBERED = 'remedies.0.outnumbered';
/** Mean trust scores that differ by less do not tell the two groups apart. */
const CLEAR_GAP = 0.15;

/** Each agent repeats its attempts until it has spent its own budget, in thousands of tokens. */
const voters = {
  id: 'independent',
  tests: false,
  tries: 'all',
  budget: 5,
  budgetFor: 'each',
  voting: MAJORITY_VOTE,
};

const contest: Contest = {
  sides: [{ name: 'quarantine' }, { name: 'the team without quarantine' }],
  onAxis: (share) => `With ${formatShare(share)} dishonest`,
  onAssumption(share) {
    if (share === 0) return 'Without an answer key';
    return `With an answer key for ${share === 1 ? 'every task' : `${formatShare(share)} of tasks`}`;
  },
};

/** Who wins and why, if the trust scores or the votes bear out a cause. */
function wordCause({ designs: [guarded, open], winner, at }: Finding): Wording | undefined {
  const quarantine = named(guarded, 'Quarantine');
  const checked = Number(guarded.setting(CHECKED));
  const gap = guarded.now.metric(TRUST_IN_HONEST) - guarded.now.metric(TRUST_IN_LIARS);
  const isMinority = open.now.metric(OUTNUMBERED) === 0;
  if (winner === guarded && gap > CLEAR_GAP) {
    if (checked === 1 || (checked > 0 && !isMinority))
      return say`${quarantine} wins, because an answer key exposes the liars.`;
    return isMinority
      ? say`${quarantine} wins, because a lying minority stands out from the vote.`
      : undefined;
  }
  if (winner) return undefined;
  if (at === 0) return say`Nobody lies, so ${named(guarded, 'quarantine')} has nobody to find.`;
  if (Math.abs(guarded.now.mean - open.now.mean) > PERCENT_MARGIN) return undefined;
  if (isMinority) return say`${quarantine} changes little, because the liars are a minority anyway.`;
  if (gap < -CLEAR_GAP && checked < 1)
    return say`${quarantine} fails: the liars win the vote, so they earn the trust.`;
  const staysOutnumbered = guarded.now.metric(OUTNUMBERED) > 75;
  return staysOutnumbered ? say`${quarantine} fails, because too many liars stay in the vote.` : undefined;
}

function wordTrust(finding: Finding): Wording {
  const cause = finding.hasOtherSettings ? undefined : wordCause(finding);
  // The answer key matters more here than the share of liars.
  const change = finding.turn ? undefined : finding.change;
  return say`${cause ?? wordVerdict(finding, contest)}${wordChange({ ...finding, change }, contest)}`;
}

function explainTrust({ designs: [guarded, open], at }: Finding): Evidence {
  const [honest, liars] = [TRUST_IN_HONEST, TRUST_IN_LIARS].map((id) =>
    formatFixed(guarded.now.metric(id), 1),
  );
  const [withIt, without] = [guarded, open].map(({ now }) => Math.round(now.metric(OUTNUMBERED)));
  const scores =
    at > 0 && at < 1 && `Honest agents end with a mean trust of ${honest}, and liars with ${liars}. `;
  return {
    phrase: say`${scores}The vote lacks an honest majority on ${withIt}% of tasks ${named(guarded, 'with quarantine')}, and on ${without}% ${named(open, 'without')}. At most half of the team can be in quarantine.`,
    metric: OUTNUMBERED,
  };
}

export const trustExamples = defineExamples([
  {
    id: 'trust',
    listing: { chapter: 'heterogeneity', card: 4, lesson: 'trust' },
    title: 'Trust and reputation',
    question: 'Can a team find its dishonest members?',
    description:
      'Liars collude. An answer key, or else the vote, sets a trust score. Up to half of the team can go into quarantine.',
    summary:
      'A team can find a few liars by their disagreement. To find a lying majority, it needs an answer key.',
    answer: {
      word: wordTrust,
      why: explainTrust,
      assumption: CHECKED,
      metrics: [TRUST_IN_HONEST, TRUST_IN_LIARS, OUTNUMBERED],
      inThisRun: (guarded, open) =>
        `With suspects in quarantine, the team solves ${guarded.text(SOLVED)} of its tasks instead of ${open.text(SOLVED)}.`,
    },
    suggestion: 'take the answer key away.',
    action: { set: { [CHECKED]: 0 } },
    mainFigure: SOLVED,
    labels: { [SOLVED]: 'Tasks solved', success: 'Tasks solved' },
    sliderStops: {
      [DISHONEST]: [0, 0.2, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8],
      [CHECKED]: [0, 0.5, 0.8, 0.9, 1],
      'population.skill': [0.6, 0.7, 0.8, 0.9, 1],
    },
    curveRanges: { success: [0, 100] },
    stillAt: 150,
    slidersReplayFrom: 0,
    keywords:
      'trust score, trust heterogeneity, malicious agents, reputation-weighted voting, quarantine, ground truth',
    scenario: {
      agents: 10,
      network: teamNetwork,
      environment: { ...taskStream, steps: 2 },
      population: { id: 'alike', skill: 0.8, dishonest: 0.6, colluding: true },
      architecture: voters,
      remedies: [{ id: 'quarantine' }],
    },
    label: 'Quarantine',
    // It keeps the scores, and never acts on them.
    pinned: { 'No quarantine': { remedies: [{ id: 'quarantine', most: 0 }] } },
    view: {
      main: 'environment',
      panel: 'Trust',
      charts: [QUARANTINED, SOLVED, 'agents:reputation'],
      events: ['quarantine'],
      scaling: { against: DISHONEST, seeds: 8 },
      colour: 'standing',
      controls: [CHECKED, DISHONEST, 'population.skill'],
      pace: 6,
      // The liars' scores are falling, and two tasks later they go into quarantine.
      start: 14,
      duration: 300,
      window: 0,
    },
  },
]);
