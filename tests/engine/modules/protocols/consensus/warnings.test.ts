import { expect, it } from 'vitest';
import { raftWorld } from './raftWorld.ts';

it.each([
  ['raft', 'servers'],
  ['multi-paxos', 'acceptors'],
])('%s compares an even number of %s with one fewer', (id, noun) => {
  expect(raftWorld({ servers: 4, protocol: { id } }).warnings).toContain(
    `A cluster of 4 ${noun} is no more fault-tolerant than a cluster of 3: a majority of 4 is 3.`,
  );
});
