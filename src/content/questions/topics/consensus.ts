/**
 * Questions about consensus and replication. The environment 'records' sends client commands, and 'facts' creates
 * updates to spread. A fault with `law: 'once'` strikes at `atSeconds`, and with `lastsSeconds: 0` it is permanent.
 * ../question.ts documents a question's fields. Links hold the ids, so they stay when a label changes.
 */
import { plainScenario } from '../../../engine/contract/demo.ts';
import { MAJORITY_VOTE, REPUTATION_VOTE } from '../../examples/teamSettings.ts';
import {
  messagesSent,
  numberOptions,
  packetLoss,
  percentMetric,
  sizeAxis,
  SOLE_PARAMETER,
} from '../common.ts';
import type { Question } from '../question.ts';

/** Each node answers a question on its own, and the group votes. */
const voting = {
  'protocol.id': 'flooding',
  'environment.id': 'tasks',
  'environment.arrivals': 'one',
  'environment.limit': 50,
  'environment.steps': 1,
  'population.id': 'alike',
  'population.skill': 0.8,
  'architecture.id': 'independent',
  'architecture.tests': false,
  'architecture.turnSeconds': 0.03,
};

const leader: Question = {
  id: 'leader',
  title: 'What happens when the Raft leader crashes?',
  subtitle: 'Raft leader election with narrow, randomized and long election timeouts',
  keywords: 'consensus, split vote, failover, term, heartbeat',
  description:
    'The leader crashes after 0.5 s. Each follower waits a random election timeout, then requests votes. The run lasts 10 s more.',
  notes:
    'Similar timeouts make servers stand for election together and split the vote. Timeouts shorter than a round trip restart the election before votes arrive. Long timeouts avoid both but notice the crash late.',
  scenario: {
    ...plainScenario,
    agents: 9,
    network: { id: 'constant', meanSeconds: 0.015 },
    protocol: { id: 'raft', leaderAtStart: 0 },
    environment: { id: 'records', rate: 4 },
    faults: [
      { id: 'crash', law: 'once', atSeconds: 0.5, withinSeconds: 0.05, lastsSeconds: 0, who: 'first' },
    ],
  },
  axis: sizeAxis('Servers', [3, 5, 7, 9, 13, 19, 25]),
  designs: [
    {
      id: 'alike',
      label: 'Timeout 150–160 ms',
      patch: { 'protocol.electionTimeoutMin': 0.15, 'protocol.electionTimeoutMax': 0.16 },
    },
    {
      id: 'spread',
      label: 'Timeout 150–300 ms',
      patch: { 'protocol.electionTimeoutMin': 0.15, 'protocol.electionTimeoutMax': 0.3 },
    },
    {
      id: 'patient',
      label: 'Timeout 1–2 s',
      patch: { 'protocol.electionTimeoutMin': 1, 'protocol.electionTimeoutMax': 2 },
    },
  ],
  parameters: [
    {
      id: 'delay',
      path: 'network.meanSeconds',
      label: 'Network latency',
      options: numberOptions([0.005, 0.015, 0.05, 0.1, 0.15], ' ms', 1000),
    },
  ],
  metric: {
    id: 'protocol.leaderless',
    label: 'Time without a leader',
    unit: 's',
    better: 'less',
    logScale: true,
  },
  details: [{ id: 'protocol.elections', label: 'Elections started', unit: '' }],
  guess: { kind: 'design', at: 9, prompt: 'Which election timeout gives 9 servers a new leader soonest?' },
  run: { pace: 0.4, seconds: 4 },
  seconds: 10.5,
  seeds: 30,
};

const liars: Question = {
  id: 'liars',
  title: 'How many Byzantine nodes can a group tolerate?',
  subtitle: 'PBFT vs. majority voting vs. reputation-weighted voting',
  keywords: 'consensus, BFT, Byzantine fault tolerance, trust, equivocation, liars, 3f+1',
  description:
    'Byzantine nodes lie, and they collude. PBFT succeeds if all honest nodes agree; a vote succeeds if its answer is correct.',
  notes:
    'The designs solve different problems. PBFT orders commands while Byzantine nodes, including the first primary, send conflicting values. Voting has a trusted counter, and honest voters sometimes err. Reputation also needs the true answer after each vote.',
  scenario: {
    ...plainScenario,
    agents: 10,
    network: { id: 'uniform', meanSeconds: 0.015 },
    protocol: { id: 'pbft' },
    environment: { id: 'records' },
    faults: [{ id: 'byzantine', liars: 0, behaviour: 'equivocating', who: 'first', conspiring: true }],
  },
  axis: {
    path: 'faults.0.liars',
    label: 'Byzantine nodes',
    values: [0, 1, 2, 3, 4, 5, 6, 7],
    phrase: '# Byzantine nodes',
    singular: '1 Byzantine node',
  },
  designs: [
    {
      id: 'agree',
      label: 'PBFT',
      patch: { 'protocol.id': 'pbft', 'environment.rate': 50, 'environment.limit': 10 },
    },
    {
      id: 'record',
      label: 'Weighted voting',
      patch: { ...voting, 'architecture.voting': REPUTATION_VOTE },
      metric: 'environment.stepsRight',
    },
    {
      id: 'votes',
      label: 'Majority voting',
      patch: { ...voting, 'architecture.voting': MAJORITY_VOTE },
      metric: 'environment.stepsRight',
    },
  ],
  parameters: [{ id: 'all', path: 'agents', label: 'Nodes', options: numberOptions([19, 16, 13, 10]) }],
  metric: percentMetric('environment.decided', 'Successful decisions', 10),
  details: [
    { id: 'protocol.viewChanges', label: 'View changes', unit: '' },
    { id: 'world.broken', label: 'Runs with a safety violation', unit: '%' },
  ],
  condition: 'all',
  guess: { kind: 'axis', at: 4, prompt: 'How many Byzantine nodes out of 10 does it take to break PBFT?' },
  startAt: 1,
  run: { pace: 0.06, seeds: 10, seconds: 0.9, patch: { 'environment.limit': 3 }, view: 'environment' },
  seeds: 60,
};

const votesToOne: Question = {
  id: 'votes-to-one',
  title: 'Must every node send its vote to every other?',
  subtitle: 'HotStuff vs. PBFT message complexity',
  keywords: 'consensus, BFT, Byzantine, blockchain, linear, quadratic',
  description:
    'Both protocols order the same client commands with no faulty node. HotStuff sends votes to the leader; PBFT sends them to all.',
  notes:
    'Collecting votes at the leader makes traffic linear instead of quadratic, but adds round trips. Both batch up to 16 commands, and a slower protocol fills larger batches.',
  scenario: {
    ...plainScenario,
    agents: 4,
    network: { id: 'uniform', meanSeconds: 0.015 },
    protocol: { id: 'hotstuff' },
    environment: { id: 'records' },
  },
  axis: sizeAxis('Nodes', [4, 7, 10, 16]),
  designs: [
    { id: '1', label: 'HotStuff', patch: {} },
    { id: '2', label: 'PBFT', patch: { 'protocol.id': 'pbft' } },
  ],
  parameters: [
    {
      id: SOLE_PARAMETER,
      path: 'network.meanSeconds',
      label: 'Network latency',
      options: numberOptions([0.00375, 0.0075, 0.015, 0.03, 0.06], ' ms', 1000),
    },
  ],
  metric: {
    id: 'protocol.messagesEach',
    label: 'Messages per command',
    unit: '',
    better: 'less',
    logScale: true,
  },
  details: [{ id: 'protocol.latency', label: 'Commit latency', unit: 's' }],
  guess: { kind: 'design', at: 16, prompt: 'Which protocol needs fewer messages with 16 nodes?' },
  run: { pace: 0.05, start: 0.8 },
  seconds: 3,
  seeds: 20,
};

const howManyCopies: Question = {
  id: 'how-many-copies',
  title: 'How many replicas must answer?',
  subtitle: 'Dynamo-style read and write quorums, which always overlap if R + W > N',
  keywords: 'partial quorum, eventual consistency, stale read, database, R W N, redundancy',
  description:
    'A write waits for W replicas, and the read that follows waits for R. Each row counts the reads that overlapped the write in that way.',
  notes:
    'A read is sure to see the latest write only if R + W exceeds the number of replicas, N. Majority quorums ensure this: W=2 R=2 for 3 replicas, W=3 R=3 for 5. Larger quorums take longer and time out more often under packet loss.',
  scenario: {
    ...plainScenario,
    agents: 3,
    network: { id: 'exponential', meanSeconds: 0.05, loss: 0 },
    protocol: { id: 'partial-quorum', periodSeconds: 2 },
    environment: { id: 'facts', limit: 1 },
  },
  axis: sizeAxis('Replicas', [3, 5, 7, 9]),
  designs: [
    { id: '1', label: 'W=1 R=1', patch: {} },
    { id: '2', label: 'W=2 R=2', patch: { 'protocol.write': 2, 'protocol.read': 2 } },
    { id: '3', label: 'W=3 R=1', patch: { 'protocol.write': 3 } },
    { id: '4', label: 'W=3 R=3', patch: { 'protocol.write': 3, 'protocol.read': 3 } },
  ],
  parameters: [packetLoss()],
  metric: {
    id: 'protocol.stale',
    label: 'Stale reads',
    unit: '%',
    better: 'less',
    margin: 3,
  },
  details: [{ id: 'protocol.reads', label: 'Completed reads', unit: '' }],
  guess: { kind: 'design', at: 9, prompt: 'Which quorums give the fewest stale reads with 9 replicas?' },
  run: { pace: 0.7, start: 30, seconds: 80, view: 'environment', panel: 'Quorums' },
  seconds: 600,
  seeds: 30,
};

const whoIsStillThere: Question = {
  id: 'who-is-still-there',
  title: 'How quickly is a crash detected?',
  subtitle: 'SWIM vs. heartbeats vs. the phi accrual failure detector',
  keywords: 'membership, failure detection, timeout, suspicion',
  description:
    'One node crashes, and the others check every 2 s. A detector that misses the crash in any run ranks last.',
  notes:
    'SWIM probes one peer per period, while the others send heartbeats to all peers and so use far more messages. The fixed heartbeat timeout is 6 s; phi accrual learns its own. Faster detection risks more false suspicions. Phi accrual never suspects a node that crashes before three of its heartbeats have arrived, and a detector that misses a crash in any run ranks last.',
  scenario: {
    ...plainScenario,
    agents: 8,
    network: { id: 'uniform', meanSeconds: 0.05, loss: 0 },
    protocol: { id: 'swim', periodSeconds: 2 },
    environment: { id: 'facts', meanSeconds: 1000 },
    faults: [{ id: 'crash', betweenSeconds: 12, lastsSeconds: 200, atMost: 1 }],
  },
  axis: sizeAxis('Nodes', [8, 15, 30, 60]),
  designs: [
    { id: '1', label: 'SWIM', patch: { 'protocol.timeoutSeconds': 0.6 } },
    { id: '2', label: 'Heartbeats', patch: { 'protocol.id': 'heartbeat' } },
    { id: '3', label: 'Phi accrual', patch: { 'protocol.id': 'phi-accrual' } },
  ],
  parameters: [packetLoss([0, 0.05, 0.1])],
  metric: {
    id: 'protocol.detection',
    label: 'Detection time',
    unit: 's',
    better: 'less',
  },
  details: [messagesSent, { id: 'protocol.false-suspicions', label: 'False suspicions', unit: '' }],
  guess: { kind: 'design', at: 60, prompt: 'Which detector notices the crash first among 60 nodes?' },
  run: { pace: 0.6, start: 6 },
  seconds: 60,
  seeds: 20,
};

export const consensusQuestions: readonly Question[] = [
  leader,
  liars,
  votesToOne,
  howManyCopies,
  whoIsStillThere,
];
