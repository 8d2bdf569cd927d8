import { createPaxos } from '../../../../src/engine/modules/protocols/consensus/paxos/index.ts';
import { type Mutant, mutantFactory } from './mutant.ts';

const mutant = mutantFactory('paxos', 'multi-paxos', createPaxos);

/** Multi-Paxos with one rule broken at a time. Section numbers refer to Paxos Made Simple. */
export const paxosMutants: readonly Mutant[] = [
  mutant('small-quorum', 'Half of the acceptors count as a majority', 'P2b, section 2.2', 10, {
    majority: (size) => Math.max(1, Math.floor(size / 2)),
  }),
  mutant('deaf-proposer', 'Ignores previously accepted values', 'P2c, section 2.2', 10, {
    adoptsAcceptedValues: () => false,
  }),
  mutant('oldest-vote', 'Adopts the value with the lowest ballot', 'P2c, section 2.2', 30, {
    prefers: (candidate, current) => candidate.ballot < current.ballot,
  }),
  mutant(
    'broken-promise',
    'Accepts proposals of ballots lower than it has promised',
    'P1a, section 2.2',
    30,
    {
      mayAccept: () => true,
    },
  ),
  mutant(
    'any-promise',
    'Promises a ballot lower than one it has promised before',
    'phase 1 (b), section 2.2',
    300,
    {
      mayPromise: () => true,
    },
  ),
  mutant('hasty-answers', 'Replies before its state is on disk', 'section 2.5', 10, {
    waitsForDisk: () => false,
  }),
  mutant('forgotten-promise', 'Loses its promise in a crash', 'section 2.5', 100, {
    afterCrash(server) {
      server.promisedBallot = -1;
    },
  }),
  mutant('forgotten-votes', 'Loses its accepted values in a crash', 'section 2.5', 30, {
    afterCrash(server) {
      server.accepted.clear();
    },
  }),
];

/**
 * To expose this bug, a leader must be preempted, lead again and propose before a reply to its earlier ballot
 * arrives. The swarm's delays are too short for that, so its test uses a slower network.
 */
export const rarePaxosMutant: Mutant = mutant(
  'stale-count',
  'Counts votes of its earlier ballots',
  'phase 2, section 2.2',
  Infinity,
  { countsAccept: () => true },
);
