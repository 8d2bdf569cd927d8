import type { Demo } from '../../../contract/demo.ts';
import { latency, noUpdates } from '../shared/demos.ts';

/** Two communities start apart. Each agrees quickly, and their anchors keep the two from meeting. */
export const opinionDynamicsDemo: Demo = {
  topic: 'opinions',
  tagline: 'Move towards the opinions of your neighbours',
  values: { initial: 'given', given: [[10, 40, 0, 25, 60, 100, 75, 90]], periodSeconds: 1, openness: 0.8 },
  scenario: {
    agents: 8,
    topology: { id: 'stochastic-block', clusters: 2, inside: 2.5, outside: 0.5 },
    network: { id: 'constant', meanSeconds: 0.9 },
    environment: noUpdates,
  },
  view: {
    main: 'network',
    charts: ['agents:value', 'protocol.extent'],
    controls: ['protocol.openness', 'protocol.stubborn', 'protocol.self', 'agents'],
    layout: 'ring',
    pace: 0.56,
    duration: 12,
    scaling: {
      measure: 'opinion-range',
      against: 'topology.outside',
      from: 0.5,
      to: 4,
      steps: 5,
      seeds: 6,
      seconds: 100,
    },
  },
};

export const voterDemo: Demo = {
  topic: 'opinions',
  tagline: 'Copy a random neighbour until one opinion is left',
  scenario: { agents: 36, topology: { id: 'grid' }, network: latency(0.4), environment: noUpdates },
  view: {
    main: 'network',
    charts: ['protocol.share-a', 'rate:protocol.changes'],
    controls: ['protocol.share', 'agents', 'protocol.periodSeconds'],
    pace: 2,
    duration: 90,
    window: 10,
  },
};

export const majorityDynamicsDemo: Demo = {
  topic: 'opinions',
  tagline: 'Adopt the majority of a small random sample',
  values: { share: 0.6 },
  scenario: { agents: 100, network: latency(0.3), environment: noUpdates },
  view: {
    main: 'environment',
    charts: ['protocol.share-a', 'protocol.changes'],
    controls: ['protocol.share', 'protocol.samples', 'agents'],
    pace: 1,
    duration: 24,
  },
};

export const majorityGossipDemo: Demo = {
  topic: 'opinions',
  tagline: 'Opposite votes cancel, so the exact majority wins',
  values: { share: 0.6, periodSeconds: 6 },
  scenario: { agents: 9, topology: { id: 'grid' }, network: latency(0.2), environment: noUpdates },
  view: {
    main: 'network',
    charts: ['protocol.share-a', 'protocol.uncancelled'],
    controls: ['protocol.share', 'agents', 'protocol.periodSeconds', 'network.loss'],
    pace: 1.5,
    duration: 80,
  },
};
