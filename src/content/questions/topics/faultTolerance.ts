/**
 * Questions about fault tolerance. A fault with `law: 'once'` strikes a single time, and one with `each` strikes every
 * node independently. `lastsSeconds: 0` makes it permanent. It hits `many` nodes (below 1, that share of them), and
 * `who: 'connected'` picks those with the most links. `remedies` are mitigations.
 * ../question.ts documents a question's fields. Links hold the ids, so they stay when a label changes.
 */
import { plainScenario } from '../../../engine/contract/demo.ts';
import type { SweepMetric } from '../../../analysis/studies/sweep/sweep.ts';
import {
  bytesSent,
  messagesSent,
  numberOptions,
  packetLoss,
  percentMetric,
  sizeAxis,
  SOLE_PARAMETER,
} from '../common.ts';
import type { Question } from '../question.ts';

const moreFailures: Question = {
  id: 'more-failures',
  title: 'Do failures become likelier as a system grows?',
  subtitle: 'Two-phase commit, which needs every node, vs. Raft, which needs a majority',
  keywords:
    'likelihood of failures, probability of failure, reliability, availability, MTBF, independent crashes, system size',
  description:
    'Nodes crash independently, each for about 1 s. In the first 10 s or so, 100 requests arrive, and the run ends at 15 s.',
  notes:
    'If each node is down for a share p of the time, all n are up for only (1 − p)ⁿ of it: at 5%, that is 86% for 3 nodes and 18% for 33. Two-phase commit aborts a request if any node misses it, and tries again within 4 s. Raft goes on while a majority is up. In both, a request is lost if the node that holds it crashes, since clients do not retry.',
  scenario: {
    ...plainScenario,
    agents: 3,
    network: { id: 'constant', meanSeconds: 0.005 },
    protocol: { id: 'two-phase-commit' },
    environment: { id: 'records', rate: 10, limit: 100, timeoutSeconds: 1000 },
    faults: [{ id: 'crash', each: true, betweenSeconds: 20, lastsSeconds: 1 }],
  },
  axis: sizeAxis('Nodes', [3, 5, 9, 17, 33]),
  designs: [
    { id: 'all', label: 'Two-phase commit', patch: {} },
    { id: 'majority', label: 'Raft', patch: { 'protocol.id': 'raft' } },
  ],
  parameters: [
    {
      id: 'between',
      path: 'faults.0.betweenSeconds',
      label: 'Time between a node’s crashes',
      options: numberOptions([100, 50, 20], ' s'),
    },
  ],
  metric: percentMetric('environment.decided', 'Requests committed in time', 5),
  details: [{ id: 'world.available', label: 'Time that a node is up', unit: '%' }],
  condition: 'between',
  guess: {
    kind: 'value',
    design: 'all',
    at: 33,
    prompt:
      'Each node is up 95% of the time. What share of requests does two-phase commit complete in time with 33 nodes?',
  },
  startAt: 17,
  run: { pace: 0.4, start: 8, view: 'network' },
  seconds: 15,
  seeds: 40,
};

const onePoint: Question = {
  id: 'one-point',
  title: 'Is there a single point of failure?',
  subtitle: 'Flooding on random regular, scale-free and star networks under attack',
  keywords: 'SPOF, hub attack, percolation, robustness, resilience, topology',
  description: 'Some of 100 nodes crash, then an update is flooded through the rest.',
  notes:
    'Scale-free graphs tolerate random failures but depend on their hubs (Albert, Jeong & Barabási, Nature 406, 2000). They have 4 links per node here, like the regular graph; a star has only 2. Crashed nodes count as not reached.',
  // The update starts at the last node, because the first nodes are the hubs.
  scenario: {
    ...plainScenario,
    agents: 100,
    topology: { id: 'random-regular' },
    network: { id: 'constant', meanSeconds: 0.1 },
    environment: { id: 'facts', limit: 1, origin: 99 },
    faults: [{ id: 'crash', law: 'once', lastsSeconds: 0, who: 'connected', many: 10 }],
  },
  axis: {
    path: 'faults.0.many',
    label: 'Crashed nodes',
    values: [1, 2, 5, 10, 15, 20, 30, 40, 50],
    phrase: '# crashed nodes',
    increase: 'More crashes',
    singular: '1 crashed node',
  },
  designs: [
    { id: 'equal', label: 'Random regular', patch: { 'topology.id': 'random-regular' } },
    { id: 'hubs', label: 'Scale-free', patch: { 'topology.id': 'barabasi-albert', 'topology.links': 2 } },
    { id: 'middle', label: 'Star', patch: { 'topology.id': 'star' } },
  ],
  parameters: [
    {
      id: 'who',
      path: 'faults.0.who',
      label: 'Nodes that crash',
      options: [
        { value: 'random', label: 'Random' },
        { value: 'region', label: 'One region' },
        { value: 'connected', label: 'Highest degree' },
      ],
    },
  ],
  metric: percentMetric('environment.spread', 'Nodes reached', 5),
  details: [],
  condition: 'who',
  guess: {
    kind: 'value',
    design: 'hubs',
    known: 'equal',
    at: 10,
    prompt: 'The 10 best-connected nodes crash. What share of a scale-free network is still reached?',
  },
  run: { pace: 0.12, start: 0.45, seconds: 1.2 },
  seconds: 4,
  seeds: 60,
};

const selfRepair: Question = {
  id: 'mend-itself',
  title: 'Can a network repair itself?',
  subtitle: 'Self-healing links vs. retransmission for flooding on a scale-free graph',
  keywords: 'overlay repair, hub attack, churn, adaptation, adaptive algorithms, rewiring',
  description: 'The best-connected 20% of nodes crash, so an update can reach at most 80%.',
  notes:
    'Self-healing links connect the neighbours of a crashed node. Retransmission recovers lost messages but cannot cross a gap in the graph.',
  scenario: {
    ...plainScenario,
    agents: 25,
    topology: { id: 'barabasi-albert' },
    network: { id: 'constant', meanSeconds: 0.1, loss: 0 },
    environment: { id: 'facts', meanSeconds: 2, limit: 10 },
    faults: [{ id: 'crash', law: 'once', atSeconds: 0, lastsSeconds: 0, who: 'connected', many: 0.2 }],
  },
  axis: sizeAxis('Nodes', [25, 50, 100, 200]),
  designs: [
    { id: '1', label: 'No mitigation', patch: {} },
    { id: '2', label: 'Self-healing links', patch: { 'remedies.0.id': 'heal' } },
    { id: '3', label: 'Retransmission', patch: { 'remedies.0.id': 'repeat' } },
  ],
  parameters: [packetLoss()],
  metric: percentMetric('environment.spread', 'Nodes reached'),
  details: [messagesSent],
  guess: { kind: 'design', at: 200, prompt: 'Which design reaches the most of 200 nodes?' },
  run: { pace: 1, start: 2 },
  seconds: 40,
  seeds: 30,
};

const save: Question = {
  id: 'save',
  title: 'How often should a long job checkpoint?',
  subtitle: 'Checkpoint and restart, with and without a standby worker',
  keywords: 'Young-Daly, backup, recovery, failover, MTBF, crash',
  description:
    'A job takes 100 turns of 1 s. A crash destroys all work since the last checkpoint, and the worker is down for 10 turns.',
  notes:
    'Frequent checkpoints waste time on saving, and rare ones lose work in crashes. Young (1974) puts the optimum near √(2 × checkpoint cost × time between crashes). The standby is a second machine whose idle time is not counted.',
  scenario: {
    ...plainScenario,
    agents: 1,
    network: { id: 'constant', meanSeconds: 0.0001 },
    environment: { id: 'tasks', arrivals: 'one', limit: 50, shape: 'apart', steps: 1, work: 100 },
    population: { id: 'alike', skill: 0.6, memory: 24 },
    architecture: { id: 'single', budget: 1000, turnSeconds: 1, tests: false, tries: 'once' },
    faults: [{ id: 'crash', each: true, betweenSeconds: 50, lastsSeconds: 10 }],
    remedies: [{ id: 'checkpoints', everySeconds: 100, saveSeconds: 1 }],
  },
  axis: {
    path: 'remedies.0.everySeconds',
    label: 'Checkpoint interval (turns)',
    values: [1, 2, 5, 10, 20, 50, 100],
    phrase: '#-turn intervals',
    increase: 'Longer intervals',
  },
  designs: [
    { id: 'lone', label: 'Single worker', patch: { agents: 1 } },
    { id: 'spare', label: 'Worker plus standby', patch: { agents: 2 } },
  ],
  parameters: [
    {
      id: 'falls',
      path: 'faults.0.betweenSeconds',
      label: 'Turns between crashes',
      options: numberOptions([200, 100, 50, 25]),
    },
    {
      id: 'takes',
      path: 'remedies.0.saveSeconds',
      label: 'Checkpoint cost (turns)',
      options: numberOptions([0.2, 1, 5]),
    },
  ],
  metric: percentMetric('remedies.0.progress', 'Useful time', 2),
  details: [
    { id: 'remedies.0.lost', label: 'Work lost in crashes', unit: '%' },
    { id: 'remedies.0.saving', label: 'Work spent on checkpoints', unit: '%' },
  ],
  guess: {
    kind: 'axis',
    at: 10,
    prompt: 'A worker crashes every 50 turns, and a checkpoint takes 1 turn. Which interval is best?',
  },
  startAt: 1,
  run: {
    pace: 8,
    start: 70,
    patch: { 'environment.limit': 1 },
    chart: 'remedies.0.done',
    view: 'environment',
    panel: 'Gantt chart',
  },
  seeds: 20,
};

const transactionsDecided: SweepMetric = percentMetric('environment.decided', 'Transactions decided', 10);

const receipts: Question = {
  id: 'receipts',
  title: 'What do acknowledgements buy?',
  subtitle: 'Two-phase commit with retransmission or erasure coding',
  keywords: '2PC, ACK, ARQ, FEC, TCP, packet loss, error correction, transaction',
  description:
    'Nodes have 20 s to decide 20 transactions over a lossy network. Each needs every node’s vote.',
  notes:
    'Two-phase commit needs every vote, so loss hurts more in a larger group. Retransmission repeats unacknowledged messages. Erasure coding sends 6 fragments, of which any 4 suffice.',
  scenario: {
    ...plainScenario,
    agents: 3,
    network: { id: 'uniform', meanSeconds: 0.015, loss: 0.1 },
    protocol: { id: 'two-phase-commit' },
    environment: { id: 'records', rate: 10, limit: 20 },
  },
  axis: sizeAxis('Nodes', [3, 5, 9, 15]),
  designs: [
    { id: '1', label: 'No mitigation', patch: {} },
    { id: '2', label: 'Retransmission', patch: { 'remedies.0.id': 'repeat' } },
    { id: '3', label: 'Erasure coding', patch: { 'remedies.0.id': 'parity' } },
  ],
  parameters: [packetLoss([0.05, 0.1, 0.25, 0.5])],
  metric: transactionsDecided,
  details: [messagesSent, bytesSent],
  condition: SOLE_PARAMETER,
  guess: {
    kind: 'value',
    at: 15,
    prompt: 'What share of transactions do 15 nodes decide at 10% loss with no mitigation?',
  },
  run: { pace: 0.8, start: 1 },
  seconds: 20,
  seeds: 90,
};

const repeatOrCorrect: Question = {
  id: 'repeat-or-correct',
  title: 'Retransmit or correct errors?',
  subtitle: 'Two-phase commit with retransmission or a Reed–Solomon code',
  keywords: '2PC, ARQ, FEC, error correction, bit errors, checksum, noise',
  description: 'The network flips 0.03% of bits and can also lose whole messages.',
  notes:
    'The code repairs flipped bits but not lost messages, while retransmission covers both. Set packet loss to 0% to compare them on bit errors alone.',
  scenario: {
    ...plainScenario,
    agents: 3,
    network: { id: 'uniform', meanSeconds: 0.015, loss: 0.05 },
    protocol: { id: 'two-phase-commit' },
    environment: { id: 'records', rate: 10, limit: 20 },
    faults: [{ id: 'garbled', law: 'once', lastsSeconds: 0, many: 1000, bitErrors: 0.0003 }],
  },
  axis: sizeAxis('Nodes', [3, 5, 9, 15]),
  designs: [
    { id: '1', label: 'No mitigation', patch: {} },
    { id: '2', label: 'Retransmission', patch: { 'remedies.0.id': 'repeat' } },
    { id: '3', label: 'Reed–Solomon code', patch: { 'remedies.0.id': 'correct' } },
  ],
  parameters: [packetLoss([0, 0.05, 0.1])],
  metric: transactionsDecided,
  details: [messagesSent, bytesSent],
  condition: SOLE_PARAMETER,
  guess: {
    kind: 'design',
    at: 15,
    prompt: 'At 5% packet loss, which design decides the most transactions with 15 nodes?',
  },
  run: { pace: 0.8, start: 2.5 },
  seconds: 20,
  seeds: 90,
};

export const faultToleranceQuestions: readonly Question[] = [
  moreFailures,
  onePoint,
  selfRepair,
  save,
  receipts,
  repeatOrCorrect,
];
