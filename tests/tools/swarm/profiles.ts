import { verdictOf } from '../../../src/engine/kernel/outcome.ts';
import type { World } from '../../../src/engine/kernel/world.ts';
import { gossipProfiles } from './gossipProfiles.ts';
import type { Profile } from './profile.ts';
import {
  basicHotstuffOptions,
  bftExpectsProgress,
  binaryAgreementOptions,
  hotstuffOptions,
  paxosExpectsProgress,
  paxosOptions,
  pbftOptions,
  raftExpectsProgress,
  raftOptions,
} from './protocolOptions.ts';

const underHalf = (n: number) => Math.floor((n - 1) / 2);
const underThird = (n: number) => Math.floor((n - 1) / 3);
const underFifth = (n: number) => Math.floor((n - 1) / 5);
const none = () => 0;
const records = { id: 'records' };
/** Whether all honest agents have decided the same value. */
const isAgreed = (world: World): boolean => verdictOf(world).state === 'agreed';

export const profiles: readonly Profile[] = [
  {
    protocol: 'raft',
    leaderRole: 'leader',
    environment: { ...records, rate: 20 },
    unitSeconds: 0.3,
    units: 60,
    agents: [3, 4, 5, 5, 5, 7],
    maxByzantine: none,
    maxCrashed: underHalf,
    progressMetric: 'environment.answered',
    options: raftOptions,
    expectsProgress: raftExpectsProgress,
    electionTimeoutParams: ['electionTimeoutMin', 'electionTimeoutMax'],
  },
  {
    protocol: 'multi-paxos',
    leaderRole: 'leader',
    environment: { ...records, rate: 20 },
    unitSeconds: 0.3,
    units: 60,
    agents: [3, 4, 5, 5, 7],
    maxByzantine: none,
    maxCrashed: underHalf,
    progressMetric: 'environment.answered',
    options: paxosOptions,
    expectsProgress: paxosExpectsProgress,
    electionTimeoutParams: ['timeoutMin', 'timeoutMax'],
  },
  {
    protocol: 'two-phase-commit',
    environment: { ...records, rate: 10 },
    unitSeconds: 0.5,
    units: 40,
    agents: [3, 3, 4, 5],
    maxByzantine: none,
    maxCrashed: underHalf,
    progressMetric: 'environment.answered',
    options: (chance) => ({
      timeoutSeconds: 0.1 + chance.uniform(),
      refusal: chance.flip(0.5) ? 0.3 * chance.uniform() : 0,
    }),
  },
  // Guarantees only progress. With two primaries it loses writes, which a metric reports.
  {
    protocol: 'primary-backup',
    leaderRole: 'primary',
    environment: { ...records, rate: 10 },
    unitSeconds: 2,
    units: 60,
    agents: [2, 3, 5],
    maxByzantine: none,
    maxCrashed: underHalf,
    progressMetric: 'environment.answered',
    options: (chance) => ({ waits: chance.flip(0.5) }),
  },
  {
    protocol: 'pbft',
    leaderRole: 'primary',
    environment: { ...records, rate: 10 },
    unitSeconds: 0.5,
    units: 60,
    agents: [4, 4, 5, 7],
    maxByzantine: underThird,
    maxCrashed: underThird,
    progressMetric: 'environment.answered',
    options: pbftOptions,
    expectsProgress: bftExpectsProgress,
  },
  {
    protocol: 'hotstuff',
    leaderRole: 'leader',
    environment: { ...records, rate: 10 },
    unitSeconds: 0.5,
    units: 60,
    agents: [4, 4, 5, 7],
    maxByzantine: underThird,
    maxCrashed: underThird,
    progressMetric: 'environment.answered',
    options: hotstuffOptions,
    expectsProgress: bftExpectsProgress,
  },
  {
    protocol: 'basic-hotstuff',
    leaderRole: 'leader',
    environment: { ...records, rate: 10 },
    unitSeconds: 0.5,
    units: 60,
    agents: [4, 4, 5, 7],
    maxByzantine: underThird,
    maxCrashed: underThird,
    progressMetric: 'environment.answered',
    options: basicHotstuffOptions,
    expectsProgress: bftExpectsProgress,
  },
  {
    protocol: 'ben-or',
    environment: { id: 'facts', limit: 1 },
    unitSeconds: 0.5,
    units: 40,
    agents: [6, 6, 7, 11],
    maxByzantine: underFifth,
    maxCrashed: underFifth,
    options: binaryAgreementOptions,
    hasConverged: isAgreed,
  },
  {
    protocol: 'bracha-agreement',
    environment: { id: 'facts', limit: 1 },
    unitSeconds: 0.5,
    units: 40,
    agents: [4, 4, 5, 7],
    maxByzantine: underThird,
    maxCrashed: underThird,
    options: binaryAgreementOptions,
    hasConverged: isAgreed,
  },
  ...gossipProfiles,
];

export function findProfile(protocolId: string): Profile {
  const profile = profiles.find(({ protocol }) => protocol === protocolId);
  if (!profile) throw new Error(`no swarm profile for protocol "${protocolId}"`);
  return profile;
}
