import type { Demo } from '../../../contract/demo.ts';
import { latency } from '../shared/demos.ts';

export const sirDemo: Demo = {
  topic: 'epidemics',
  tagline: 'An outbreak that ends in immunity',
  values: { contactRate: 0.9 },
  scenario: {
    agents: 144,
    topology: { id: 'grid', neighbourhood: 'moore' },
    network: latency(0.3),
    environment: { id: 'facts', limit: 1, witnesses: 0.04 },
  },
  view: {
    main: 'network',
    charts: ['protocol.infective', 'protocol.removed'],
    controls: ['protocol.contactRate', 'protocol.recoverySeconds', 'agents', 'environment.witnesses'],
    pace: 1.5,
    duration: 50,
  },
};

export const sisDemo: Demo = {
  topic: 'epidemics',
  tagline: 'An infection without immunity, which can persist',
  values: { contactRate: 0.8, recoverySeconds: 3 },
  scenario: {
    agents: 49,
    topology: { id: 'grid', neighbourhood: 'moore' },
    network: latency(0.3),
    environment: { id: 'facts', limit: 1, witnesses: 0.12 },
  },
  view: {
    main: 'network',
    charts: ['protocol.infective', 'protocol.reinfections'],
    controls: ['protocol.contactRate', 'protocol.recoverySeconds', 'agents', 'environment.witnesses'],
    colour: 'history',
    pace: 1.8,
    duration: 60,
    window: 0,
  },
};

export const reedFrostDemo: Demo = {
  topic: 'epidemics',
  tagline: 'One chance to infect each neighbour',
  values: { chance: 0.6 },
  scenario: {
    agents: 49,
    topology: { id: 'grid' },
    network: { id: 'constant', meanSeconds: 0.4 },
    environment: { id: 'facts', limit: 1, origin: 24, witnesses: 0.02 },
  },
  view: {
    main: 'network',
    charts: ['protocol.generation', 'protocol.susceptible'],
    controls: ['protocol.chance', 'agents', 'environment.witnesses'],
    pace: 0.5,
    duration: 15,
  },
};
