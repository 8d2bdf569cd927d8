import type { Demo } from '../../../contract/demo.ts';
import { latency, noUpdates, regularCrashes } from '../shared/demos.ts';

export const swimDemo: Demo = {
  topic: 'membership',
  tagline: 'Ping one member at a time, and gossip about failures',
  scenario: {
    agents: 7,
    network: latency(0.35),
    environment: noUpdates,
    faults: [regularCrashes(1, 40, 34)],
  },
  view: {
    main: 'network',
    charts: ['protocol.aware', 'protocol.failed-probes'],
    controls: ['agents', 'protocol.periodSeconds', 'protocol.indirect', 'network.loss'],
    colour: 'belief',
    pace: 1.5,
    start: 12,
    duration: 60,
  },
};

export const hyparviewDemo: Demo = {
  topic: 'membership',
  tagline: 'Keep a few links, and replace those that fail',
  values: { active: 3, passive: 4, timeoutSeconds: 3, shuffleSeconds: 10, joinSeconds: 3 },
  scenario: {
    agents: 8,
    network: latency(0.3),
    environment: noUpdates,
    faults: [regularCrashes(6, 16, 10)],
  },
  view: {
    main: 'network',
    charts: ['protocol.neighbours', 'protocol.repairs'],
    controls: ['agents', 'protocol.active', 'protocol.passive', 'faults.0.many', 'protocol.timeoutSeconds'],
    pace: 1,
    start: 1.5,
    duration: 40,
  },
};

export const phiAccrualDemo: Demo = {
  topic: 'membership',
  tagline: 'Suspect a neighbour when its silence is unlikely',
  values: { periodSeconds: 1, leastDeviationSeconds: 0.5, window: 8 },
  scenario: {
    agents: 6,
    network: latency(0.3),
    environment: noUpdates,
    faults: [regularCrashes(5, 14, 7)],
  },
  view: {
    main: 'environment',
    charts: ['agents:phi', 'protocol.suspecting'],
    controls: ['protocol.threshold', 'protocol.deviationSeconds', 'network.loss', 'agents'],
    scaling: {
      measure: 'detection-time',
      against: 'protocol.threshold',
      from: 1,
      to: 16,
      steps: 5,
      spacing: 'log',
    },
    pace: 1,
    start: 4.5,
    duration: 36,
  },
};

export const heartbeatDemo: Demo = {
  topic: 'membership',
  tagline: 'Suspect whoever is silent for too long',
  values: { timeoutSeconds: 4 },
  scenario: { agents: 6, network: latency(0.6), environment: noUpdates, faults: [regularCrashes(2, 16, 10)] },
  view: {
    main: 'network',
    charts: ['protocol.silence', 'protocol.suspecting'],
    controls: ['protocol.timeoutSeconds', 'protocol.periodSeconds', 'network.loss', 'agents'],
    pace: 1.5,
    duration: 45,
  },
};
