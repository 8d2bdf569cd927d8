import { describe, expect, it } from 'vitest';
import type { Command } from '../../../../../src/engine/contract/command.ts';
import { load, save } from '../../../../../src/engine/kernel/snapshot.ts';
import type { World } from '../../../../../src/engine/kernel/world.ts';
import { historyAt } from '../../../../../src/engine/modules/protocols/shared/replicatedLog/history.ts';
import { openWorld } from '../../../../../src/engine/open.ts';
import { layerState } from '../../../../../src/extras/evidence/layerState.ts';
import { fingerprint } from '../../../../../src/analysis/conformance/worlds.ts';
import { findLeaders, formatLog, getServers, raftWorld } from './raftWorld.ts';
import type { State as PaxosState } from '../../../../../src/engine/modules/protocols/consensus/paxos/state.ts';

/** A cluster with the given disk latency, agent 0 as leader and almost no background client load. */
function clusterWithDisks(id: string, agents: number, diskSeconds: number, overrides: object = {}): World {
  return openWorld({
    version: 1,
    seed: 1,
    agents,
    topology: { id: 'complete' },
    network: { id: 'constant', meanSeconds: 0.01 },
    protocol: { id, leaderAtStart: 0, diskSeconds },
    environment: { id: 'records', rate: 0.01 },
    ...overrides,
  });
}

const committedCount = (world: World): number => layerState<Pick<PaxosState, 'committed'>>(world).committed;
const submit = (world: World, text: string): boolean => world.layers[0].host.agree(0, { text });

describe.each(['raft', 'multi-paxos'])('disk writes in %s', (id) => {
  it('a single server commits after one disk latency', () => {
    const world = clusterWithDisks(id, 1, 1);
    world.advance(0.5);
    submit(world, 'x');
    world.advance(1.49);
    expect(committedCount(world)).toBe(0);
    world.advance(1.51);
    expect(committedCount(world)).toBe(1);
  });

  it('a crash loses unsynced writes and keeps synced ones', () => {
    const world = clusterWithDisks(id, 1, 0.1);
    submit(world, 'written');
    world.advance(0.15);
    submit(world, 'unflushed');
    world.advance(0.2);
    world.crash(0);
    world.restart(0);
    world.advance(5);
    expect(committedCount(world)).toBe(1);
  });

  it('the leader writes in parallel with the followers', () => {
    const world = clusterWithDisks(id, 3, 0.1);
    submit(world, 'x');
    world.advance(0.119);
    expect(committedCount(world)).toBe(0);
    world.advance(0.121);
    expect(committedCount(world)).toBe(1);
  });

  it('a single server becomes leader even if its disk is slower than the election timeout', () => {
    const world = clusterWithDisks(id, 1, 1, {
      protocol: { id, diskSeconds: 1 },
      environment: { id: 'records', rate: 5 },
    });
    world.advance(10);
    expect(committedCount(world)).toBeGreaterThan(20);
  });

  it('a simulation saved during a write resumes identically, including later crashes', () => {
    const commands: Command[] = [2.02, 2.5, 3].map((time, i) => ({ time, do: 'crash', agent: i }));
    for (const [i, time] of [2.03, 2.6, 3.1].entries()) commands.push({ time, do: 'restart', agent: i });
    const world = clusterWithDisks(id, 5, 0.03, { environment: { id: 'records', rate: 50 } });
    for (const command of commands) world.addCommand(command);
    world.advance(2.01);
    const snapshot = save(world);
    world.advance(6);
    const expected = fingerprint(world);
    load(world, snapshot);
    world.advance(6);
    expect(fingerprint(world)).toBe(expected);
  });
});

describe('rolling back unsynced writes', () => {
  it('restores the Raft entries that a follower had overwritten only in memory', () => {
    const world = raftWorld({ servers: 3, protocol: { leaderAtStart: 0, noOp: false, diskSeconds: 0.02 } });
    world.links.partition(Int32Array.of(0, 1, 1));
    world.advance(0.06);
    for (const text of ['a', 'b']) world.layers[0].host.agree(0, text);
    world.advance(2);
    const [leader] = findLeaders(world);
    world.layers[0].host.agree(leader, 'c');
    world.advance(3);
    const { currentTerm: term } = getServers(world)[leader];
    world.links.healAll();
    world.advance(5, Infinity, () => formatLog(world, 0).includes(String(term)));
    world.crash(0);
    expect(formatLog(world, 0)).toBe('| 1 1');
    world.restart(0);
    world.advance(8);
    expect(formatLog(world, 0).startsWith(`${term}`)).toBe(true);
    expect(world.verdict).toBeNull();
  });

  it('rebuilds a Paxos learner’s command count from the slots that are on disk', () => {
    const world = clusterWithDisks('multi-paxos', 3, 0.05, { environment: { id: 'records', rate: 100 } });
    const [server] = layerState<PaxosState>(world).servers.slice(1);
    world.advance(3, Infinity, () => world.now > 1 && server.disk.pendingWrites.length > 0);
    const slotOutBefore = server.slotOut;
    world.crash(1);
    expect(server.slotOut).toBeLessThan(slotOutBefore);
    const { history } = layerState<PaxosState>(world);
    const noOpFlags = Array.from({ length: server.slotOut }, (_, slot) => historyAt(history, slot)?.isNoOp);
    expect(server.commandsApplied).toBe(noOpFlags.filter((isNoOp) => !isNoOp).length);
  });
});
