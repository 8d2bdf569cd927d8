import { formatFixed, formatShare } from '../../engine/contract/format.ts';
import { defineExamples } from './define.ts';
import type { CauseNote, LiveRun } from './example.ts';
import {
  type CardFinding,
  type DesignPoint,
  type Evidence,
  type Finding,
  marked,
  named,
  say,
  type Wording,
} from './finding.ts';
import { findWithstood } from './lines.ts';
import { askPercentage } from './question.ts';
import { MAJORITY_VOTE, taskStream, teamNetwork } from './teamSettings.ts';
import { spellShare } from './resultPhrases.ts';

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

const solvesMost = (solved: number): boolean => solved > 50;

function wordTrust(finding: CardFinding): Wording {
  const [guarded, open] = finding.designs;
  const [withIt, without] = finding.designs.map((design) => findWithstood(design, solvesMost));
  if (withIt === undefined || without === undefined || withIt < without) return finding.general;
  const trustsLiars = (point?: DesignPoint): boolean =>
    point !== undefined &&
    !finding.hasOtherSettings &&
    point.metric(TRUST_IN_LIARS) - point.metric(TRUST_IN_HONEST) > CLEAR_GAP;
  const { now } = guarded;
  if (!solvesMost(now.mean)) {
    const cause = trustsLiars(now) && ': the liars win the vote, and so earn the trust';
    const bound =
      withIt > 0 ? say`while at most ${marked(withIt, formatShare(withIt))} lie` : 'if nobody lies';
    return say`If ${formatShare(now.at)} lie, a team with a ${named(guarded, 'quarantine')} solves ${Math.round(now.mean)}% of tasks${cause}. It solves most only ${bound}.`;
  }
  const limit = say`solves most tasks ${withIt > 0 ? say`even if ${marked(withIt, formatShare(withIt))} lie` : 'only if nobody lies'}`;
  const breaking = open.points.find(({ at }) => at > without);
  if (withIt > without && breaking) {
    const tests = Number(guarded.setting(CHECKED)) > 0 && 'tests its members and ';
    const rival =
      open.setting('architecture.voting') === MAJORITY_VOTE
        ? say`A ${named(open, 'plain majority vote')}`
        : say`${named(open, 'Without that defence')}, it`;
    return say`A team that ${tests}${named(guarded, 'shuts out liars')} ${limit}. ${rival} fails once ${spellShare(breaking.at)} of them lie.`;
  }
  const beyond = guarded.points.find(({ at }) => at > withIt && at > 0.5);
  const failure = trustsLiars(beyond) && ' A majority of liars wins the vote, and so earns the trust.';
  return say`With or without ${named(guarded, 'quarantine')}, the team ${limit}.${failure}`;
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

function noteLiars({ setting, value, result }: LiveRun): CauseNote {
  if (setting(DISHONEST) === 0) return { text: 'Nobody lies' };
  if (setting('remedies.0.most') === 0)
    return value(OUTNUMBERED) > 50 && value(SOLVED) < 50
      ? { text: 'Liars keep their vote, and outvote the honest', isBad: true }
      : { text: 'Liars keep their vote', isBad: true };
  const gap = value(TRUST_IN_HONEST) - value(TRUST_IN_LIARS);
  if (gap < -CLEAR_GAP) return { text: 'Liars win the vote, and so earn the trust', isBad: true };
  if (result(SOLVED) < 50) {
    const liars = Number(setting(DISHONEST));
    const isOutnumbered = liars - Number(setting('remedies.0.most')) >= 1 - liars;
    const text = isOutnumbered
      ? 'Quarantine holds only half, so liars still win'
      : 'Quarantine is not enough';
    return { text, isBad: true };
  }
  const judge = Number(setting(CHECKED)) > 0 ? 'An answer key' : 'The vote';
  return gap > CLEAR_GAP && value(QUARANTINED) > 0
    ? { text: `${judge} exposes liars, and they lose their vote` }
    : { text: `${judge} grades each agent, to find the liars` };
}

export const trustExamples = defineExamples([
  {
    id: 'trust',
    listing: { chapter: 'heterogeneity', card: 4, lesson: 'trust' },
    source: 'Jøsang & Ismail (2002)',
    title: 'Trust and reputation',
    question: 'Can a team find its dishonest members?',
    description:
      'Liars collude. An answer key, or else the vote, sets a trust score. Up to half of the team can go into quarantine.',
    summary:
      'A team can find a few liars by their disagreement. To find a lying majority, it needs an answer key.',
    answer: {
      word: wordTrust,
      why: explainTrust,
      ask: ({ designs: [guarded], at }) =>
        askPercentage(
          `If ${formatShare(at)} lie, how many tasks does the team with a quarantine solve?`,
          guarded.now.mean,
        ),
      metrics: [TRUST_IN_HONEST, TRUST_IN_LIARS, OUTNUMBERED],
    },
    cause: noteLiars,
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
    pinned: {
      'No quarantine': { own: ['remedies.quarantine.most'], remedies: [{ id: 'quarantine', most: 0 }] },
    },
    view: {
      main: 'environment',
      panel: 'Trust',
      charts: [QUARANTINED, SOLVED, 'agents:reputation'],
      events: ['quarantine'],
      scaling: { against: DISHONEST, seeds: 16 },
      colour: 'standing',
      controls: [CHECKED, DISHONEST, 'population.skill'],
      pace: 6,
      // Enough tasks are done for a figure. The liars were released, and are about to go into quarantine again.
      start: 120,
      duration: 300,
      window: 0,
    },
  },
]);
