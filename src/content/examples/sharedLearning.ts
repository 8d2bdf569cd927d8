import { defineExamples } from './define.ts';
import type { CauseNote, LiveRun } from './example.ts';
import { type CardFinding, type Evidence, type Finding, named, say, type Wording } from './finding.ts';
import { because, beyondBend, endsAhead, gains, lastPoint } from './lines.ts';

const BEST = 'environment.optimal';
const MISLED = 'environment.laterRegret';
const MESSAGES = 'world.sent';
const NOISE = 'environment.deviation';

function wordPooling(finding: CardFinding): Wording | undefined {
  const [sharing, alone] = finding.designs;
  if (alone.now.metric(MESSAGES) > 0) return undefined;
  if (sharing.shape.kind === 'flat' && finding.leads.length === 0 && sharing.setting(NOISE) === 0)
    return say`More agents add nothing${because(finding, true, 'each first tries every option itself, and without noise that is enough')}.`;
  if (!gains(sharing) || !endsAhead(sharing, alone)) return finding.general;
  const isMisled = lastPoint(alone).metric(MISLED) > lastPoint(sharing).metric(MISLED);
  const cause = because(
    finding,
    isMisled,
    say`many tries average out the noise that misleads an agent ${named(alone, 'alone')}`,
  );
  const limit = beyondBend(sharing);
  return say`${named(sharing, 'Sharing')} helps${!limit && ' more with more agents'}${cause}.${limit}`;
}

function explainMistakes({ designs: [sharing, alone] }: Finding): Evidence {
  const [together, apart] = [sharing, alone].map(({ now }) => now.metric(MISLED).toFixed(1));
  const luck =
    sharing.setting(NOISE) === 0
      ? 'Without noise, one try tells what an option pays. This learner first tries every option itself, so it has nothing left to learn from others.'
      : 'One unlucky try can make the best option look bad.';
  return {
    phrase: say`${luck} By going back to worse options, an agent loses a reward of ${together} with ${named(sharing, 'sharing')}, and ${apart} ${named(alone, 'alone')}.`,
    metric: MISLED,
  };
}

function noteLuck({ setting, value }: LiveRun): CauseNote {
  if (setting(NOISE) === 0) return { text: 'Without noise, one try is enough' };
  if (setting('topology.id') === 'gnp' || value('world.alive') === 1)
    return { text: 'Alone, an unlucky try misleads an agent', isBad: true };
  return Number(setting('network.loss')) > 0.5
    ? { text: 'Agents share tries, but most are lost' }
    : { text: 'Shared tries average out the luck' };
}

export const sharedLearningExamples = defineExamples([
  {
    id: 'shared-learning',
    listing: { chapter: 'learning', more: 1, lesson: 'learning' },
    title: 'Learning together on a small-world graph',
    question: 'Does sharing speed up learning?',
    description:
      'All agents try the same five options, and one group shares its results. Noise makes a single try lucky or unlucky.',
    describes: ['environment'],
    summary:
      'Agents that pool their tries in a multi-armed bandit are seldom misled by luck. Without noise, this learner gains nothing.',
    answer: {
      word: wordPooling,
      why: explainMistakes,
      metrics: [MISLED, MESSAGES],
    },
    cause: noteLuck,
    suggestion: 'lower Noise in each try to 0.',
    action: { set: { [NOISE]: 0 } },
    runNotes: { Sharing: 'Each agent first tries every option itself' },
    labels: {
      [BEST]: 'Best option picked',
      [NOISE]: 'Noise in each try',
      [MISLED]: 'Lost on worse options',
      'learner.rounds': 'Tries',
      regret: 'Reward missed per agent',
    },
    sliderStops: {
      agents: [1, 2, 4, 8, 16, 36],
      [NOISE]: [0, 0.1, 0.25, 0.5, 0.75, 1],
      'network.loss': [0, 0.5, 0.75, 0.9, 0.95],
    },
    curveRanges: { [BEST]: [0, 100] },
    stillAt: 20,
    slidersReplayFrom: 0,
    keywords: 'cooperative bandit, UCB, distributed learning, multi-agent learning, regret, try options',
    scenario: {
      agents: 36,
      topology: { id: 'watts-strogatz', eachSide: 2, rewired: 0.15 },
      network: { id: 'uniform', meanSeconds: 0.6 },
      protocol: { id: 'broadcast' },
      environment: { id: 'bandit', arms: [[0.3, 0.45, 0.4, 0.55, 0.7]], reward: 'gaussian', deviation: 0.5 },
      // With only 60 tries, the usual bonus would make a lone agent explore far too much.
      learner: { id: 'coop-ucb', deviation: 0.03 },
    },
    label: 'Sharing',
    pinned: {
      'No communication': {
        own: ['topology', 'topology.by', 'topology.probability'],
        topology: { id: 'gnp', by: 'probability', probability: 0 },
      },
    },
    view: {
      main: 'environment',
      panel: 'Agents on each arm',
      charts: [BEST],
      xAxis: 'learner.rounds',
      scaling: { measure: BEST, axes: 'log-x', seeds: 96 },
      controls: [NOISE, 'agents', 'network.loss'],
      colour: 'choice',
      pace: 1.5,
      duration: 60,
      // Every agent has tried each option, and the shared results begin to tell.
      start: 9,
    },
  },
]);
