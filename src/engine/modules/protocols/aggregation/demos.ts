import type { Demo } from '../../../contract/demo.ts';
import { latency, noUpdates } from '../shared/demos.ts';

export const pushSumDemo: Demo = {
  topic: 'aggregation',
  tagline: 'Pass on half of a sum and a weight to find the mean',
  scenario: {
    agents: 8,
    topology: { id: 'random-regular' },
    network: { id: 'constant', meanSeconds: 0.9 },
    environment: noUpdates,
  },
  view: {
    main: 'network',
    charts: ['agents:value', 'protocol.error'],
    controls: ['agents', 'topology.degree', 'network.loss', 'protocol.initial'],
    layout: 'ring',
    pace: 0.7,
    duration: 20,
  },
};

export const pairwiseAveragingDemo: Demo = {
  topic: 'aggregation',
  tagline: 'Two neighbours at a time take their mean',
  values: { periodSeconds: 6 },
  scenario: { agents: 9, topology: { id: 'grid' }, network: latency(0.4), environment: noUpdates },
  view: {
    main: 'network',
    charts: ['agents:value', 'protocol.error'],
    controls: ['agents', 'protocol.periodSeconds', 'network.loss'],
    pace: 1.2,
    duration: 40,
  },
};

export const linearConsensusDemo: Demo = {
  topic: 'aggregation',
  tagline: 'Average with all neighbours in every round',
  values: { periodSeconds: 1 },
  scenario: {
    agents: 8,
    topology: { id: 'ring' },
    network: { id: 'constant', meanSeconds: 0.8 },
    environment: noUpdates,
  },
  view: {
    main: 'network',
    charts: ['agents:value', 'protocol.error'],
    controls: ['agents', 'topology.eachSide', 'protocol.stubborn', 'network.loss'],
    pace: 0.55,
    duration: 20,
  },
};
