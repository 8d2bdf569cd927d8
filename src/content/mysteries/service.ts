import { plainScenario } from '../../engine/contract/demo.ts';
import type { Mystery } from './mystery.ts';

const LOCK_SHARE = 0.02;

export const service: Mystery = {
  label: 'A slow service',
  question: 'Why is the service so slow?',
  brief: 'Users send requests to servers that share a lock and update each other.',
  agentsLabel: 'Servers',
  scenario: {
    ...plainScenario,
    agents: 16,
    network: { id: 'constant', meanSeconds: 0.001 },
    environment: { id: 'requests', arrivals: 'closed', users: 64, thinkSeconds: 0.001, services: [[0.1]] },
    architecture: {
      id: 'monolith',
      routing: 'random',
      choices: 16,
      lockShare: LOCK_SHARE,
      coherency: 0.0005,
    },
  },
  labels: {
    'agents:neededLock': 'Needs the lock (0 or 1)',
    'agents:missingWrites': 'Updates still to arrive',
  },
  view: {
    main: 'environment',
    panel: 'Workers',
    eachAgent: true,
    agentValue: 'queue',
    window: 5,
    start: 10,
    pace: 0.1,
    duration: 40,
  },
  views: ['environment', 'sequence', 'charts'],
  figure: {
    metric: 'environment.goodput',
    label: 'Requests answered',
    unit: '1/s',
    seconds: 40,
    seeds: 3,
    goal: 105,
    range: [0, 250],
  },
  sizes: [8, 12, 16, 24, 32],
  causes: [
    {
      id: 'lock',
      label: 'The lock is held too long',
      strength: [0.125, 0.17],
      patch: (share) => ({ 'architecture.lockShare': share }),
      // More locks would also relieve cross-talk.
      repair: { label: 'Do less under the lock', set: { 'architecture.lockShare': LOCK_SHARE } },
      evidence:
        'Servers queued for the lock, and twice as many of them answered no more and no fewer requests.',
    },
    {
      id: 'cross-talk',
      label: 'Updating each other costs too much',
      strength: [0.007, 0.0105],
      patch: (cost) => ({ 'architecture.coherency': cost }),
      repair: { label: 'Update only two peers', set: { 'architecture.peers': 2 } },
      evidence: 'Servers queued for the lock, and twice as many of them answered only half as many requests.',
    },
    {
      id: 'slow',
      label: 'Two servers are slow',
      strength: [2.1, 2.7],
      guilty: 2,
      patch: (times, named) => ({
        'faults.0.id': 'slow',
        'faults.0.law': 'once',
        'faults.0.lastsSeconds': 0,
        'faults.0.who': 'named',
        'faults.0.named': named,
        'faults.0.times': times,
      }),
      repair: { label: 'Join the shortest queue', set: { 'architecture.routing': 'shortest' } },
      evidence: 'The lock was mostly free, while most requests queued at the same two servers.',
    },
    {
      id: 'little-work',
      label: 'Too little work arrives',
      strength: [0.7, 0.98],
      patch: (seconds) => ({ 'environment.thinkSeconds': seconds }),
      repair: { label: 'Let in more users', set: { 'environment.users': 192 } },
      evidence: 'The lock was mostly free, and no server had a long queue.',
    },
  ],
};
