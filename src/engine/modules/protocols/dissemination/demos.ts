import type { Demo } from '../../../contract/demo.ts';
import { latency, regularCrashes, updatesEvery } from '../shared/demos.ts';

export const gossipDemo: Demo = {
  topic: 'dissemination',
  tagline: 'Tell a random neighbour in every round',
  values: { mode: 'push' },
  scenario: {
    agents: 40,
    topology: { id: 'random-regular' },
    network: { id: 'constant', meanSeconds: 0.9 },
    environment: updatesEvery(14),
  },
  view: {
    main: 'network',
    charts: ['environment.spread', 'world.redundant'],
    controls: ['agents', 'protocol.fanout', 'protocol.mode', 'network.loss'],
    pace: 1.2,
    duration: 40,
  },
};

export const rumourDemo: Demo = {
  topic: 'dissemination',
  tagline: 'Spread news until too many already know it',
  values: { periodSeconds: 1 },
  scenario: {
    agents: 48,
    topology: { id: 'random-regular', degree: 6 },
    network: { id: 'constant', meanSeconds: 0.45 },
    environment: updatesEvery(15),
  },
  view: {
    main: 'network',
    charts: ['environment.spread', 'protocol.infective'],
    controls: ['protocol.k', 'agents', 'protocol.mode', 'protocol.response'],
    pace: 1.55,
    duration: 40,
  },
};

export const antiEntropyDemo: Demo = {
  topic: 'dissemination',
  tagline: 'Compare notes with a neighbour, and fill the gaps',
  values: { periodSeconds: 3 },
  scenario: {
    agents: 6,
    network: latency(0.7),
    environment: updatesEvery(2.5),
  },
  view: {
    main: 'network',
    charts: ['protocol.gaps', 'protocol.repaired'],
    controls: [
      'agents',
      'protocol.periodSeconds',
      'protocol.mode',
      'environment.meanSeconds',
      'network.loss',
    ],
    colour: 'none',
    pace: 0.7,
    start: 6,
    duration: 30,
  },
};

export const infectAndDieDemo: Demo = {
  topic: 'dissemination',
  tagline: 'Forward once to a few neighbours, and miss some',
  values: { fanout: 2 },
  scenario: {
    agents: 25,
    topology: { id: 'grid', neighbourhood: 'moore' },
    network: { id: 'constant', meanSeconds: 1.1 },
    environment: { ...updatesEvery(12), origin: 12 },
  },
  view: {
    main: 'network',
    charts: ['environment.spread', 'world.redundant'],
    controls: ['protocol.fanout', 'agents', 'network.loss'],
    // Its map then shows where the update stops reaching everyone, by loss and fanout.
    scaling: { measure: 'coverage', against: 'network.loss' },
    pace: 1,
    duration: 40,
  },
};

export const floodingDemo: Demo = {
  topic: 'dissemination',
  tagline: 'Forward every update to all neighbours',
  scenario: { agents: 30, topology: { id: 'grid' }, network: latency(0.7), environment: updatesEvery(6.5) },
  view: {
    main: 'network',
    charts: ['environment.spread', 'world.redundant'],
    controls: ['agents', 'network.loss', 'network.meanSeconds', 'environment.meanSeconds'],
    pace: 0.8,
    duration: 26,
  },
};

export const broadcastDemo: Demo = {
  topic: 'dissemination',
  tagline: 'The source sends to everyone itself',
  scenario: { agents: 16, network: latency(1.8), environment: updatesEvery(3.5) },
  view: {
    main: 'network',
    charts: ['environment.spread', 'world.sent'],
    layout: 'ring',
    controls: ['agents', 'network.loss', 'environment.meanSeconds', 'protocol.hubSeconds'],
    pace: 1,
    duration: 30,
  },
};

/** The root crashes from time to time. */
export const spanningTreeDemo: Demo = {
  topic: 'dissemination',
  tagline: 'Build a tree, send along it, and repair it',
  values: { helloSeconds: 4, patience: 2 },
  scenario: {
    agents: 25,
    topology: { id: 'grid' },
    network: { id: 'constant', meanSeconds: 0.4 },
    environment: updatesEvery(7),
    faults: [{ ...regularCrashes(14, 30, 20), who: 'first' }],
  },
  view: {
    main: 'network',
    charts: ['protocol.joined', 'rate:world.sent'],
    controls: ['agents', 'protocol.helloSeconds', 'environment.meanSeconds', 'network.loss'],
    pace: 1.2,
    duration: 50,
  },
};

export const plumtreeDemo: Demo = {
  topic: 'dissemination',
  tagline: 'Prune a flood down to a tree',
  values: { graftDelays: 15 },
  scenario: {
    agents: 28,
    topology: { id: 'grid', columns: 7, neighbourhood: 'moore' },
    network: latency(0.4),
    environment: updatesEvery(4),
  },
  view: {
    main: 'network',
    charts: ['protocol.eagerLinks', 'world.redundant'],
    controls: ['agents', 'protocol.graftDelays', 'environment.meanSeconds', 'network.loss'],
    colour: 'news',
    pace: 1,
    duration: 30,
  },
};
