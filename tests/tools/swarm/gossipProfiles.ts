import { metricValues, verdictOf } from '../../../src/engine/kernel/outcome.ts';
import type { World } from '../../../src/engine/kernel/world.ts';
import type { Profile } from './profile.ts';

const defaults = {
  environment: { id: 'facts', limit: 1 },
  unitSeconds: 0.5,
  units: 60,
  agents: [5, 8, 16],
  maxByzantine: () => 0,
  maxCrashed: (n: number) => Math.floor((n - 1) / 2),
};

const underThird = (n: number) => Math.floor((n - 1) / 3);
const isConverged = (world: World): boolean => verdictOf(world).state === 'converged';

/** On sparse topologies, convergence can take longer than a run. */
const isCompleteGraph = ({ topology }: Record<string, unknown>): boolean =>
  (topology as { id: string }).id === 'complete';

/** Faults that permanently lose a message which is never retransmitted. */
const LOSSY_FAULTS = ['crash', 'partition', 'loss'];

/** Protocols that do not order commands: dissemination, averaging, failure detection and weak replication. */
export const gossipProfiles: readonly Profile[] = [
  { ...defaults, protocol: 'anti-entropy', hasConverged: isConverged, expectsProgress: isCompleteGraph },
  {
    ...defaults,
    protocol: 'spanning-tree',
    hasConverged: isConverged,
    expectsProgress: ({ faults }) =>
      !(faults as { id: string }[]).some(({ id }) => LOSSY_FAULTS.includes(id)),
  },
  // Invariant: mass and weight are conserved.
  { ...defaults, protocol: 'push-sum', hasConverged: isConverged, expectsProgress: isCompleteGraph },
  { ...defaults, protocol: 'pairwise-averaging' },
  { ...defaults, protocol: 'linear-consensus' },
  // Invariant: honest agents deliver the same value, with up to a third Byzantine.
  { ...defaults, protocol: 'bracha', agents: [4, 5, 7], maxByzantine: underThird, maxCrashed: underThird },
  // Invariant: no agent is declared dead unless it has missed a probe.
  { ...defaults, protocol: 'swim', environment: { id: 'facts' }, unitSeconds: 2 },
  // Invariant: a read sees the latest write if the read and write quorums overlap.
  { ...defaults, protocol: 'partial-quorum' },
  {
    ...defaults,
    protocol: 'crdt',
    environment: { id: 'records', rate: 10, limit: 100 },
    agents: [3, 5, 8],
    options: (chance) => ({
      kind: ['g-counter', 'pn-counter', 'g-set', 'or-set', 'lww-register'][chance.below(5)],
    }),
    hasConverged: (world) => metricValues(world)['protocol.divergence'] === 0,
  },
];
