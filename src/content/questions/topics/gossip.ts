/**
 * Questions about gossip. The environment 'facts' creates the updates to spread: at most `limit`, one every `meanSeconds`.
 * ../question.ts documents a question's fields. Links hold the ids, so they stay when a label changes.
 */
import { DEGREE_PICTURE } from '../../../engine/contract/degreePicture.ts';
import { plainScenario } from '../../../engine/contract/demo.ts';
import { bytesSent, messagesSent, packetLoss, percentOptions, sizeAxis } from '../common.ts';
import type { ParameterOption, Question } from '../question.ts';

const UPDATE_BYTES = 1000;
const MAX_ROUNDS_PER_SECOND = 100;

/** Limits every node's bandwidth, and makes gossip send at that same rate. */
function sendRate(perSecond: number): ParameterOption {
  const fanout = Math.ceil(perSecond / MAX_ROUNDS_PER_SECOND);
  return {
    value: perSecond * UPDATE_BYTES,
    label: `${perSecond} messages/s`,
    patches: { gossip: { 'protocol.fanout': fanout, 'protocol.periodSeconds': fanout / perSecond } },
  };
}

const gossip: Question = {
  id: 'gossip',
  title: 'Is gossip faster than broadcast?',
  subtitle: 'Push gossip vs. direct broadcast, with and without acknowledgements',
  keywords: 'epidemic, rumour spreading, dissemination, fanout, packet loss, bandwidth',
  description:
    'One node has an update for all others. Every design sends at the same rate per node, and a message takes 100 ms.',
  notes:
    'A broadcast is limited by one sender, so its time grows linearly. With gossip every informed node sends, so time grows logarithmically at the price of duplicate messages. Plain broadcast never repeats a lost message.',
  scenario: {
    ...plainScenario,
    agents: 8,
    network: { id: 'constant', meanSeconds: 0.1, bandwidth: 20000, loss: 0 },
    protocol: { id: 'broadcast' },
    environment: { id: 'facts', limit: 1, bytes: 1000 },
  },
  axis: sizeAxis('Nodes', [8, 16, 32, 64, 128, 256, 512, 1000]),
  designs: [
    { id: 'tell', label: 'Broadcast', patch: { 'protocol.id': 'broadcast' } },
    { id: 'gossip', label: 'Gossip', patch: { 'protocol.id': 'gossip', 'protocol.mode': 'push' } },
    {
      id: 'receipts',
      label: 'Broadcast with ACKs',
      patch: { 'protocol.id': 'broadcast', 'remedies.0.id': 'repeat' },
    },
  ],
  parameters: [
    { id: 'lost', path: 'network.loss', label: 'Packet loss', options: percentOptions([0, 0.05]) },
    {
      id: 'rate',
      path: 'network.bandwidth',
      label: 'Send rate per node',
      options: [200, 50, 20, 10, 5, 2].map(sendRate),
    },
  ],
  metric: {
    id: 'environment.allKnow',
    label: 'Time to reach all nodes',
    missing: 'some nodes are never reached',
    unit: 's',
    better: 'less',
    logScale: true,
  },
  details: [messagesSent, { id: 'world.busiest', label: 'Messages from the busiest node', unit: '' }],
  guess: {
    kind: 'value',
    design: 'gossip',
    known: 'tell',
    range: [0.1, 100],
    at: 1000,
    prompt: 'How long does gossip take to reach 1,000 nodes?',
  },
  run: { pace: 0.5, chart: 'environment.spread' },
  seeds: 20,
};

const talk: Question = {
  id: 'talk',
  title: 'Does communication grow exponentially?',
  subtitle: 'All-to-all broadcast vs. a central hub vs. push-pull gossip',
  keywords: 'message complexity, overhead, quadratic, scaling law, Brooks, star',
  description: 'Nodes have 1 kB updates that every other node must receive.',
  notes:
    'A constant factor per doubling is polynomial growth, not exponential: 2× is linear and 4× is quadratic. The hub and gossip bundle many updates into one message, so they save messages but not bytes.',
  scenario: {
    ...plainScenario,
    agents: 8,
    network: { id: 'constant', meanSeconds: 0.4 },
    protocol: { id: 'broadcast' },
    environment: { id: 'facts', own: 1, memory: 1024, bytes: 1000 },
  },
  axis: sizeAxis('Nodes', [4, 8, 16, 32, 64, 128, 256]),
  designs: [
    { id: 'all', label: 'All-to-all broadcast', patch: { 'protocol.id': 'broadcast' } },
    {
      id: 'middle',
      label: 'Central hub',
      patch: { 'topology.id': 'star', 'protocol.id': 'gossip', 'protocol.mode': 'push-pull' },
    },
    { id: 'gossip', label: 'Gossip', patch: { 'protocol.id': 'gossip', 'protocol.mode': 'push-pull' } },
  ],
  parameters: [
    {
      id: 'who',
      path: 'environment.own',
      label: 'Nodes with an update',
      options: percentOptions([1, 0.5, 0.25, 0.1]),
    },
  ],
  metric: {
    id: 'world.sent',
    label: 'Messages sent',
    unit: '',
    better: 'less',
    logScale: true,
  },
  details: [bytesSent],
  guess: {
    kind: 'value',
    range: [100, 1_000_000],
    at: 256,
    prompt: 'All-to-all broadcast takes 56 messages with 8 nodes. How many with 256?',
  },
  startAt: 8,
  run: { pace: 0.07, view: 'network' },
  seeds: 20,
};

const hubs: Question = {
  id: 'hubs',
  title: 'Do hubs speed up gossip?',
  subtitle: 'Push gossip on scale-free, random regular and small-world graphs',
  keywords: 'Barabási-Albert, Watts-Strogatz, topology, social network, power law',
  description:
    'Each informed node tells one random neighbour per second. All graphs have about 6 links per node.',
  notes: 'Hubs shorten paths, but a hub also sends only one message per round, so its many neighbours wait.',
  scenario: {
    ...plainScenario,
    agents: 25,
    topology: { id: 'barabasi-albert' },
    network: { id: 'constant', loss: 0 },
    protocol: { id: 'gossip', mode: 'push' },
    environment: { id: 'facts', meanSeconds: 0.01, limit: 1 },
  },
  axis: sizeAxis('Nodes', [25, 50, 100, 200, 400]),
  designs: [
    { id: '1', label: 'Scale-free', patch: {} },
    { id: '2', label: 'Random regular', patch: { 'topology.id': 'random-regular', 'topology.degree': 6 } },
    { id: '3', label: 'Small-world', patch: { 'topology.id': 'watts-strogatz' } },
  ],
  parameters: [packetLoss()],
  metric: {
    id: 'environment.delay',
    label: 'Mean delivery time',
    unit: 's',
    better: 'less',
  },
  details: [],
  guess: { kind: 'design', at: 400, prompt: 'Which graph of 400 nodes delivers an update soonest?' },
  run: {
    pace: 0.7,
    start: 9,
    seconds: 30,
    view: 'environment',
    panel: DEGREE_PICTURE,
    chart: 'environment.spread',
  },
  seconds: 300,
  seeds: 30,
};

const fourVillages: Question = {
  id: 'four-villages',
  title: 'Do communities slow down gossip?',
  subtitle: 'Push-pull gossip on a stochastic block model, a random regular graph and a ring lattice',
  keywords: 'clusters, modularity, topology, weak ties, villages',
  description: 'One update spreads by gossip. All graphs have about 6 links per node.',
  notes:
    'Few links cross between the 4 communities, and a ring has no shortcuts at all. With 20 nodes a community is too small for 6 links per node. The mean counts only nodes that are reached.',
  scenario: {
    ...plainScenario,
    agents: 20,
    topology: { id: 'stochastic-block', inside: 5.5 },
    network: { id: 'constant', loss: 0 },
    protocol: { id: 'gossip' },
    environment: { id: 'facts', meanSeconds: 0.01, limit: 1 },
  },
  axis: sizeAxis('Nodes', [20, 40, 80, 160, 320]),
  designs: [
    { id: '1', label: 'Communities', patch: {} },
    { id: '2', label: 'Random regular', patch: { 'topology.id': 'random-regular', 'topology.degree': 6 } },
    { id: '3', label: 'Ring lattice', patch: { 'topology.id': 'ring', 'topology.eachSide': 3 } },
  ],
  parameters: [packetLoss()],
  metric: {
    id: 'environment.delay',
    label: 'Mean delivery time',
    unit: 's',
    better: 'less',
    logScale: true,
  },
  details: [{ id: 'environment.spread', label: 'Nodes reached', unit: '%' }],
  guess: { kind: 'design', at: 320, prompt: 'Which graph of 320 nodes delivers an update soonest?' },
  run: { pace: 0.8, start: 4, seconds: 60, chart: 'environment.spread' },
  seconds: 300,
  seeds: 20,
};

const crowdAverage: Question = {
  id: 'crowd-average',
  title: 'How close to the average can a network get in 20 s?',
  subtitle: 'Push-sum vs. pairwise averaging vs. average consensus',
  keywords: 'distributed averaging, aggregation, sensor network, mean',
  description:
    'Each node starts with a number from 0 to 100 and sends about one message per second for 20 s.',
  notes:
    'Periods are set for equal traffic: push-sum sends 1 message every second, a pairwise exchange takes 2 every 2 s, and average consensus sends 4 every 4 s.',
  scenario: {
    ...plainScenario,
    agents: 15,
    topology: { id: 'random-regular' },
    network: { id: 'constant', loss: 0 },
    protocol: { id: 'push-sum' },
    environment: { id: 'facts', meanSeconds: 1000 },
  },
  axis: sizeAxis('Nodes', [15, 30, 60, 120]),
  designs: [
    { id: '1', label: 'Push-sum', patch: {} },
    { id: '2', label: 'Pairwise averaging', patch: { 'protocol.id': 'pairwise-averaging' } },
    {
      id: '3',
      label: 'Average consensus',
      patch: { 'protocol.id': 'linear-consensus', 'protocol.periodSeconds': 4 },
    },
  ],
  parameters: [packetLoss()],
  metric: {
    id: 'protocol.error',
    label: 'Largest error',
    unit: '',
    better: 'less',
  },
  details: [messagesSent],
  guess: { kind: 'design', at: 120, prompt: 'Which protocol gets 120 nodes closest to the true average?' },
  run: { pace: 1, start: 11, colour: 'value', chart: 'protocol.error' },
  seconds: 20,
  seeds: 30,
};

export const gossipQuestions: readonly Question[] = [gossip, talk, hubs, fourVillages, crowdAverage];
