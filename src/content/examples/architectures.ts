import { defineExamples } from './define.ts';
import { askRatio } from './question.ts';
import type { Example } from './example.ts';
import { type CardFinding, named, say, type Wording } from './finding.ts';
import { count } from './resultPhrases.ts';
import { handoffReview, relayScenario, teamView } from './teamSettings.ts';
import { contrast } from './verdict.ts';

const LOAD = 'architecture.load';

function wordLatency({ designs, quote }: CardFinding): Wording {
  const [split, whole] = designs;
  const overloaded = designs.filter(({ now }) => now.metric(LOAD) > 1);
  if (overloaded.length === 0) {
    const facts = say`a request takes ${quote(split.now)} with ${named(split, 'microservices')}, and ${quote(whole.now)} in ${named(whole, 'the monolith')}`;
    return contrast(split, whole, {}, facts);
  }
  const where = overloaded.length > 1 ? 'either run' : say`“${named(overloaded[0])}”`;
  return say`The servers cannot keep up in ${where}, so latency keeps growing.`;
}

/** The bars under the pictures, which add up to the mean latency above them. */
const LATENCY_PARTS = ['service', 'queueing', 'network', 'retries'].map(
  (part) => `environment.latency-${part}`,
);

export const architectureExamples: Example[] = defineExamples([
  {
    id: 'llm-relay',
    listing: { chapter: 'teams', more: 3, lesson: 'more-agents' },
    title: 'A relay that loses content',
    question: 'How much survives a chain of rewrites?',
    description:
      'Each LLM rewrites the last one’s work. The loss is fitted to real edits; the review’s rates are assumed.',
    summary:
      'Every rewrite loses content. An assumed review of each handoff slows the loss, and costs tokens.',
    answer: {
      reads: 'dots',
      word: ({ designs: [reviewed, unchecked], at, quote }) =>
        say`After ${count(at - 1, 'rewrite')}, ${quote(unchecked.now)} of the content survives, or ${quote(reviewed.now)} ${named(reviewed, 'with reviews')}.`,
    },
    suggestion: 'lower Review detection rate to 10%.',
    action: { set: { 'architecture.catches': 0.1 } },
    sliderRanges: { agents: [2, 48] },
    slidersReplayFrom: 0,
    hasRealAlternatives: true,
    keywords: 'telephone game, document edits, DELEGATE-52, compounding errors, rewrite',
    scenario: {
      ...relayScenario,
      agents: 11,
      architecture: { ...relayScenario.architecture, ...handoffReview },
    },
    label: 'Reviewed',
    pinned: {
      Unchecked: {
        own: ['architecture.checks', 'architecture.catches', 'architecture.falseAlarms'],
        architecture: relayScenario.architecture,
      },
    },
    view: {
      ...teamView,
      main: 'environment',
      panel: 'Items',
      start: 800,
      seeds: 8,
      charts: ['architecture.intact', 'environment.tokens'],
      scaling: { from: 1, to: 21, steps: 6 },
      controls: ['agents', 'architecture.catches', 'architecture.falseAlarms', 'architecture.handoffModel'],
    },
  },
  {
    id: 'microservices',
    listing: { chapter: 'architecture', more: 1, lesson: 'microservices' },
    title: 'Monolith and microservices',
    question: 'What do microservices cost in latency?',
    description:
      'Both designs have the same machines and load. One is split into services that call each other.',
    asksAbout: 'architecture',
    summary:
      'On the same six machines and load balancer, microservices pay for network calls and a queue per service with higher latency.',
    answer: {
      reads: 'dots',
      metrics: [LOAD, ...LATENCY_PARTS],
      word: wordLatency,
      ask: ({ designs: [split, whole] }) =>
        askRatio(
          'A request takes how many times as long with microservices as in the monolith?',
          split.now.mean / whole.now.mean,
        ),
    },
    suggestion: 'raise Request rate to 19 per second.',
    action: { set: { 'environment.rate': 19 }, from: 20 },
    menu: 'architecture',
    sliderRanges: {
      agents: [3, 60],
      'environment.rate': [1, 40],
      'architecture.workers': [1, 16],
      'architecture.failing': [0, 0.3],
      'network.meanSeconds': [0.001, 0.2],
    },
    hasRealAlternatives: true,
    keywords: 'p99, tail latency, service-oriented architecture, load, queueing',
    scenario: {
      agents: 6,
      network: { id: 'exponential', meanSeconds: 0.03 },
      environment: { id: 'requests', rate: 15 },
      architecture: { id: 'microservices', services: 3, routing: 'shortest' },
    },
    pinned: { Monolith: { own: ['architecture'], architecture: { id: 'monolith', routing: 'shortest' } } },
    winner: 'Monolith',
    view: {
      main: 'environment',
      charts: ['environment.sojourn', 'environment.p99'],
      scaling: { measure: 'latency', from: 6, to: 24, steps: 7, spacing: 'linear' },
      window: 8,
      controls: [
        'agents',
        'environment.rate',
        'architecture.workers',
        'architecture.failing',
        'network.meanSeconds',
      ],
      pace: 0.5,
      duration: 60,
      start: 9,
    },
  },
]);
