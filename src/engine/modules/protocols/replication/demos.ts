import type { Demo } from '../../../contract/demo.ts';
import { latency, noUpdates, regularCrashes, updatesEvery } from '../shared/demos.ts';

export const crdtDemo: Demo = {
  topic: 'replication',
  tagline: 'Replicas update freely, and merge without conflict',
  values: { kind: 'g-counter', periodSeconds: 0.5 },
  scenario: {
    agents: 4,
    network: latency(0.3),
    environment: updatesEvery(2.5),
    faults: [
      {
        id: 'partition',
        how: 'named',
        named: '2,3',
        law: 'regular',
        atSeconds: 1,
        betweenSeconds: 6,
        lastsSeconds: 4,
      },
    ],
  },
  view: {
    main: 'network',
    charts: ['protocol.values', 'protocol.operations'],
    controls: ['protocol.kind', 'faults.0.lastsSeconds', 'protocol.periodSeconds', 'agents'],
    pace: 1,
    start: 1.5,
    duration: 30,
  },
};

export const partialQuorumDemo: Demo = {
  topic: 'replication',
  tagline: 'Write to W replicas, and read from R',
  values: { write: 2, read: 2, periodSeconds: 0.25 },
  scenario: { agents: 6, network: { id: 'constant', meanSeconds: 0.05 }, environment: noUpdates },
  view: {
    main: 'environment',
    charts: ['protocol.stale', 'protocol.overlap'],
    controls: ['protocol.write', 'protocol.read', 'protocol.ask', 'agents', 'network.loss'],
    pace: 0.7,
    start: 2.5,
    duration: 25,
    window: 0,
  },
};

/** The first primary crashes. */
export const primaryBackupDemo: Demo = {
  topic: 'replication',
  tagline: 'One primary writes, and a backup takes over',
  values: { beatSeconds: 1, timeoutSeconds: 2.5 },
  scenario: {
    agents: 4,
    network: latency(0.5),
    environment: { id: 'records', rate: 1.5 },
    faults: [{ ...regularCrashes(6, 20, 8), who: 'first' }],
  },
  view: {
    main: 'network',
    charts: ['protocol.answered', 'environment.waiting'],
    controls: ['protocol.waits', 'protocol.timeoutSeconds', 'agents', 'network.meanSeconds'],
    pace: 0.8,
    duration: 30,
  },
};
