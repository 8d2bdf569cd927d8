import { formatQuantity } from '../../engine/contract/format.ts';
import { defineExamples } from './define.ts';
import type { CauseNote, LiveRun } from './example.ts';
import { type CardFinding, type Evidence, type Finding, named, say, type Wording } from './finding.ts';
import { because, doublingFactor, endsAhead, lastPoint, nameFactor, worsens } from './lines.ts';
import { askRange } from './question.ts';

const REWIRED = 'topology.rewired';
const DOUBLING = 'environment.doubling';
const ELAPSED = 'environment.elapsed';
const COVERAGE = 'environment.spread';
/** Up to this share of the links, the shortcuts are a few. */
const FEW = 0.1;
/** From this factor on, the rumour is much faster. */
const MUCH = 2;

function wordShortcuts(finding: CardFinding): Wording {
  const [rewired, ring] = finding.designs;
  if (!worsens(ring)) return finding.general;
  const [withShortcuts, without] = finding.designs.map(doublingFactor);
  const opening = say`A rumour takes ${nameFactor(without)} as long to go round a ${named(ring, 'ring')} that is twice as large.`;
  if (!endsAhead(rewired, ring) || withShortcuts >= without) return say`${opening} ${finding.contest}`;
  const doublesSooner = lastPoint(rewired).metric(DOUBLING) < lastPoint(ring).metric(DOUBLING);
  const cause = because(finding, doublesSooner, 'it can jump across');
  const shortcuts = named(rewired, Number(rewired.setting(REWIRED)) <= FEW ? 'A few shortcuts' : 'Shortcuts');
  const isMuchFaster = lastPoint(ring).mean >= MUCH * lastPoint(rewired).mean;
  return say`${opening} ${shortcuts} make it ${isMuchFaster && 'much '}faster${cause}.`;
}

function explainShortcuts({ designs: [rewired, ring] }: Finding): Evidence | undefined {
  if (!rewired.beats(ring)) return undefined;
  const [fast, slow] = [rewired, ring].map(({ now }) =>
    formatQuantity(now.metric(DOUBLING), 's', 3, ring.now.metric(DOUBLING)),
  );
  return {
    phrase: say`On the ${named(ring, 'plain ring')}, the rumour crawls along two fronts, and the number who know takes ${slow} to double on average. In the ${named(rewired, 'small world')}, each shortcut opens two more fronts, and it takes ${fast}.`,
    metric: DOUBLING,
  };
}

function noteShortcuts({ setting }: LiveRun): CauseNote {
  return Number(setting(REWIRED)) > 0
    ? { text: 'Shortcuts let it jump across' }
    : { text: 'It must creep round the ring', isBad: true };
}

export const smallWorldExamples = defineExamples([
  {
    id: 'small-world-gossip',
    listing: { chapter: 'communication', card: 3, lesson: 'gossip' },
    source: 'Watts & Strogatz (1998)',
    title: 'Shortcuts make a small world',
    question: 'Do a few shortcuts speed up a rumour?',
    description:
      'A rumour goes round two rings. In one, a link can be a shortcut to a random agent. All links are assumed equally fast.',
    describes: ['topology', 'protocol'],
    summary: 'Rewiring a few links of a ring lets a rumour reach everyone much sooner.',
    answer: {
      word: wordShortcuts,
      why: explainShortcuts,
      ask: ({ designs: [rewired, ring], at }) =>
        askRange(
          `Among ${at} agents, how much longer does the rumour take without shortcuts?`,
          ring.now.mean / rewired.now.mean,
          [1.5, 3, 10],
          ' times',
        ),
      metrics: [DOUBLING],
    },
    cause: noteShortcuts,
    suggestion: 'lower Agents to 20.',
    action: { set: { agents: 20 } },
    sliderStops: {
      agents: [20, 50, 100, 150, 200, 300, 400, 500],
      [REWIRED]: [0, 0.01, 0.03, 0.05, 0.1, 0.2, 0.4],
      'protocol.fanout': [1, 2, 3, 4, 5],
    },
    curveRanges: { time: [0, 300] },
    mainFigure: ELAPSED,
    figures: [COVERAGE],
    labels: {
      [REWIRED]: 'Shortcuts',
      'protocol.fanout': 'Peers told per round',
      [ELAPSED]: 'Time so far',
      [COVERAGE]: 'Agents reached',
    },
    stillAt: 15,
    slidersReplayFrom: 15,
    keywords: 'Watts–Strogatz, ring lattice, topology, diameter',
    scenario: {
      agents: 100,
      topology: { id: 'watts-strogatz', eachSide: 2, rewired: 0.1 },
      network: { id: 'uniform', meanSeconds: 0.6 },
      protocol: { id: 'gossip', mode: 'push' },
      environment: { id: 'facts', meanSeconds: 0.01, limit: 1 },
    },
    label: 'Small world',
    pinned: { 'No shortcuts': { own: ['topology'], topology: { id: 'ring', eachSide: 2 } } },
    view: {
      charts: [COVERAGE],
      scaling: { measure: 'time', axes: 'linear', seeds: 12 },
      controls: ['agents', REWIRED, 'protocol.fanout'],
      layout: 'ring',
      pace: 2,
      fastForward: [30, 60],
      duration: 75,
    },
  },
]);
