import type { Demo } from '../../../contract/demo.ts';
import { latency, noUpdates, traitors, updatesEvery } from '../shared/demos.ts';

export const brachaBroadcastDemo: Demo = {
  topic: 'byzantine',
  tagline: 'Deliver the same value everywhere, despite traitors',
  scenario: { agents: 4, network: latency(1.2), environment: updatesEvery(5.5), faults: [traitors(1)] },
  view: {
    main: 'network',
    charts: ['protocol.readyQuorums', 'protocol.echoQuorums'],
    controls: ['agents', 'faults.0.liars', 'network.meanSeconds', 'network.loss'],
    pace: 0.7,
    duration: 22,
  },
};

export const pbftDemo: Demo = {
  topic: 'byzantine',
  tagline: 'Order requests by all-to-all votes, despite traitors',
  scenario: {
    agents: 4,
    network: latency(0.02),
    // A client that waits for each answer would stall at a silent replica.
    environment: { id: 'records', rate: 25 },
    faults: [traitors(1)],
  },
  view: {
    main: 'network',
    charts: ['protocol.committed', 'rate:world.sent'],
    controls: ['agents', 'faults.0.liars', 'network.meanSeconds', 'network.loss', 'protocol.timeoutDelays'],
    pace: 0.04,
    duration: 2,
  },
};

export const chainedHotstuffDemo: Demo = {
  topic: 'byzantine',
  tagline: 'Pipeline votes through a leader, despite traitors',
  scenario: {
    agents: 4,
    network: latency(0.02),
    environment: { id: 'records', rate: 40 },
    faults: [traitors(1)],
  },
  view: {
    main: 'environment',
    charts: ['protocol.certificates', 'protocol.committed'],
    controls: ['agents', 'faults.0.liars', 'protocol.tenure', 'network.meanSeconds'],
    pace: 0.04,
    start: 0.1,
    duration: 2,
  },
};

export const basicHotstuffDemo: Demo = {
  ...chainedHotstuffDemo,
  tagline: 'Vote three times through a leader, despite traitors',
  view: { ...chainedHotstuffDemo.view, pace: 0.045, start: 0.24 },
};

export const benOrDemo: Demo = {
  topic: 'byzantine',
  tagline: 'Vote in rounds, and flip a coin if the vote is split',
  scenario: {
    agents: 7,
    network: latency(0.8),
    environment: noUpdates,
    faults: [{ ...traitors(1), who: 'first' }],
  },
  view: {
    main: 'environment',
    charts: ['protocol.agreement', 'protocol.flips'],
    controls: ['protocol.coin', 'agents', 'faults.0.liars', 'protocol.ones'],
    pace: 0.3,
    start: 1.2,
    duration: 7,
  },
};

export const brachaAgreementDemo: Demo = {
  topic: 'byzantine',
  tagline: 'Agree on one bit, if fewer than a third are traitors',
  scenario: { agents: 4, network: latency(0.6), environment: noUpdates, faults: [traitors(1)] },
  view: {
    main: 'environment',
    charts: ['protocol.agreement', 'protocol.flips'],
    controls: ['protocol.coin', 'agents', 'faults.0.liars', 'protocol.ones'],
    pace: 0.75,
    start: 8.5,
    duration: 25,
  },
};

/** The commander is the traitor. */
export const oralMessagesDemo: Demo = {
  topic: 'byzantine',
  tagline: 'Relay the commander’s order to outvote traitors',
  values: { periodSeconds: 3.2 },
  scenario: {
    agents: 4,
    network: latency(2),
    environment: noUpdates,
    faults: [{ ...traitors(1), who: 'first' }],
  },
  view: {
    main: 'network',
    charts: ['protocol.agreement', 'protocol.contradictions'],
    controls: ['agents', 'faults.0.liars', 'protocol.traitorsProvidedFor', 'faults.0.who'],
    colour: 'decision',
    pace: 1.15,
    duration: 8,
  },
};
