import { formatNumber, formatShare } from '../../engine/contract/format.ts';
import type { Reading } from './answer.ts';
import { defineExamples } from './define.ts';
import type { CauseNote, LiveRun } from './example.ts';
import { type CardFinding, type Evidence, type Finding, named, say, type Wording } from './finding.ts';
import { because, doublingFactor, endsAhead, nameFactor, SLIGHT, worsens } from './lines.ts';
import { roughly } from './resultPhrases.ts';

const MEASURE = 'steps-to-learn';
const TRIES = 'environment.stepsToLearn';
const BEST = 'environment.optimal';
const MISSED = 'environment.regret';
const NOISE = 'environment.deviation';
const TEAM_SHARE = 'population.concern';

const teamShareOf = (setting: Reading['setting']): number => Number(setting(TEAM_SHARE) ?? 0);

function nameScore(setting: Reading['setting']): string {
  const share = teamShareOf(setting);
  if (share === 0) return 'Own score';
  return share === 1 ? 'One team score' : `${formatShare(share)} team score`;
}

function wordCredit(finding: CardFinding): Wording | undefined {
  const [team, own] = finding.designs;
  if (teamShareOf(own.setting) > 0) return undefined;
  const share = teamShareOf(team.setting);
  const growth = doublingFactor(team);
  if (share === 0 && growth < SLIGHT)
    return say`Twice as many agents learn about as fast${because(finding, true, 'each hears its own score')}.`;
  if (!endsAhead(own, team)) return finding.general;
  const isWhole = share === 1;
  const score = isWhole
    ? say`agents hear only ${named(team, 'the team’s score')}`
    : say`${named(team, `${formatShare(1 - share)} of an agent’s score`)} is its own`;
  if (!isWhole && growth < SLIGHT)
    return say`If ${score}, doubling a large team hardly slows it${because(finding, true, 'each can still tell whether its own choice helped')}.`;
  if (!worsens(team) || growth < SLIGHT) return finding.general;
  const cause = isWhole ? 'none can tell whether its own choice helped' : 'the rest of the score is noise';
  return say`If ${score}, twice as many ${!isWhole && 'agents '}take about ${nameFactor(growth)} as long to learn${because(finding, true, cause)}.`;
}

function explainCredit({ designs: [team, own], at }: Finding): Evidence {
  const share = teamShareOf(team.setting);
  const [slow, fast] = [team, own].map(({ now }) => `about ${formatNumber(roughly(now.mean))} tries`);
  const signal =
    share === 1
      ? `An agent’s own choice makes ${formatShare(1 / at)} of its score, and the others’ choices hide that part.`
      : 'An agent’s own part of the score shows what its choice did, and the team’s part blurs that.';
  const account =
    at === 1 || share === 0
      ? `An agent’s score comes from its own choice alone, and it learns in ${slow}.`
      : say`${signal} This is the credit assignment problem. ${named(team)} takes ${slow}, and ${named(own, 'a score for each agent')} takes ${fast}.`;
  return {
    phrase: say`${account} Own scores win here because no choice changes what another agent’s choice pays. Where agents must help each other, a team score can win.`,
    metric: MISSED,
  };
}

function noteScore({ setting, value }: LiveRun): CauseNote {
  const share = teamShareOf(setting);
  if (share === 0 || value('world.alive') === 1) return { text: 'Each sees what its own choice paid' };
  return share === 1
    ? { text: 'Nobody knows whose choice helped', isBad: true }
    : { text: 'Its own part tells each what helped' };
}

export const teamRewardExamples = defineExamples([
  {
    id: 'team-reward',
    listing: { chapter: 'learning', card: 3, lesson: 'learning' },
    source: 'Bagnell & Ng (2005)',
    title: 'Credit assignment',
    question: 'Can a large team learn from one score?',
    description:
      'Each agent tries four options, of which one pays. One team hears only its mean score. In the other, each hears its own.',
    describes: ['environment'],
    summary:
      'Yes, but twice the team takes twice as long, as no agent can tell whether its own choice helped.',
    answer: { word: wordCredit, why: explainCredit, metrics: [MISSED] },
    cause: noteScore,
    suggestion: 'lower Share of team score to 75%.',
    action: { set: { [TEAM_SHARE]: 0.75 } },
    nameRun: nameScore,
    labels: {
      [TEAM_SHARE]: 'Share of team score',
      [NOISE]: 'Noise in each try',
      [MEASURE]: 'Tries until 80% pick the best',
      [TRIES]: 'Tries to learn',
      [BEST]: 'Best option picked',
      [MISSED]: 'Reward missed per agent',
      'learner.rounds': 'Tries',
    },
    sliderStops: {
      agents: [1, 2, 4, 8, 16, 32, 64],
      [TEAM_SHARE]: [0, 0.25, 0.5, 0.75, 0.9, 1],
      // With more noise, an agent with this step size can settle on a worse option for thousands of tries.
      [NOISE]: [0, 0.2, 0.4, 0.6, 0.8],
    },
    curveRanges: { [MEASURE]: [0, 600] },
    stillAt: 6,
    slidersReplayFrom: 0,
    keywords:
      'credit assignment, multi-agent reinforcement learning, team reward, shared reward, global reward, local reward, policy gradient',
    scenario: {
      agents: 64,
      // The payoff scales the actor's step. At 2, a team with one score learns about as fast as it can.
      environment: { id: 'bandit', arms: [[0, 0, 2, 0]], reward: 'gaussian', deviation: 0.6 },
      learner: { id: 'actor-critic', actorStep: 1, gamma: 0, roundSeconds: 0.1 },
      population: { id: 'alike', concern: 1 },
    },
    label: 'One team score',
    pinned: { 'Own score': { own: ['population.concern'], population: { id: 'alike', concern: 0 } } },
    winner: 'Own score',
    view: {
      main: 'environment',
      panel: 'Agents on each arm',
      charts: [BEST],
      xAxis: 'learner.rounds',
      scaling: { measure: MEASURE, against: 'agents', axes: 'linear', seeds: 24 },
      agentValue: 'regret',
      controls: ['agents', TEAM_SHARE, NOISE],
      colour: 'choice',
      window: 0.5,
      start: 0.1,
      pace: 0.5,
      // Agents with their own score have learned. The team needs hundreds of tries more.
      fastForward: [2.5, 55],
      duration: 60,
    },
  },
]);
