import { describe, expect, it } from 'vitest';
import { load, save } from '../../../../../src/engine/kernel/snapshot.ts';
import {
  CANDIDATE,
  FOLLOWER,
  LEADER,
} from '../../../../../src/engine/modules/protocols/consensus/raft/state.ts';
import { fingerprint } from '../../../../../src/analysis/conformance/worlds.ts';
import { findLeaders, formatLog, getServers, raftState, raftWorld, submit } from './raftWorld.ts';

describe('leader election (section 5.2)', () => {
  it('a follower that times out becomes a candidate, votes for itself and requests votes', () => {
    const world = raftWorld({ network: { meanSeconds: 10 } });
    world.advance(0.3, Infinity, () => raftState(world).elections === 1);
    const candidate = getServers(world).find(({ role }) => role === CANDIDATE);
    expect(world.now).toBeGreaterThanOrEqual(0.15);
    expect(world.now).toBeLessThanOrEqual(0.3);
    expect(candidate).toMatchObject({
      currentTerm: 1,
      votesGranted: new Set([getServers(world).indexOf(candidate as never)]),
    });
    expect(world.transport.inFlight).toBe(4);
  });

  it('a candidate with a majority becomes leader, and its heartbeats prevent further elections', () => {
    const world = raftWorld();
    world.advance(20);
    expect(findLeaders(world)).toHaveLength(1);
    expect(getServers(world).map(({ currentTerm }) => currentTerm)).toEqual([1, 1, 1, 1, 1]);
    expect(raftState(world).elections).toBe(1);
  });

  it('elects no leader without a majority, and the verdict explains why', () => {
    const world = raftWorld({ commands: [0, 1, 2].map((agent) => ({ time: 0, do: 'crash', agent })) });
    world.advance(5);
    expect(findLeaders(world)).toEqual([]);
    const { module, state, host, values } = world.layers[0];
    expect(module.verdict?.(state, host, values)).toMatchObject({ state: 'stalled' });
    expect(module.verdict?.(state, host, values)?.text).toContain(
      '2 of 5 servers are up, which is not a majority',
    );
  });

  it('equal timeouts split the vote indefinitely (Figure 16, 150-150 ms)', () => {
    const world = raftWorld({ protocol: { electionTimeoutMax: 0.15 } });
    world.advance(10);
    expect(findLeaders(world)).toEqual([]);
    expect(raftState(world).elections).toBeGreaterThan(300);
  });

  it('elects a new leader after a crash, and the old leader rejoins as a follower', () => {
    const world = raftWorld({ protocol: { leaderAtStart: 2 } });
    world.advance(1);
    world.crash(2);
    world.advance(3);
    const [leader] = findLeaders(world);
    expect(leader).not.toBe(2);
    world.restart(2);
    world.advance(4);
    expect(getServers(world)[2]).toMatchObject({ role: FOLLOWER, leaderId: leader });
  });

  it('a rejoining server deposes the leader unless pre-vote is on (dissertation, 9.6)', () => {
    const groups = [0, 0, 0, 0, 1];
    const outcomes = [false, true].map((preVote) => {
      const world = raftWorld({
        protocol: { leaderAtStart: 0, preVote },
        commands: [
          { time: 1, do: 'partition', groups },
          { time: 4, do: 'heal' },
        ],
      });
      world.advance(6);
      return {
        currentTerm: getServers(world)[findLeaders(world)[0]].currentTerm,
        leaderId: findLeaders(world)[0],
      };
    });
    expect(outcomes[0].currentTerm).toBeGreaterThan(10);
    expect(outcomes[1]).toEqual({ currentTerm: 1, leaderId: 0 });
  });
});

describe('log replication (section 5.3)', () => {
  it('commits a command after one round trip to a majority, then applies it everywhere', () => {
    const world = raftWorld({ protocol: { leaderAtStart: 0 } });
    world.advance(0.051);
    submit(world, 0);
    world.advance(0.0509 + 0.0155);
    expect(getServers(world)[0].commitIndex).toBe(1);
    expect(getServers(world)[1].commitIndex).toBe(0);
    world.advance(0.2);
    expect(getServers(world).map(({ commandsApplied: applied }) => applied)).toEqual([1, 1, 1, 1, 1]);
  });

  it('a follower forwards commands to the leader and retries until they are committed', () => {
    const world = raftWorld({ network: { loss: 0.5 }, protocol: { leaderAtStart: 0 } });
    for (let i = 0; i < 20; i++) submit(world, 3, `command ${i}`);
    world.advance(20);
    expect(raftState(world).committed).toBe(20);
    expect(getServers(world)[3].pendingRequests.size).toBe(0);
  });

  it('applies a command once, however often it is submitted (dissertation, 6.3)', () => {
    const world = raftWorld({ protocol: { leaderAtStart: 0 } });
    for (const agent of [0, 1, 2, 3, 4]) submit(world, agent, { client: 7, sequence: 0, text: 'pay' });
    world.advance(1);
    submit(world, 4, { client: 7, sequence: 0, text: 'pay' });
    world.advance(2);
    expect(getServers(world).map(({ commandsApplied: applied }) => applied)).toEqual([1, 1, 1, 1, 1]);
  });

  it.each([true, false])(
    'repairs follower logs with missing and extraneous entries (Figure 7), fastBackup %s',
    (fastBackup) => {
      const world = raftWorld({ protocol: { leaderAtStart: 0, fastBackup, noOp: false } });
      world.links.partition(Int32Array.of(0, 0, 1, 1, 1));
      for (let i = 0; i < 6; i++) {
        world.advance(0.06 + 0.01 * i);
        submit(world, 0, `lost ${i}`);
      }
      world.advance(2);
      expect(formatLog(world, 1)).toBe('| 1 1 1 1 1 1');
      const [leader] = findLeaders(world);
      for (let i = 0; i < 4; i++) submit(world, leader, `kept ${i}`);
      world.advance(3);
      const { currentTerm } = getServers(world)[leader];
      world.links.healAll();
      world.advance(8);
      expect(new Set([0, 1, 2, 3, 4].map((agent) => formatLog(world, agent).replaceAll('| ', '')))).toEqual(
        // The old leader's pending commands are resubmitted and appended in a later term.
        new Set([formatLog(world, leader)]),
      );
      expect(
        formatLog(world, 0).startsWith(`${currentTerm} ${currentTerm} ${currentTerm} ${currentTerm}`),
      ).toBe(true);
      expect(getServers(world)[0].commandsApplied).toBe(10);
    },
  );

  it('a leader in the minority partition commits nothing while the majority continues (section 5.4)', () => {
    const world = raftWorld({
      protocol: { leaderAtStart: 0 },
      commands: [{ time: 1, do: 'partition', groups: [0, 0, 1, 1, 1] }],
      environment: { rate: 50 },
    });
    world.advance(1.1);
    const before = getServers(world)[0].commitIndex;
    world.advance(10);
    expect(getServers(world)[0].commitIndex).toBe(before);
    expect(getServers(world)[findLeaders(world)[0]].commitIndex).toBeGreaterThan(before + 200);
  });
});

describe('safety (section 5.4)', () => {
  it('a candidate that lacks committed entries cannot win (5.4.1)', () => {
    const world = raftWorld({ servers: 3, protocol: { leaderAtStart: 0 } });
    world.crash(2);
    world.advance(0.06);
    submit(world, 0);
    world.advance(1);
    world.crash(0);
    world.restart(2);
    world.advance(5);
    // Agent 2 lacks the entry, so only agent 1 can win, however often agent 2 campaigns.
    expect(findLeaders(world)).toEqual([1]);
  });

  it('commits entries of earlier terms only together with one of the current term (Figure 8)', () => {
    const world = raftWorld({ servers: 3, protocol: { leaderAtStart: 0, noOp: false } });
    world.links.partition(Int32Array.of(0, 1, 2));
    world.advance(0.06);
    submit(world, 0);
    world.advance(0.09);
    world.links.partition(Int32Array.of(0, 0, 1));
    // The heartbeat at 100 ms reveals that the entry was lost. It is resent at 115 ms and has now reached
    // agent 1, but is not acknowledged.
    world.advance(0.126);
    world.crash(0);
    world.links.healAll();
    world.advance(2);
    expect(findLeaders(world)).toEqual([1]);
    expect(formatLog(world, 1)).toBe('| 1');
    expect(formatLog(world, 2)).toBe('| 1');
    submit(world, 1, 'another');
    world.advance(3);
    expect(formatLog(world, 1)).toBe(`1 ${getServers(world)[1].currentTerm}`);
  });
});

describe('persistent state (Figure 2)', () => {
  it('currentTerm, votedFor and the log survive a crash; role and commitIndex do not', () => {
    const world = raftWorld({ protocol: { leaderAtStart: 0 } });
    world.advance(0.06);
    submit(world, 0);
    world.advance(1);
    world.crash(0);
    world.restart(0);
    expect(getServers(world)[0]).toMatchObject({
      role: FOLLOWER,
      currentTerm: 1,
      votedFor: 0,
      commitIndex: 0,
    });
    expect(formatLog(world, 0)).toBe('| 1');
    world.advance(2);
    expect(getServers(world)[0].commandsApplied).toBe(1);
  });

  it('the leader restores a server whose disk was wiped', () => {
    const world = raftWorld({ protocol: { leaderAtStart: 0, snapshotEntries: 5 } });
    for (let i = 0; i < 12; i++) {
      world.advance(0.1 * (i + 1));
      submit(world, 0, `command ${i}`);
    }
    world.advance(2);
    world.crash(4);
    world.restart(4, true);
    expect(getServers(world)[4]).toMatchObject({ currentTerm: 0, votedFor: -1, lastApplied: 0 });
    world.advance(4);
    expect(getServers(world)[4].commandsApplied).toBe(12);
  });

  it('a simulation saved during an election resumes identically', () => {
    const world = raftWorld({ environment: { rate: 50 }, network: { loss: 0.1, duplication: 0.1 } });
    world.advance(2);
    world.crash(findLeaders(world)[0]);
    world.advance(2.2);
    const snapshot = save(world);
    world.advance(5);
    const expected = fingerprint(world);
    load(world, snapshot);
    world.advance(5);
    expect(fingerprint(world)).toBe(expected);
  });
});

describe('membership (section 6) and snapshots (section 7)', () => {
  it('joint consensus adds and removes servers while serving commands, and a removed leader steps down', () => {
    const world = raftWorld({
      servers: 7,
      protocol: { servers: 3, leaderAtStart: 2 },
      environment: { rate: 50 },
      commands: [
        { time: 2, do: 'set', path: 'protocol.servers', value: 7 },
        { time: 4, do: 'set', path: 'protocol.servers', value: 2 },
      ],
    });
    world.advance(3);
    const voters = () => getServers(world)[findLeaders(world)[0]].log.configurations.at(-1)?.configuration;
    expect(voters()).toEqual({ voters: [0, 1, 2, 3, 4, 5, 6], newVoters: [] });
    world.advance(6);
    expect(voters()).toEqual({ voters: [0, 1], newVoters: [] });
    expect(findLeaders(world)[0]).toBeLessThan(2);
    world.advance(7);
    expect(raftState(world).committed).toBeGreaterThan(250);
    expect(world.verdict).toBeNull();
  });

  it('joint consensus needs a majority of both the old and the new configuration', () => {
    const world = raftWorld({ servers: 6, protocol: { servers: 2, leaderAtStart: 0 } });
    for (const agent of [2, 3, 4, 5]) world.crash(agent);
    world.advance(0.5);
    world.set('protocol.servers', 6);
    submit(world, 0);
    world.advance(3);
    // Both servers of C_old are up, but only two of the six in C_new, so nothing is committed.
    expect(raftState(world).committed).toBe(0);
    for (const agent of [2, 3]) world.restart(agent);
    world.advance(5);
    expect(raftState(world).committed).toBe(1);
  });

  it('non-voting servers replicate the log and never become candidates', () => {
    const world = raftWorld({ servers: 12, protocol: { servers: 3 }, environment: { rate: 20 } });
    world.advance(10);
    expect(
      getServers(world)
        .slice(3)
        .every(({ role, votedFor }) => role === FOLLOWER && votedFor === -1),
    ).toBe(true);
    expect(getServers(world)[11].commandsApplied).toBeGreaterThan(150);
  });

  it('a lagging follower installs the leader’s snapshot, and logs stay short', () => {
    const world = raftWorld({
      protocol: { leaderAtStart: 0, snapshotEntries: 20 },
      environment: { rate: 100 },
      commands: [
        { time: 1, do: 'crash', agent: 4 },
        { time: 5, do: 'restart', agent: 4 },
      ],
    });
    world.advance(8);
    const appliedCounts = getServers(world).map(({ commandsApplied: applied }) => applied);
    expect(Math.min(...appliedCounts)).toBeGreaterThan(600);
    expect(Math.max(...appliedCounts) - Math.min(...appliedCounts)).toBeLessThan(20);
    for (const { log } of getServers(world)) expect(log.entries.length).toBeLessThan(60);
    expect(world.notes.some(({ kind, agent }) => kind === 'snapshot' && agent === 4)).toBe(true);
  });
});

describe('unusual configurations', () => {
  it('warns about settings that prevent progress, but still runs', () => {
    const world = raftWorld({
      servers: 4,
      topology: { id: 'given', graph: '0 1\n2 3' },
      protocol: { heartbeatSeconds: 0.5 },
    });
    expect(world.warnings.join(' ')).toContain('none holds a majority of the 4 servers');
    expect(world.warnings.join(' ')).toContain('a majority of 4 is 3');
    expect(world.warnings.join(' ')).toContain('healthy leaders will be deposed');
    world.advance(5);
    expect(findLeaders(world)).toEqual([]);
  });

  it('starts with an election if the initial leader is not a voting server', () => {
    const world = raftWorld({ protocol: { servers: 3, leaderAtStart: 4 } });
    expect(world.warnings.join(' ')).toContain('Agent 4 cannot be the initial leader');
    world.advance(0.001);
    expect(findLeaders(world)).toEqual([]);
    world.advance(2);
    expect(findLeaders(world)[0]).toBeLessThan(3);
  });

  it('works over multi-hop routes', () => {
    const world = raftWorld({ servers: 9, topology: { id: 'ring' }, environment: { rate: 10 } });
    world.advance(10);
    expect(raftState(world).committed).toBeGreaterThan(50);
    expect(getServers(world).some(({ role }) => role === LEADER)).toBe(true);
  });
});
