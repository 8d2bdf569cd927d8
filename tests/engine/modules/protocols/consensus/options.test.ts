import { expect, it, vi } from 'vitest';
import {
  INSTALL_SNAPSHOT,
  REQUEST_VOTE,
} from '../../../../../src/engine/modules/protocols/consensus/raft/messages.ts';
import type { State } from '../../../../../src/engine/modules/protocols/consensus/raft/state.ts';
import {
  beginWrite,
  createDisk,
  type DiskContext,
} from '../../../../../src/engine/modules/protocols/shared/replicatedLog/disk.ts';
import { expectShare, openLayer, watchMessages } from '../../../../helpers/layers.ts';
import { findLeaders, raftWorld, submit } from './raftWorld.ts';

/** Three servers that have elected a leader. */
function openCluster(protocol: object) {
  const raft = openLayer<State>('protocol', raftWorld({ servers: 3, protocol: { ...protocol } }).scenario);
  raft.world.advance(10);
  const [leader] = findLeaders(raft.world);
  return { ...raft, leader, followers: [0, 1, 2].filter((agent) => agent !== leader) };
}

it.each([
  { disregardRivals: true, lostLeader: 'candidate', termsGained: 0 },
  { disregardRivals: true, lostLeader: 'voter', termsGained: 1 },
  { disregardRivals: false, lostLeader: 'candidate', termsGained: 1 },
])(
  'a sticky Raft server ignores a candidate only while it hears a leader itself: %j',
  ({ disregardRivals, lostLeader, termsGained }) => {
    const { module, state, host, values, followers } = openCluster({ disregardRivals });
    const [voter, candidate] = followers;
    state.servers[lostLeader === 'voter' ? voter : candidate].leaderContactAt = 0;
    const term = state.servers[voter].currentTerm;
    module.receive?.(state, host, values, voter, candidate, REQUEST_VOTE, term + 1, {
      lastLogIndex: 100,
      lastLogTerm: term,
    });
    expect(state.servers[voter].currentTerm).toBe(term + termsGained);
  },
);

it('a Raft follower that missed compacted entries gets a snapshot of the given size', () => {
  const { world, host, leader, followers } = openCluster({ snapshotEntries: 10, snapshotBytes: 4321 });
  const sent = watchMessages(host);
  world.crash(followers[0]);
  for (let command = 0; command < 40; command++) submit(world, leader, command);
  world.advance(12);
  world.restart(followers[0]);
  world.advance(15);
  expect(sent.find(({ kind }) => kind === INSTALL_SNAPSHOT)).toMatchObject({ to: followers[0], bytes: 4321 });
});

it.each([
  { diskLaw: 'constant', diskCached: 0, atLeastMean: 1 },
  { diskLaw: 'constant', diskCached: 0.3, atLeastMean: 0.7 },
  { diskLaw: 'exponential', diskCached: 0, atLeastMean: 1 / Math.E },
])('a disk write is instant if cached, and otherwise follows its law: %j', ({ atLeastMean, ...disk }) => {
  const { host, values } = openLayer<State, DiskContext<null>['values']>('protocol', {
    protocol: { id: 'raft', diskSeconds: 2, ...disk },
  });
  const setTimer = vi.spyOn(host, 'after');
  for (let write = 0; write < 500; write++) {
    const state = { servers: [{ disk: createDisk<null>() }] };
    beginWrite({ host, values, state, rules: { waitsForDisk: () => true }, receive() {} }, 0, () => null);
  }
  const delays = setTimer.mock.calls.map(([_agent, _timer, seconds]) => seconds);
  expectShare(delays, (seconds) => seconds === 0, disk.diskCached);
  expectShare(delays, (seconds) => seconds >= 2, atLeastMean);
});
