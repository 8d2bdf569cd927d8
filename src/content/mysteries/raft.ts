import { plainScenario } from '../../engine/contract/demo.ts';
import type { Mystery } from './mystery.ts';

const TIMEOUTS = { electionTimeoutMin: 0.3, electionTimeoutMax: 0.6 };

export const raft: Mystery = {
  label: 'A Raft cluster that answers late',
  question: 'Why does the cluster answer late?',
  brief:
    'A Raft leader answers a command once a majority has stored it. Clients wait 250\u00a0ms. A healthy cluster loses a few messages too.',
  agentsLabel: 'Servers',
  scenario: {
    ...plainScenario,
    agents: 5,
    network: { id: 'constant', meanSeconds: 0.015, loss: 0.02 },
    protocol: { id: 'raft', ...TIMEOUTS },
    environment: { id: 'records', rate: 20, bytes: 200, timeoutSeconds: 0.25 },
  },
  view: {
    main: 'sequence',
    eachAgent: true,
    agentValue: 'behind',
    window: 3,
    start: 4,
    pace: 0.1,
    duration: 30,
  },
  views: ['sequence', 'network', 'environment', 'charts'],
  figure: {
    metric: 'environment.in-time',
    label: 'Answered within 250\u00a0ms',
    unit: '%',
    seconds: 30,
    seeds: 3,
    goal: 90,
    range: [0, 100],
  },
  sizes: [3, 5, 7, 9],
  causes: [
    {
      id: 'timeouts',
      label: 'Election timeouts are too short',
      strength: [0.0301, 0.0314],
      patch: (seconds) => ({
        'protocol.electionTimeoutMin': seconds,
        'protocol.electionTimeoutMax': seconds + 0.01,
      }),
      repair: {
        label: 'Lengthen the election timeouts',
        set: {
          'protocol.electionTimeoutMin': TIMEOUTS.electionTimeoutMin,
          'protocol.electionTimeoutMax': TIMEOUTS.electionTimeoutMax,
        },
      },
      evidence: 'Elections kept coming, although nearly every message arrived and was answered at once.',
    },
    {
      id: 'disk',
      label: 'The disks are slow',
      strength: [0.088, 0.098],
      patch: (seconds) => ({ 'protocol.diskSeconds': seconds, 'protocol.diskLaw': 'exponential' }),
      repair: { label: 'Cache the writes', set: { 'protocol.diskCached': 0.95 } },
      evidence: 'Nearly every message arrived, but followers took long to reply to new entries.',
    },
    {
      id: 'loss',
      label: 'Messages get lost',
      strength: [0.315, 0.35],
      patch: (loss) => ({ 'network.loss': loss }),
      repair: {
        label: 'Send every message three times',
        set: { 'remedies.0.id': 'parity', 'remedies.0.parts': 1, 'remedies.0.spares': 2 },
      },
      evidence: 'Many messages never arrived, while those that did were answered at once.',
    },
  ],
};
