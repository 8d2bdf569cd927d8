import { describe, expect, it } from 'vitest';
import type { Command } from '../../../../src/engine/contract/command.ts';
import type { Choice } from '../../../../src/engine/contract/scenario.ts';
import { metricValues } from '../../../../src/engine/kernel/outcome.ts';
import type { World } from '../../../../src/engine/kernel/world.ts';
import {
  type State as BenOrState,
  voteOf,
} from '../../../../src/engine/modules/protocols/byzantine/benOr/state.ts';
import type { SwimState } from '../../../../src/engine/modules/protocols/membership/swim/state.ts';
import { openWorld } from '../../../../src/engine/open.ts';
import { layerState } from '../../../../src/extras/evidence/layerState.ts';

const crash = (time: number, agent: number): Command => ({ time, do: 'crash', agent });
const restart = (time: number, agent: number): Command => ({ time, do: 'restart', agent });
const set = (time: number, path: string, value: number | string): Command => ({
  time,
  do: 'set',
  path,
  value,
});
const network = { id: 'constant', meanSeconds: 0.02 };
const records = { id: 'records', rate: 5, limit: 30 };

const open = (protocol: Choice, commands: Command[] = [], overrides: object = {}): World =>
  openWorld(
    {
      version: 1,
      seed: 2,
      agents: 5,
      topology: { id: 'complete' },
      network,
      environment: { id: 'facts', limit: 1 },
      protocol,
      ...overrides,
    },
    commands,
  );

function measureAt(world: World, time: number): Record<string, number> {
  world.advance(time);
  expect(world.verdict?.text).toBeUndefined();
  return metricValues(world);
}

describe('two-phase commit', () => {
  const protocol = { id: 'two-phase-commit' };
  const environment = { id: 'records', rate: 0.01, limit: 2, timeoutSeconds: 100 };
  const blocked: Command[] = [
    crash(0, 4),
    { time: 0.1, do: 'inject', agent: 0 },
    { time: 0.4, do: 'inject', agent: 0 },
  ];

  it('aborts each transaction at its own deadline', () => {
    const world = open(protocol, blocked, { environment });
    expect([2.09, 2.39, 2.41].map((time) => measureAt(world, time)['protocol.aborted'])).toEqual([0, 1, 2]);
  });

  it.each([
    ['a restart', [crash(0.8, 0), restart(1, 0)]],
    ['a shorter timeout', [set(1, 'protocol.timeoutSeconds', 0.5)]],
  ])('counts the aborts after %s', (_name, commands) => {
    expect(
      measureAt(open(protocol, [...blocked, ...commands], { environment }), 1.1)['protocol.aborted'],
    ).toBe(2);
  });

  it.each(['first', 'last'])('restores the wiped disk of the %s agent', (who) => {
    const faults = [{ id: 'crash', who, wiped: 1, law: 'once', atSeconds: 2, lastsSeconds: 1 }];
    expect(measureAt(open(protocol, [], { environment: records, faults }), 60)).toMatchObject({
      'protocol.committed': 30,
      'environment.behind': 0,
      'environment.diverging': 0,
    });
  });
});

it('a replaced primary discards the writes that its successor lacks', () => {
  const commands: Command[] = [
    { time: 1, do: 'isolate', agent: 0 },
    { time: 20, do: 'heal' },
  ];
  const metrics = measureAt(
    open({ id: 'primary-backup', waits: false }, commands, { environment: records }),
    60,
  );
  expect(metrics['protocol.lost']).toBeGreaterThan(0);
  expect(metrics).toMatchObject({ 'environment.behind': 0, 'environment.diverging': 0 });
});

describe('quorums of 3 among 5', () => {
  const protocol = { id: 'partial-quorum', write: 3, read: 3, periodSeconds: 1 };

  it('survive two crashes if all are asked', () => {
    expect(measureAt(open({ ...protocol, ask: 'all' }, [crash(0, 0), crash(0, 3)]), 50.5)).toMatchObject({
      'protocol.reads': 50,
      'protocol.stale': 0,
    });
  });

  it.each([[[0, 1, 2]], [[0, 1, 2, 3, 4]]])(
    'count every operation as timed out without agents %j',
    (down) => {
      const metrics = measureAt(
        open(
          { ...protocol, ask: 'all' },
          down.map((agent) => crash(0, agent)),
        ),
        50.5,
      );
      expect(metrics['protocol.given-up']).toBeGreaterThanOrEqual(49);
    },
  );

  it('read nothing stale under loss if all are asked, unlike quorums of 1', () => {
    const lossy = { network: { id: 'exponential', meanSeconds: 0.05, loss: 0.2, duplication: 0.3 } };
    const measureStale = (size: number) =>
      measureAt(open({ ...protocol, ask: 'all', write: size, read: size }, [], lossy), 300)['protocol.stale'];
    expect(measureStale(3)).toBe(0);
    expect(measureStale(1)).toBeGreaterThan(0);
  });
});

describe('the φ detector', () => {
  const protocol = { id: 'phi-accrual' };

  it.each([0, 2.5])('suspects an agent that crashes at %f s', (time) => {
    expect(measureAt(open(protocol, [crash(time, 1)]), 10)['protocol.suspecting']).toBe(4);
  });

  it('takes a crash for no mistake, and detects the next as fast', () => {
    const world = open(protocol, [crash(20, 1), restart(70, 1), crash(80, 1)]);
    expect(measureAt(world, 84)).toMatchObject({ 'protocol.suspecting': 4, 'protocol.mistakes': 0 });
  });

  it('learns nothing from a partition', () => {
    const world = open(protocol, [
      { time: 20, do: 'isolate', agent: 1 },
      { time: 70, do: 'heal' },
      crash(80, 1),
    ]);
    expect(measureAt(world, 84)['protocol.suspecting']).toBe(4);
  });

  it('adapts to slower heartbeats', () => {
    const world = open(protocol, [set(20, 'protocol.periodSeconds', 20)]);
    expect(measureAt(world, 200)['protocol.suspicions']).toBe(measureAt(world, 400)['protocol.suspicions']);
  });
});

describe('SWIM', () => {
  it('reports a false death, and no violation, after a forced timeout', () => {
    const world = open({ id: 'swim', suspicion: false }, [
      { time: 9, do: 'act', action: 'time-out', agent: 0 },
    ]);
    expect(measureAt(world, 10)['protocol.false-deaths']).toBe(1);
  });

  it('times a suspicion on the member’s own clock', () => {
    const [exact, slow] = [1, 2].map((skew) => {
      const world = open({ id: 'swim' }, [crash(0, 4)]);
      world.skew[0] = skew;
      const { suspicions } = layerState<SwimState>(world);
      world.advance(100, Infinity, () => suspicions[0].length > 0);
      return suspicions[0][0].deadline - world.now;
    });
    expect(slow).toBeCloseTo(2 * exact);
  });
});

it('Plumtree times a Graft on the agent’s own clock', () => {
  const [exact, slow] = [1, 2].map((skew) => {
    const commands: Command[] = [
      { time: 1, do: 'cut', from: 0, to: 4 },
      { time: 2, do: 'inject', agent: 0 },
    ];
    const world = open({ id: 'plumtree', graftDelays: 50 }, commands);
    world.skew[4] = skew;
    world.advance(10, Infinity, () => metricValues(world)['protocol.grafts'] > 0);
    return world.now;
  });
  expect(slow - exact).toBeCloseTo(50 * network.meanSeconds);
});

it('an epidemic stops in a lockdown, and resumes after it', () => {
  const commands = [set(0, 'protocol.contactRate', 0), set(5, 'protocol.contactRate', 5)];
  const world = open({ id: 'sir', recoverySeconds: 1000 }, commands);
  expect([5, 10].map((time) => measureAt(world, time)['protocol.infections'])).toEqual([1, 5]);
});

it.each(['sir', 'sis'])('a crash ends an infection in %s', (id) => {
  const world = open({ id, contactRate: 0, recoverySeconds: 1000 }, [crash(2, 0)]);
  expect([1, 3].map((time) => measureAt(world, time)['protocol.infective'])).toEqual([20, 0]);
});

describe('averaging raises no alarm', () => {
  it('if an agent restarts in mid-round', () => {
    const world = open({ id: 'linear-consensus', periodSeconds: 1 }, [crash(0.01, 0), restart(2.01, 0)]);
    expect(measureAt(world, 10)['protocol.moved']).toBeCloseTo(0);
  });

  it('after a trip to an unstable weight', () => {
    const world = open({ id: 'linear-consensus', weights: 'fixed', weight: 1 }, [
      set(100, 'protocol.weights', 'metropolis'),
    ]);
    expect(measureAt(world, 99)['protocol.error']).toBeGreaterThan(1e9);
    expect(measureAt(world, 200)['protocol.moved']).toBeCloseTo(0);
  });

  it('if duplicates multiply the mass, of which half is in flight in a round', () => {
    const world = open({ id: 'push-sum' }, [], { network: { ...network, duplication: 0.3 } });
    expect(measureAt(world, 300.01)['protocol.mass']).toBeCloseTo(50);
  });

  it('if duplicates multiply the mass until it overflows', () => {
    const world = open({ id: 'push-sum' }, [], { network: { ...network, duplication: 0.3 } });
    world.advance(8000);
    expect(world.verdict).toBeNull();
  });
});

describe('Byzantine agents', () => {
  const withLiar = (behaviour: string) => ({
    environment: records,
    faults: [{ id: 'byzantine', liars: 1, who: 'first', behaviour }],
  });

  it.each(['pbft', 'hotstuff', 'basic-hotstuff'])('add nothing to the commands that %s commits', (id) => {
    expect(
      measureAt(open({ id }, [], { ...withLiar('equivocating'), agents: 4 }), 20)['protocol.committed'],
    ).toBe(30);
  });

  it.each(['equivocating', 'lying'])('can run HotStuff alone when %s', (behaviour) => {
    expect(open({ id: 'hotstuff' }, [], { ...withLiar(behaviour), agents: 1 }).advance(2)).toBe(true);
  });

  it('lie when they resend a vote in Ben-Or', () => {
    // Without a quorum, the two survivors keep asking each other for their first reports.
    const world = open(
      { id: 'ben-or' },
      [
        crash(0, 2),
        { time: 0, do: 'cut', from: 0, to: 2 },
        { time: 0, do: 'cut', from: 1, to: 2 },
        { time: 5, do: 'act', action: 'make-dishonest', agent: 0 },
      ],
      { agents: 3 },
    );
    const votes = new Set<number>();
    world.onArrival = ({ from, value }) => {
      if (from === 0 && world.now > 6) votes.add(voteOf(value));
    };
    // A resend request has the vote 0, so only a lie about a 0 shows as a 1.
    layerState<BenOrState>(world).agents[0].sentValues[0] = 0;
    world.advance(10);
    expect(votes).toContain(1);
  });
});
