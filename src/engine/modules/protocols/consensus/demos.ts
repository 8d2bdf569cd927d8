import type { Demo } from '../../../contract/demo.ts';
import { latency, regularCrashes } from '../shared/demos.ts';

/** Agent 2, which wins the first election, is down for 0.8 s in every 2 s. */
const leaderCrashes = { ...regularCrashes(0.8, 2, 0.8), who: 'named', named: '2' };

export const raftDemo: Demo = {
  topic: 'consensus',
  tagline: 'Elect a leader, and replicate its log',
  scenario: {
    agents: 5,
    network: latency(0.02),
    environment: { id: 'records', rate: 15 },
    faults: [leaderCrashes],
  },
  view: {
    main: 'network',
    charts: ['protocol.committed', 'environment.waiting'],
    controls: [
      'agents',
      'protocol.electionTimeoutMax',
      'protocol.heartbeatSeconds',
      'network.meanSeconds',
      'network.loss',
    ],
    pace: 0.085,
    duration: 3,
  },
};

export const paxosDemo: Demo = {
  topic: 'consensus',
  tagline: 'Win a ballot, then have a majority accept each value',
  scenario: {
    agents: 5,
    network: latency(0.02),
    environment: { id: 'records', rate: 15 },
    faults: [leaderCrashes],
  },
  view: {
    main: 'network',
    charts: ['protocol.committed', 'environment.waiting'],
    controls: ['agents', 'protocol.timeoutMax', 'network.meanSeconds', 'network.loss'],
    pace: 0.085,
    duration: 3,
  },
};

export const twoPhaseCommitDemo: Demo = {
  topic: 'consensus',
  tagline: 'Commit only if every participant votes yes',
  values: { timeoutSeconds: 1.5 },
  scenario: {
    agents: 4,
    network: latency(0.4),
    // One transaction at a time.
    environment: { id: 'records', rate: 10, outstanding: 1, timeoutSeconds: 5 },
    // The coordinator crashes at 6.1 s, for 4 s.
    faults: [{ ...regularCrashes(6.1, 25, 4), who: 'first' }],
  },
  view: {
    main: 'network',
    charts: ['protocol.committed', 'protocol.in-doubt'],
    controls: ['agents', 'protocol.refusal', 'faults.0.lastsSeconds', 'network.meanSeconds'],
    pace: 0.8,
    start: 3.4,
    duration: 24,
  },
};
