// Interventions with a known outcome, in the kernel, faults, mitigations and workloads.
import { describe, expect, test } from 'vitest';
import type { Command } from '../../../src/engine/contract/command.ts';
import { plainScenario } from '../../../src/engine/contract/demo.ts';
import type { Value } from '../../../src/engine/contract/params.ts';
import { metricValues } from '../../../src/engine/kernel/outcome.ts';
import { load, save } from '../../../src/engine/kernel/snapshot.ts';
import type { World } from '../../../src/engine/kernel/world.ts';
import { openWorld, record } from '../../../src/engine/open.ts';

const base = {
  ...plainScenario,
  agents: 4,
  network: { id: 'constant', meanSeconds: 0.01 },
  environment: { id: 'facts', updates: false },
};
const heartbeats = { protocol: { id: 'heartbeat', periodSeconds: 0.25, timeoutSeconds: 1 } };
const permanent = { law: 'once', lastsSeconds: 0 };

const set = (time: number, path: string, value: Value): Command => ({ time, do: 'set', path, value });
const crash = (time: number, agent: number): Command => ({ time, do: 'crash', agent });

function run(scenario: object, seconds: number, ...commands: Command[]): World {
  const world = openWorld({ ...base, ...scenario }, commands, { digest: true });
  world.advance(seconds);
  return world;
}

const measure = (
  metric: `${string}.${string}`,
  scenario: object,
  seconds: number,
  ...commands: Command[]
): number => metricValues(run(scenario, seconds, ...commands))[metric];

describe('the kernel', () => {
  test('routes through a hub only while it runs', () => {
    const world = run({ topology: { id: 'star' } }, 0, crash(1, 0), { time: 2, do: 'restart', agent: 0 });
    const hops = [0, 1, 2].map((time) => world.advance(time) && world.links.distance(1, 2));
    expect(hops).toEqual([2, 0, 2]);
  });

  test('delivers a message that is routed around a cut link', () => {
    const ring = { ...heartbeats, topology: { id: 'ring', eachSide: 1 } };
    expect(measure('protocol.suspecting', ring, 5, { time: 1, do: 'cut', from: 0, to: 1 })).toBe(0);
  });

  test('rescales timers alike after a snapshot', () => {
    const args = [heartbeats, 3, set(1, 'protocol.periodSeconds', 0.1)] as const;
    const world = run(heartbeats, 0.9, args[2]);
    load(world, save(world));
    world.advance(3);
    expect(world.digest.save()).toEqual(run(...args).digest.save());
  });

  test('ends a long round soon after its length is cut', () => {
    const gossip = {
      ...base,
      agents: 16,
      protocol: { id: 'gossip', periodSeconds: 60 },
      environment: { id: 'facts', limit: 1 },
    };
    const { notes } = record(gossip, [set(1, 'protocol.periodSeconds', 0.1)], 5);
    expect(notes.map(({ kind }) => kind)).toContain('known to all');
  });
});

describe('a fault', () => {
  test('follows its number of targets and its limit', () => {
    const changes = [set(1, 'faults.0.many', 3), set(2, 'faults.0.atMost', 2), set(3, 'faults.0.many', 0)];
    const world = run({ faults: [{ id: 'crash', ...permanent }] }, 0, ...changes);
    expect([0, 1, 2, 3].map((time) => world.advance(time) && world.outages.down)).toEqual([1, 3, 2, 0]);
  });

  test('leaves alone an agent that the user has crashed or recovered', () => {
    const faults = [{ id: 'crash', ...permanent, who: 'first', atSeconds: 1 }];
    expect(run({ faults }, 3, crash(0, 0), set(2, 'faults.0.enabled', false)).alive[0]).toBe(0);
    expect(
      run({ faults }, 4, { time: 2, do: 'restart', agent: 0 }, set(3, 'faults.0.lastsSeconds', 9)).alive[0],
    ).toBe(1);
  });

  test('that recurs as it ends does not accumulate', () => {
    const faults = [
      { id: 'slow', law: 'regular', who: 'first', times: 2, betweenSeconds: 1, lastsSeconds: 1 },
    ];
    expect(run({ faults }, 5.5).traits.speed[0]).toBe(0.5);
  });

  test.each<[string, Value]>([
    ['enabled', false],
    ['lastsSeconds', 1],
    ['untilSeconds', 1],
  ])('on each link follows %s', (key, value) => {
    const lossy = { ...heartbeats, faults: [{ id: 'loss', ...permanent, eachLink: true }] };
    const [early, late] = [2, 4].map(
      (seconds) => run(lossy, seconds, set(2, `faults.0.${key}`, value)).transport.dropped,
    );
    expect(early).toBeGreaterThan(0);
    expect(late).toBe(early);
  });
});

describe('a mitigation', () => {
  const serving = (seconds: number, architecture: object, remedy: object): object => ({
    environment: {
      id: 'requests',
      arrivals: 'regular',
      rate: 10,
      distribution: 'deterministic',
      services: [[seconds, seconds]],
    },
    architecture: { id: 'monolith', workers: 0, ...architecture },
    remedies: [remedy],
  });

  test.each([
    ['repeat', 'repeats'],
    ['breaker', 'opened'],
  ])('%s adapts to a tenfold latency', (id, metric) => {
    const scenario = { ...heartbeats, agents: 2, remedies: [{ id }] };
    const [early, late] = [7, 30].map((seconds) =>
      measure(`remedies.0.${metric}`, scenario, seconds, set(5, 'network.meanSeconds', 0.1)),
    );
    expect(late).toBe(early);
  });

  test('opens a breaker at a threshold of 100%', () => {
    expect(
      measure('remedies.0.opened', serving(0.01, { failing: 1 }, { id: 'breaker', opensAt: 1 }), 12),
    ).toBe(1);
  });

  test('keeps the place of a slow call in the bulkhead', () => {
    expect(measure('environment.in-system', serving(100, {}, { id: 'breaker', places: 2 }), 5.05)).toBe(2);
  });

  test('frees the place of a call whose caller crashes', () => {
    const scenario = { ...serving(0.4, { id: 'microservices' }, { id: 'breaker', places: 1 }), agents: 2 };
    const outage: Command[] = [crash(0.7, 0), { time: 0.75, do: 'restart', agent: 0 }];
    expect(measure('environment.missed', scenario, 5, ...outage)).toBeLessThan(100);
  });

  test('hedges alike after a snapshot', () => {
    const scenario = serving(1, {}, { id: 'hedge', patience: 'fixed', waitSeconds: 0.5 });
    const world = run(scenario, 2);
    load(world, save(world));
    world.advance(5);
    expect(metricValues(world)).toEqual(metricValues(run(scenario, 5)));
  });

  test('reports the efficiency of parallel work as a share', () => {
    const team = {
      agents: 7,
      environment: { id: 'tasks', steps: 12, shape: 'apart' },
      architecture: { id: 'centralized', budget: 100, tests: false },
      remedies: [{ id: 'checkpoints' }],
    };
    expect(measure('remedies.0.progress', team, 100)).toBeLessThanOrEqual(100);
  });
});

describe('a workload', () => {
  test('counts an update as complete once, despite wiped disks', () => {
    const faults = [{ id: 'crash', wiped: 1, law: 'regular', atSeconds: 10, lastsSeconds: 1 }];
    expect(
      measure(
        'environment.complete',
        { protocol: { id: 'gossip' }, environment: { id: 'facts', limit: 1 }, faults },
        60,
      ),
    ).toBe(1);
  });

  test('resumes a closed loop when its limit is raised', () => {
    const team = { environment: { id: 'tasks', arrivals: 'one', limit: 1 }, architecture: { id: 'single' } };
    expect(run(team, 2000, set(1000, 'environment.limit', 3)).layer('environment')?.state).toMatchObject({
      answered: 3,
    });
  });

  test('has a spike in a closed loop', () => {
    const environment = {
      id: 'requests',
      arrivals: 'closed',
      users: 50,
      services: [[0.0001]],
      spikeFactor: 4,
      spikeStartSeconds: 4,
      spikeSeconds: 4,
    };
    const world = run({ environment, architecture: { id: 'monolith' } }, 0);
    const [before, during, after] = [4, 8, 12].map((time) => {
      const { events } = world;
      world.advance(time);
      return world.events - events;
    });
    expect(during / before).toBeGreaterThan(3);
    expect(during / after).toBeGreaterThan(3);
  });

  test('counts second opinions as demand on clinicians', () => {
    const environment = { id: 'triage', perHour: 6, minutes: [[30]], readers: 3, readMinutes: 15 };
    expect(run({ environment }, 0).warnings.join()).toContain('With 3 opinions each, demand is 1.50 times');
  });
});

describe('analysts with perfect signals', () => {
  const analysts = (values: object, ...faults: object[]): object => ({
    environment: { id: 'analysts', precision: 1, thinkSeconds: 0.1, pauseSeconds: 0.1, ...values },
    faults,
  });

  test.each<[string, object]>([
    ['speakers crash', analysts({}, { id: 'crash', betweenSeconds: 0.2, lastsSeconds: 0.2 })],
    ['one is silent', analysts({}, { id: 'byzantine', behaviour: 'silent' })],
    ['the aggregator is down', analysts({ order: 'at-once' }, { id: 'crash', who: 'first', ...permanent })],
  ])('go on deciding correctly if %s', (_name, scenario) => {
    const metrics = metricValues(run(scenario, 100));
    expect(metrics['environment.questions']).toBeGreaterThan(4);
    expect(metrics['environment.right']).toBe(100);
  });

  test('are misled by a liar’s forecast', () => {
    const lie: Command = { time: 0, do: 'act', agent: 0, action: 'make-dishonest' };
    // The liar's own forecasts are a quarter of all.
    expect(
      measure('environment.calls-right', analysts({ precision: 0.999, tie: 'coin', limit: 200 }), 200, lie),
    ).toBeLessThan(72);
  });
});
