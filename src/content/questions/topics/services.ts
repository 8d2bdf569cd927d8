/**
 * Questions about services. The environment's `services` has the seconds of work in each stage of a request, and with
 * `forEach` its `rate` is per machine. `routing: 'shortest'` prefers short queues, and `remedies` are mitigations.
 * ../question.ts documents a question's fields. Links hold the ids, so they stay when a label changes.
 */
import { plainScenario } from '../../../engine/contract/demo.ts';
import {
  messagesSent,
  numberOptions,
  packetLoss,
  percentMetric,
  sizeAxis,
  SOLE_PARAMETER,
} from '../common.ts';
import type { Question } from '../question.ts';

const services: Question = {
  id: 'services',
  title: 'Monolith or microservices?',
  subtitle: 'One application vs. 3 microservices on the same machines, behind the same load balancer',
  keywords:
    'deployment, rolling update, queueing, latency, p99, architecture, memory, fault isolation, easier deployment',
  description:
    'Four-core machines are 68% busy. A request has 3 s to pass 3 services, the last one optional.',
  notes:
    'A monolith has no network calls, and any machine can replace any other. That wins when machines are few, because a microservice then has only 1 or 2, and restarting one leaves a gap. But each core needs a copy of the code: 3.5 GB for the monolith, 1.5 GB for one service. With little memory the monolith leaves cores idle, and a crash in its optional code stops required work too. A deploy changes one service, which restarts every monolith machine for 3 s, but only a third of the others.',
  scenario: {
    ...plainScenario,
    agents: 3,
    network: { id: 'exponential', meanSeconds: 0.02 },
    environment: {
      id: 'requests',
      rate: 3,
      forEach: true,
      services: [[0.3, 0.3, 0.3]],
      optional: 1,
      deadlineSeconds: 3,
    },
    architecture: {
      id: 'monolith',
      workers: 4,
      machineMemory: 16,
      routing: 'shortest',
      capacity: 12,
      crashing: 0,
      deployEverySeconds: 60,
      deploySeconds: 3,
      timeoutSeconds: 10,
      retries: 2,
      retryBudget: 0.2,
      backoffSeconds: 0.1,
      deployStrategy: 'rolling',
    },
  },
  axis: sizeAxis('Machines', [3, 6, 12, 24, 48]),
  designs: [
    { id: 'one', label: 'Monolith', patch: { 'architecture.id': 'monolith' } },
    {
      id: 'three',
      label: 'Microservices',
      patch: {
        'architecture.id': 'microservices',
        'architecture.services': 3,
        'architecture.deployScope': 'one',
        'architecture.serviceNames': 'Orders, Inventory, Reviews',
      },
    },
  ],
  parameters: [
    {
      id: 'deploy',
      path: 'architecture.deployStrategy',
      label: 'Deploy strategy',
      options: [
        { value: 'rolling', label: 'Rolling' },
        { value: 'all-at-once', label: 'All at once' },
      ],
    },
    {
      id: 'often',
      path: 'architecture.deployEverySeconds',
      label: 'Deploy interval',
      order: 'zeroLast',
      options: [{ value: 0, label: 'Never' }, ...numberOptions([60], ' s')],
      formerOptions: numberOptions([120, 30, 15], ' s'),
    },
    {
      id: 'bug',
      path: 'architecture.crashing',
      label: 'Optional service crashes on',
      options: [
        { value: 0, label: '0% of calls' },
        { value: 0.05, label: '5% of calls' },
      ],
    },
    {
      id: 'memory',
      path: 'architecture.machineMemory',
      label: 'Memory per machine',
      options: numberOptions([16, 12, 8], ' GB'),
    },
  ],
  metric: {
    id: 'environment.missed',
    label: 'Failed or late requests',
    unit: '%',
    better: 'less',
    margin: 1,
  },
  details: [
    { id: 'architecture.workers', label: 'Cores with a copy to run', unit: '' },
    { id: 'architecture.deploy-disruption', label: 'Failures during deploys', unit: '%' },
    { id: 'environment.degraded', label: 'Answered without the optional service', unit: '%' },
  ],
  condition: 'memory',
  guess: {
    kind: 'design',
    at: 6,
    prompt:
      'Memory is plentiful, and both do a rolling deploy every minute. Which misses fewer requests on 6 machines?',
  },
  run: { pace: 2, start: 59, seconds: 120, view: 'environment' },
  seconds: 120,
  seeds: 12,
};

const whyFall: Question = {
  id: 'why-fall',
  title: 'Can a short traffic spike cause a long outage?',
  subtitle: 'Retry storms in microservices: no retries, immediate retries and a retry budget with backoff',
  keywords: 'metastable failure, overload, timeout, cascading failure, thundering herd',
  description:
    '12 servers have spare capacity, but 5% of calls fail. Traffic spikes once, 10 s into a 60 s run.',
  notes:
    'Servers keep working on calls that have timed out, and retries add more, so overload can outlast the spike (Bronson et al., HotOS 2021). Both retry designs try up to 3 more times. The budget limits retries to 10% of calls and adds a 0.2 s backoff.',
  scenario: {
    ...plainScenario,
    agents: 12,
    network: { id: 'exponential', meanSeconds: 0.005 },
    environment: {
      id: 'requests',
      rate: 16,
      services: [[0.1, 0.1, 0.1]],
      deadlineSeconds: 3,
      spikeFactor: 2,
      spikeStartSeconds: 10,
      spikeSeconds: 2,
    },
    architecture: {
      id: 'microservices',
      services: 3,
      routing: 'shortest',
      failing: 0.05,
      timeoutSeconds: 1.5,
      retries: 0,
      retryBudget: 0,
      backoffSeconds: 0,
    },
  },
  axis: {
    path: 'environment.spikeFactor',
    label: 'Traffic spike (× normal)',
    values: [2, 3, 4, 5, 6, 8],
    phrase: '#× traffic',
    increase: 'Larger spikes',
  },
  designs: [
    { id: 'once', label: 'No retries', patch: { 'architecture.retries': 0 } },
    { id: 'again', label: 'Immediate retries', patch: { 'architecture.retries': 3 } },
    {
      id: 'seldom',
      label: 'Retry budget',
      patch: {
        'architecture.retries': 3,
        'architecture.retryBudget': 0.1,
        'architecture.backoffSeconds': 0.2,
      },
    },
  ],
  parameters: [
    {
      id: 'long',
      path: 'environment.spikeSeconds',
      label: 'Spike duration',
      options: numberOptions([1, 2, 5, 10], ' s'),
    },
  ],
  metric: percentMetric('environment.availability', 'Requests answered in time'),
  details: [{ id: 'architecture.attempts', label: 'Calls per request', unit: '' }],
  condition: 'long',
  guess: {
    kind: 'value',
    design: 'again',
    known: 'once',
    at: 4,
    prompt:
      'Traffic is 4× normal for 2 s. What share of requests is answered in time with immediate retries?',
  },
  startAt: 5,
  run: { pace: 1.5, start: 14, seconds: 40, chart: 'environment.in-system', view: 'environment' },
  seconds: 60,
  seeds: 30,
};

const askTwice: Question = {
  id: 'ask-twice',
  title: 'Is it worth sending a request twice?',
  subtitle: 'Hedged requests vs. retransmission between microservices',
  keywords: 'tail latency, p99, packet loss, redundancy, ACK',
  description: 'A request passes through 3 services over a lossy network and must be answered within 1 s.',
  notes:
    'Hedging sends one more copy of a call that is unusually slow. Retransmission acknowledges every message and can repeat it several times.',
  scenario: {
    ...plainScenario,
    agents: 3,
    network: { id: 'exponential', meanSeconds: 0.005, loss: 0.02 },
    environment: {
      id: 'requests',
      rate: 1.5,
      forEach: true,
      services: [[0.05, 0.05, 0.05]],
      deadlineSeconds: 1,
    },
    architecture: { id: 'microservices', services: 3, routing: 'shortest' },
  },
  axis: sizeAxis('Workers', [3, 6, 12, 24]),
  designs: [
    { id: '1', label: 'No mitigation', patch: {} },
    { id: '2', label: 'Hedged requests', patch: { 'remedies.0.id': 'hedge' } },
    { id: '3', label: 'Retransmission', patch: { 'remedies.0.id': 'repeat' } },
  ],
  parameters: [packetLoss([0, 0.02, 0.1, 0.25])],
  metric: {
    id: 'environment.missed',
    label: 'Failed or late requests',
    unit: '%',
    better: 'less',
    margin: 0.5,
  },
  details: [messagesSent],
  guess: { kind: 'design', at: 24, prompt: 'Which design misses the fewest requests with 24 workers?' },
  run: { pace: 0.5, start: 20 },
  seconds: 60,
  seeds: 20,
};

const turnAway: Question = {
  id: 'turn-away',
  title: 'Should an overloaded service reject requests?',
  subtitle: 'Load shedding vs. a circuit breaker in microservices',
  keywords: 'admission control, backpressure, throttling, queue, overload',
  description: 'Each worker can serve about 6.7 requests per second. A request must be answered within 1 s.',
  notes:
    'An unbounded queue makes every request late. Load shedding rejects the excess at once. A circuit breaker opens only after calls have become late, and then rejects everything for 5 s while the queues drain, so machines stand idle.',
  scenario: {
    ...plainScenario,
    agents: 3,
    network: { id: 'exponential', meanSeconds: 0.005 },
    environment: {
      id: 'requests',
      rate: 10,
      forEach: true,
      services: [[0.05, 0.05, 0.05]],
      deadlineSeconds: 1,
    },
    architecture: { id: 'microservices', services: 3, routing: 'shortest' },
  },
  axis: sizeAxis('Workers', [3, 6, 12, 24]),
  designs: [
    { id: '1', label: 'No mitigation', patch: {} },
    { id: '2', label: 'Load shedding', patch: { 'remedies.0.id': 'shed' } },
    { id: '3', label: 'Circuit breaker', patch: { 'remedies.0.id': 'breaker' } },
  ],
  parameters: [
    {
      id: SOLE_PARAMETER,
      path: 'environment.rate',
      label: 'Requests/s per worker',
      options: numberOptions([2.5, 5, 10, 20]),
      formerOptions: numberOptions([40]),
    },
  ],
  metric: percentMetric('environment.availability', 'Requests answered in time'),
  details: [],
  guess: {
    kind: 'design',
    at: 24,
    prompt: 'Each of 24 workers gets 10 requests a second. Which design answers the most in time?',
  },
  run: { pace: 1, start: 9, view: 'environment' },
  seconds: 30,
  seeds: 12,
};

export const serviceQuestions: readonly Question[] = [services, whyFall, askTwice, turnAway];
