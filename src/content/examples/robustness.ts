import { formatShare } from '../../engine/contract/format.ts';
import type { Reading } from './answer.ts';
import { defineExamples } from './define.ts';
import type { Example } from './example.ts';
import { achieves, asSentence, numberOf, sortBySetting, unlessMissing } from './resultPhrases.ts';
import { taskStream, teamNetwork } from './teamSettings.ts';

const voters = {
  id: 'independent',
  tests: false,
  budget: 5,
  budgetFor: 'each',
  voting: 'alike',
  sameError: 0.1,
};

const RIGHT = 'environment.allRight';

function describeVotes(...runs: Reading[]): string {
  const [low, high] = sortBySetting('architecture.correlation', runs);
  const correlationOf = (run: Reading): string =>
    formatShare(Number(run.setting('architecture.correlation')), 2);
  const first = correlationOf(low) === '0%' ? 'if mistakes differ' : `at ${correlationOf(low)} correlation`;
  const second =
    correlationOf(high) === '100%' ? 'if all err together' : `at ${correlationOf(high)} correlation`;
  return `a vote gets ${low.text(RIGHT)} right ${first}, and ${high.text(RIGHT)} ${second}`;
}

export const robustnessExamples: Example[] = defineExamples([
  {
    id: 'majority-vote',
    listing: { chapter: 'robustness', card: 2, lesson: 'robustness' },
    title: 'Redundancy by majority vote',
    question: 'When does a vote beat a single answer?',
    description:
      'Agents vote on equally hard questions. In one group their mistakes differ; in the other they err together.',
    summary:
      'A vote is far more accurate than any one agent if their mistakes differ, and no better if they all err together.',
    answer: {
      source: 'point',
      baselines: [{ agents: 1 }],
      state: unlessMissing(RIGHT, 'Votes do not finish', (first, second, single) =>
        asSentence(`${describeVotes(first, second)}; a single answer gets ${single.text(RIGHT)}`),
      ),
      inThisRun: (...runs) => asSentence(describeVotes(...runs)),
    },
    suggestion: 'lower Agents to 3.',
    action: { set: { agents: 3 } },
    labels: { [RIGHT]: 'Correct answers', success: 'Correct answers' },
    sliderRanges: { agents: [3, 31], 'environment.difficulty': [0.3, 0.9] },
    slidersReplayFrom: 0,
    nameRun(setting) {
      const correlation = formatShare(Number(setting('architecture.correlation')), 2);
      return correlation === '0%' ? 'Independent errors' : `Correlated errors (${correlation})`;
    },
    keywords:
      'N-modular redundancy, ensemble, self-consistency, Condorcet jury theorem, correlated errors, robustness, backup copies replicas same mistake three safer redundant spare compare',
    scenario: {
      agents: 7,
      network: teamNetwork,
      environment: { ...taskStream, steps: 1, difficulty: 0.58, spread: 0 },
      population: { id: 'alike', skill: 0.7 },
      architecture: voters,
    },
    label: 'Independent errors',
    pinned: { 'Correlated errors (100%)': { architecture: { ...voters, correlation: 1 } } },
    view: {
      main: 'environment',
      panel: 'Votes',
      scaling: { measure: 'success', from: 1, to: 11, steps: 6, spacing: 'linear', seeds: 48 },
      charts: [RIGHT],
      controls: ['agents', 'architecture.correlation', 'environment.difficulty'],
      pace: 6,
      duration: 1200,
      start: 240,
      window: 600,
    },
  },
  {
    id: 'erasure-coding',
    listing: { chapter: 'robustness', card: 3, lesson: 'robustness' },
    title: 'Error correction on a lossy network',
    question: 'Can a message survive lost packets?',
    description:
      'An update travels down a tree, and lost packets stay lost. One run is slower: it sends spare fragments, called parity.',
    summary:
      'A Reed–Solomon code adds parity fragments, so that an update crosses a lossy tree, at the price of more data.',
    answer: {
      source: 'point',
      state: achieves('environment.spread', ([coded, plain], [run]) => {
        const size = 1 + numberOf(run, 'remedies.0.spares') / numberOf(run, 'remedies.0.parts');
        return `with spare fragments, ${coded} of agents get the message, against ${plain} without. That takes ${Number(size.toFixed(1))} times the data`;
      }),
    },
    suggestion: 'lower Parity fragments to 1.',
    action: { set: { 'remedies.0.spares': 1 } },
    sliderRanges: {
      agents: [15, 63],
      'network.loss': [0, 0.7],
      'remedies.0.parts': [1, 16],
      'remedies.0.spares': [1, 16],
    },
    runNotes: { 'Erasure coding': 'Spare fragments replace the lost ones' },
    mainFigure: 'environment.spread',
    labels: { 'environment.spread': 'Agents reached', coverage: 'Agents reached' },
    stillAt: 2.1,
    slidersReplayFrom: 0,
    replayAt: 2.8,
    keywords: 'forward error correction, FEC, erasure coding, robustness',
    scenario: {
      agents: 31,
      topology: { id: 'tree' },
      network: { id: 'constant', meanSeconds: 0.4, loss: 0.2 },
      environment: { id: 'facts', limit: 1 },
      remedies: [{ id: 'parity', parts: 4, spares: 5, gapSeconds: 0.04 }],
    },
    label: 'Erasure coding',
    pinned: { 'No error correction': { remedies: [] } },
    view: {
      charts: ['environment.spread', 'world.bytes'],
      scaling: { measure: 'coverage', to: 128 },
      controls: ['agents', 'network.loss', 'remedies.0.parts', 'remedies.0.spares'],
      pace: 0.22,
      duration: 3.5,
    },
  },
  {
    id: 'self-healing',
    listing: { chapter: 'robustness', card: 4, lesson: 'robustness' },
    title: 'A network that heals itself',
    question: 'Can a network survive the loss of its hubs?',
    description:
      'An attack removes agents from a network with hubs. In one run, their neighbours form new links.',
    summary:
      'An attack on the hubs shatters a scale-free graph, unless their neighbours adapt by forming new links.',
    answer: {
      source: 'point',
      state: achieves(
        'faults.0.connected',
        ([healed, unhealed]) =>
          `${healed} of the survivors end up connected with healing, and ${unhealed} without`,
        'Only if it heals',
      ),
    },
    suggestion: 'lower Links per new agent to 1.',
    action: { set: { 'topology.links': 1 }, from: 4, effect: 'the network is a tree' },
    menu: 'topology',
    labels: {
      'faults.0.many': 'Share of agents attacked',
      'faults.0.connected': 'Survivors connected',
      'topology.links': 'Links per new agent',
    },
    sliderRanges: {
      agents: [50, 500],
      'faults.0.many': [0.05, 0.4],
      'topology.links': [1, 5],
      'remedies.0.noticeSeconds': [0, 12],
    },
    stillAt: 9,
    slidersReplayFrom: 5,
    replayAt: 17,
    keywords: 'adaptation, self-healing, targeted attack, single point of failure, resilience, robustness',
    scenario: {
      agents: 100,
      topology: { id: 'barabasi-albert', links: 2 },
      network: { id: 'uniform', meanSeconds: 0.25 },
      environment: { id: 'facts', meanSeconds: 3 },
      faults: [{ id: 'crash', law: 'once', atSeconds: 5, lastsSeconds: 0, who: 'connected', many: 0.2 }],
      remedies: [{ id: 'heal', noticeSeconds: 3 }],
    },
    label: 'Self-healing',
    pinned: { 'No healing': { remedies: [] } },
    view: {
      charts: ['faults.0.connected'],
      scaling: {
        measure: 'faults.0.connected',
        against: 'faults.0.many',
        from: 0.05,
        to: 0.4,
        steps: 8,
        spacing: 'linear',
      },
      events: ['crash'],
      controls: ['agents', 'faults.0.many', 'topology.links', 'remedies.0.noticeSeconds'],
      colour: 'component',
      size: 'degree',
      pace: 1.2,
      // Just before the attack.
      start: 4,
      duration: 20,
    },
  },
]);
