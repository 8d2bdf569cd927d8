import { DEGREE_PICTURE } from '../../engine/contract/degreePicture.ts';
import { formatNumber, formatQuantity } from '../../engine/contract/format.ts';
import type { Reading } from './answer.ts';
import { defineExamples } from './define.ts';
import type { Example } from './example.ts';
import { type CardFinding, type Finding, named, say, type Wording } from './finding.ts';
import { doublingFactor, sizeOf, SLIGHT } from './lines.ts';
import { askRange, type Question } from './question.ts';
import { count, numberOf, sortBySetting } from './resultPhrases.ts';
import { conclude, nameVerdict, YES_IF_BETTER } from './verdict.ts';

const oneRumour = { id: 'facts', meanSeconds: 0.01, limit: 1 };
const noUpdates = { id: 'facts', updates: false };

const outbreak = { id: 'sir', recoverySeconds: 4 };

const SMALL_GROUP = 100;

const COVERAGE = 'environment.spread';
const TIME_TO_ALL = 'environment.allKnow';
const FALSE_SUSPICIONS = 'protocol.false-suspicions';

const formatSeconds = (seconds: number): string => formatQuantity(seconds, 's', 2);

const describeReach = (run: Reading): string =>
  run.has(TIME_TO_ALL) ? `everyone in ${run.text(TIME_TO_ALL)}` : `${run.text(COVERAGE)} in ${run.time}`;

function wordHubs({ current, at, general, hasOtherSettings }: CardFinding): Wording {
  if (hasOtherSettings) return general;
  // Only a scale-free graph has a number of links for each new agent.
  const hasHubs = typeof current.setting('topology.links') === 'number';
  return say`The rumour reaches all ${sizeOf(at)} in ${formatSeconds(current.now.mean)}.${hasHubs && ' Hubs tend to hear it first and most often, because so many neighbours can tell them.'}`;
}

function askCrowd({ current: { points, now } }: Finding): Question | undefined {
  const small = points.find(({ at }) => at === SMALL_GROUP);
  if (!small || now.at <= small.at) return undefined;
  const prompt = `Reaching ${count(now.at, 'agent')} takes how many times as long as reaching ${small.at}?`;
  return askRange(prompt, now.mean / small.mean, [1.5, 3, 10, 50], ' times');
}

function wordPruning({ designs: [tree, flood], general, hasOtherSettings }: CardFinding): Wording {
  if (hasOtherSettings || !tree.beats(flood)) return general;
  const share = formatQuantity((100 * tree.now.mean) / flood.now.mean, '%', 2);
  return say`${named(tree)} prunes the links that bring duplicates, so it sends only ${share} as many bytes as ${named(flood, 'a flood')}.`;
}

function wordDetection({ current, at, general, hasOtherSettings }: CardFinding): Wording {
  if (hasOtherSettings) return general;
  const alarms = current.now.metric(FALSE_SUSPICIONS);
  const growth = doublingFactor(current) < SLIGHT && ' A larger group takes hardly longer.';
  return say`Among ${sizeOf(at, 'member')}, the first suspicion comes ${formatSeconds(current.now.mean)} after a crash on average${alarms >= 1 && `, amid ${count(alarms, 'false alarm')}`}.${growth}`;
}

/** The curve has a target for agreement only if the estimates can reach the true average. Otherwise it plots their error. */
function wordAveraging({ current, target, quote }: CardFinding): Wording {
  const figure = quote(current.now);
  if (target !== undefined)
    return conclude(
      current,
      'Yes',
      say`${count(numberOf(current, 'agents'), 'agent')} agree on the average after ${figure}`,
    );
  const verdict = numberOf(current, 'network.loss') > 0 && 'Not exactly, as packets get lost';
  return conclude(current, verdict, say`the worst estimate ends ${figure} from the average`);
}

export const gossipExamples: Example[] = defineExamples([
  {
    id: 'scale-free-gossip',
    listing: { chapter: 'communication', more: 2, lesson: 'gossip' },
    title: 'Gossip on a scale-free graph',
    question: 'How fast does a rumour cross a network with hubs?',
    description:
      'Every round, each agent that knows the rumour tells neighbours at random. Hubs have many neighbours.',
    describes: ['topology', 'protocol'],
    summary:
      'Every round, each informed agent tells one random neighbour. Hubs have many neighbours, so they hear first.',
    answer: { word: wordHubs },
    suggestion: 'raise Fanout to 3.',
    action: { set: { 'protocol.fanout': 3 } },
    menu: 'topology',
    sliderRanges: { agents: [50, 500], 'protocol.fanout': [1, 8], 'network.meanSeconds': [0.05, 5] },
    stillAt: 8,
    slidersReplayFrom: 18,
    keywords: 'push gossip, epidemic protocol, hubs, Barabási–Albert, rumour spreading, flooding, broadcast',
    scenario: {
      agents: 200,
      topology: { id: 'barabasi-albert', links: 2 },
      network: { id: 'uniform', meanSeconds: 0.6 },
      protocol: { id: 'gossip', mode: 'push' },
      environment: oneRumour,
    },
    summaryView: { opens: true },
    view: {
      main: 'network',
      panel: DEGREE_PICTURE,
      charts: ['environment.spread'],
      eachAgent: true,
      // The last agent's wait for a hub varies widely, so a mean of few runs would zigzag.
      scaling: { measure: 'time', from: 16, to: 256, seeds: 24 },
      controls: ['agents', 'protocol.fanout', 'network.meanSeconds', 'network.loss'],
      size: 'degree',
      pace: 1,
      duration: 30,
    },
  },
  {
    id: 'large-gossip',
    listing: { chapter: 'communication', more: 1, lesson: 'gossip' },
    title: 'Gossip in a crowd',
    question: 'How much longer does gossip take in a crowd?',
    description:
      'Every round, each agent that knows the rumour tells random neighbours. The groups differ only in size.',
    asksAbout: 'protocol',
    summary: 'The number of rounds that gossip needs grows only with the logarithm of the number of agents.',
    answer: {
      isUnordered: true,
      seeds: 4,
      ask: askCrowd,
      state(...runs) {
        const [small, ...larger] = sortBySetting('agents', runs);
        const large = larger.at(-1);
        if (!large || large.setting('agents') === small.setting('agents')) return undefined;
        if (!large.has(TIME_TO_ALL) || !small.has(TIME_TO_ALL))
          return `Gossip reaches ${describeReach(large)} in the largest group, and ${describeReach(small)} in the smallest.`;
        const factor = formatNumber(numberOf(large, 'agents') / numberOf(small, 'agents'));
        return `Reaching ${factor} times as many agents takes ${large.text(TIME_TO_ALL)} instead of ${small.text(TIME_TO_ALL)}.`;
      },
    },
    suggestion: 'raise Fanout to 3.',
    action: { set: { 'protocol.fanout': 3 } },
    menu: 'protocol',
    sliderRanges: {
      agents: [2000, 100_000],
      'protocol.fanout': [1, 6],
      'network.meanSeconds': [0.05, 3],
      'network.loss': [0, 0.8],
    },
    nameRun: (setting) =>
      `${formatNumber(Number(setting('agents')))} agent${setting('agents') === 1 ? '' : 's'}`,
    mainFigure: 'environment.allKnow',
    stillAt: 16,
    slidersReplayFrom: 16,
    slidersResumeAt: 6,
    replayAt: 32,
    keywords: 'scalability, large scale, logarithmic scaling',
    scenario: {
      agents: 10_000,
      topology: { id: 'watts-strogatz' },
      network: { id: 'constant', meanSeconds: 0.6, loss: 0.01 },
      protocol: { id: 'gossip', mode: 'push', fanout: 2 },
      environment: oneRumour,
    },
    pinned: {
      '1,000 agents': { own: ['agents'], agents: 1000 },
      '100 agents': { own: ['agents'], agents: SMALL_GROUP },
    },
    view: {
      main: 'environment',
      panel: 'Who knows',
      charts: ['environment.informed'],
      ranges: { 'environment.informed': { log: true } },
      scaling: { measure: 'time', from: 80, to: 2500, axes: 'log-x' },
      controls: ['agents', 'protocol.fanout', 'network.meanSeconds', 'network.loss'],
      layout: 'distance',
      pace: 3,
      duration: 40,
    },
  },
  {
    id: 'sir-epidemic',
    listing: { chapter: 'communication', more: 6, lesson: 'gossip' },
    title: 'An SIR epidemic',
    question: 'Do fewer contacts flatten the curve?',
    description: 'Infected agents meet others at random until they recover. After that, they are immune.',
    summary:
      'An outbreak grows until immunity leaves each case less than one new case, so fewer contacts give a lower, later peak.',
    answer: {
      state(...runs) {
        const peak = 'protocol.peak';
        const [fewer, more] = sortBySetting('protocol.contactRate', runs);
        if (fewer.setting('protocol.contactRate') === more.setting('protocol.contactRate')) return undefined;
        const mayStillRise = runs.some(
          (run) => run.value('protocol.reproduction') > 1 && run.value('protocol.infective') > 0,
        );
        const period = mayStillRise ? ` of the first ${fewer.time}` : '';
        return {
          verdict: nameVerdict(fewer.compare(peak, more, 'less'), YES_IF_BETTER),
          facts: `at the peak${period}, ${fewer.text(peak)} are infected with fewer contacts, and ${more.text(peak)} with more`,
        };
      },
    },
    suggestion: 'cut the infectious period to 1.2 s.',
    action: { set: { 'protocol.recoverySeconds': 1.2 }, effect: 'R₀ is below 1' },
    sliderRanges: {
      agents: [50, 5000],
      'protocol.contactRate': [0.1, 3],
      'protocol.recoverySeconds': [0.5, 20],
      'environment.witnesses': [0.01, 0.3],
    },
    nameRun(setting, others) {
      const rate = Number(setting('protocol.contactRate'));
      const contacts = Number((rate * Number(setting('protocol.recoverySeconds'))).toPrecision(3));
      const isHalf = rate > 0 && others.some((other) => other('protocol.contactRate') === 2 * rate);
      const name = isHalf ? 'Half the contacts' : `${contacts} contact${contacts === 1 ? '' : 's'} per case`;
      return `${name} (R₀ = ${contacts})`;
    },
    mainFigure: 'protocol.peak',
    stillAt: 9,
    slidersReplayFrom: 0,
    replayAt: 40,
    keywords:
      'susceptible, infected, recovered, herd immunity, flatten the curve, R0, reproduction number, contagion, disease, virus pandemic covid lockdown spread flu sick outbreak vaccine',
    scenario: {
      agents: 400,
      topology: { id: 'complete' },
      network: { id: 'constant', meanSeconds: 0.1 },
      protocol: { ...outbreak, contactRate: 0.75 },
      environment: { ...oneRumour, witnesses: 0.03 },
    },
    label: '3 contacts per case (R₀ = 3)',
    pinned: {
      'Half the contacts (R₀ = 1.5)': {
        own: ['protocol.contactRate'],
        protocol: { ...outbreak, contactRate: 0.375 },
      },
    },
    view: {
      main: 'environment',
      charts: ['protocol.infective'],
      scaling: { tile: false },
      controls: ['agents', 'protocol.contactRate', 'protocol.recoverySeconds', 'environment.witnesses'],
      layout: 'grid',
      pace: 1.6,
      duration: 50,
    },
  },
  {
    id: 'plumtree',
    listing: { chapter: 'communication', more: 4, lesson: 'gossip' },
    title: 'Plumtree prunes a flood to a tree',
    question: 'Can a flood stop wasting bytes on duplicates?',
    description:
      'Plumtree drops each link that brings a duplicate, which leaves a tree. Flooding keeps using every link.',
    asksAbout: 'protocol',
    summary:
      'Each duplicate removes a link, so later updates arrive about once. Overlapping updates prune too much, and grafts repair that.',
    answer: {
      word: wordPruning,
      ask: ({ designs: [tree, flood] }) =>
        askRange(
          'What share of a flood’s bytes does Plumtree send?',
          Math.round((100 * tree.now.mean) / flood.now.mean),
          [10, 40, 70],
          '%',
        ),
    },
    suggestion: 'crash two agents in the middle, and watch the tree mend.',
    action: { crash: [10, 17] },
    menu: 'protocol',
    sliderRanges: {
      agents: [21, 63],
      'protocol.graftDelays': [1, 50],
      'environment.meanSeconds': [0.2, 5],
      'network.loss': [0, 0.6],
    },
    stillAt: 2.2,
    hasRealAlternatives: true,
    keywords:
      'epidemic broadcast tree, spanning tree, eager push, lazy push, graft, prune, gossipsub, flooding',
    scenario: {
      agents: 28,
      topology: { id: 'grid', columns: 7, neighbourhood: 'moore' },
      network: { id: 'uniform', meanSeconds: 0.15 },
      protocol: { id: 'plumtree', graftDelays: 15 },
      environment: { id: 'facts', meanSeconds: 2, bytes: 10_000 },
    },
    // The first update prunes the links. These follow it at once, to show the result.
    commands: [1.35, 2.7].map((time) => ({ time, do: 'inject', agent: 0 })),
    runNotes: {
      Plumtree: 'Duplicates prune links, so later updates mostly arrive once',
      'Flooding every link': 'Every update crosses every link, and arrives many times',
    },
    label: 'Plumtree',
    pinned: { 'Flooding every link': { own: ['protocol'], protocol: { id: 'flooding' } } },
    view: {
      charts: ['world.bytes', 'world.redundant'],
      scaling: { from: 28, to: 224 },
      controls: ['agents', 'protocol.graftDelays', 'environment.meanSeconds', 'network.loss'],
      colour: 'news',
      pace: 0.5,
      duration: 14,
    },
  },
  {
    id: 'push-sum',
    listing: { chapter: 'communication', more: 3, lesson: 'gossip' },
    title: 'Averaging with push-sum',
    question: 'Can agents average without a leader, and how fast?',
    description:
      'Each agent starts with a number. Every round, it passes half of what it holds to a random neighbour.',
    summary: 'Agents converge on the average of their values without any coordinator.',
    answer: { reads: 'dots', word: wordAveraging },
    suggestion: 'lose 30% of the packets.',
    action: { set: { 'network.loss': 0.3 }, from: 20, effect: 'the error stops shrinking' },
    menu: 'topology',
    sliderRanges: {
      agents: [8, 500],
      'topology.degree': [2, 20],
      'network.meanSeconds': [0.05, 5],
      'network.loss': [0, 0.6],
    },
    stillAt: 8,
    slidersReplayFrom: 10,
    keywords: 'average consensus, gossip aggregation, mass conservation',
    scenario: {
      agents: 24,
      topology: { id: 'random-regular', degree: 6 },
      network: { id: 'constant', meanSeconds: 0.9 },
      protocol: { id: 'push-sum' },
      environment: noUpdates,
    },
    summaryView: {},
    view: {
      main: 'network',
      charts: ['agents:value', 'protocol.error'],
      ranges: { 'protocol.error': { log: true } },
      controls: ['agents', 'topology.degree', 'network.meanSeconds', 'network.loss'],
      colour: 'closeness',
      pace: 1.6,
      duration: 50,
    },
  },
  {
    id: 'swim',
    listing: { chapter: 'communication', more: 5, lesson: 'consensus' },
    title: 'SWIM failure detection',
    question: 'How soon does a group find out about a crash?',
    description:
      'Members ping each other at random. They suspect one that stays silent, and pass the suspicion on.',
    summary: 'Members probe each other and gossip their suspicions until everyone knows about a crash.',
    answer: { word: wordDetection, metrics: [FALSE_SUSPICIONS] },
    suggestion: 'lose 30% of the packets to cause false suspicions.',
    action: { set: { 'network.loss': 0.3 } },
    menu: 'protocol',
    sliderRanges: {
      agents: [4, 100],
      'protocol.periodSeconds': [1, 15],
      'protocol.indirect': [0, 8],
      'network.loss': [0, 0.6],
    },
    stillAt: 13,
    slidersReplayFrom: 2,
    slidersResumeAt: 1.5,
    replayAt: 18,
    keywords: 'membership, failure detector, ping',
    scenario: {
      agents: 12,
      network: { id: 'uniform', meanSeconds: 0.25 },
      protocol: { id: 'swim' },
      environment: noUpdates,
      faults: [{ id: 'crash', law: 'once', atSeconds: 2, lastsSeconds: 0 }],
    },
    view: {
      main: 'environment',
      panel: 'How the news spread',
      charts: ['protocol.aware', 'protocol.failed-probes'],
      scaling: { measure: 'detection-time' },
      controls: ['agents', 'protocol.periodSeconds', 'protocol.indirect', 'network.loss'],
      colour: 'belief',
      pace: 1,
      // The crashed member is in the picture from the start, and the first suspicion follows soon.
      start: 5,
      fastForward: [1.5, 10.5],
      duration: 60,
    },
  },
]);
