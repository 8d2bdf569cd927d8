import { describe, expect, it } from 'vitest';
import { boundaryValues } from '../../../src/analysis/conformance/scenarios.ts';
import { catalog } from '../../../src/engine/catalog.ts';
import type { FullName } from '../../../src/engine/contract/metric.ts';
import { atOnce } from '../../../src/engine/contract/resumable.ts';
import type { Scenario } from '../../../src/engine/contract/scenario.ts';
import { metricReaders, metricValues } from '../../../src/engine/kernel/outcome.ts';
import type { World } from '../../../src/engine/kernel/world.ts';
import { Chance } from '../../../src/engine/math/chance.ts';
import { protocols } from '../../../src/engine/modules/protocols/index.ts';
import { openWorld } from '../../../src/engine/open.ts';
import { layerState } from '../../../src/extras/evidence/layerState.ts';
import { countDone, hasGoal, limitWorkload, reachesGoal } from './goals.ts';
import { measureHorizon, openDisturbed, sampleSubjects, type Subject, subjects } from './subjects.ts';

const ROUNDING = 1e-6;

const listSeeds = ({ family }: Subject): number[] =>
  Array.from({ length: family === 'protocol' ? 12 : 3 }, (_, i) => i + 1);

/** Agreement rests on stable storage, so a lost disk can really break it. */
const needsDisks = ({ scenario: { environment, protocol } }: Subject): boolean =>
  environment.id === 'records' ||
  ['ben-or', 'bracha', 'bracha-agreement', 'oral-messages'].includes(protocol.id);

const hasWorkload = ({ scenario }: Subject): boolean =>
  ['tasks', 'attempts', 'requests', 'workflow', 'analysts', 'job-shop'].includes(scenario.environment.id);

function findImpossibleMetrics(world: World): string[] {
  const metrics = metricValues(world);
  const workload = layerState<{ arrived?: number; offered?: number } | null>(world, 'environment');
  const arrived = workload?.arrived ?? workload?.offered ?? Infinity;
  const limits: Record<string, number> = {
    'environment.answered': arrived,
    'environment.answered-tasks': arrived,
    'environment.complete': metrics['environment.facts'],
    'protocol.committed': arrived,
    'protocol.decided': world.n,
    'protocol.corrected': metrics['protocol.suspicions'],
    'protocol.false-suspicions': metrics['protocol.suspicions'],
  };
  return metricReaders(world).flatMap(({ info: { id, unit } }) => {
    const value = metrics[id as FullName];
    const limit = unit === '%' ? 100 : limits[id];
    return limit !== undefined && (value < -ROUNDING || value > limit + ROUNDING)
      ? [`${id} is ${value}`]
      : [];
  });
}

it('covers every mitigation', () => {
  const covered = subjects.filter(({ family }) => family === 'remedies').map(({ id }) => id);
  expect(new Set(covered)).toEqual(new Set(catalog.remedies.keys()));
});

describe('tolerated faults raise no alarm and leave every metric possible', () => {
  it.each(sampleSubjects(() => true))('%s', (_name, subject) => {
    const seconds = measureHorizon(subject);
    for (const seed of listSeeds(subject)) {
      const wipes = seed % 3 === 0;
      const world = openDisturbed(subject, seed, seconds, wipes);
      for (let step = 1; step <= 6; step++) {
        world.advance((step * seconds) / 5, 5000);
        expect(findImpossibleMetrics(world).join(), `seed ${seed}`).toBe('');
      }
      if (!(wipes && needsDisks(subject))) expect(world.verdict?.text, `seed ${seed}`).toBeUndefined();
    }
  });
});

describe('at any instant', () => {
  const isProtocol = ({ family }: Subject): boolean => family === 'protocol';

  it.each(sampleSubjects(isProtocol))(
    '%s takes a change of each live parameter without alarm',
    (_name, subject) => {
      const seconds = measureHorizon(subject);
      const chance = new Chance(1, subject.name);
      for (const [key, param] of Object.entries(protocols.get(subject.id)?.params ?? {}))
        for (const value of param.live ? boundaryValues(param) : []) {
          const world = openWorld(subject.scenario);
          for (const next of [value, world.scenario.protocol[key]]) {
            world.advance(world.now + (chance.uniform() * seconds) / 4, 500);
            world.set(`protocol.${key}`, next);
          }
          world.advance(seconds, 500);
          expect(world.verdict?.text, key).toBeUndefined();
          expect(findImpossibleMetrics(world).join(), key).toBe('');
        }
    },
  );

  it.each(
    sampleSubjects(
      (subject) => isProtocol(subject) && protocols.get(subject.id)?.profile?.isFalsifiable === true,
    ),
  )('%s takes one agent’s turn to lying without alarm', (_name, subject) => {
    const seconds = measureHorizon(subject);
    for (const seed of listSeeds(subject)) {
      const chance = new Chance(seed, subject.name);
      const action = chance.flip(0.5) ? 'equivocate' : 'make-dishonest';
      const { scenario } = subject;
      const protocol = subject.id === 'ben-or' ? { id: subject.id, variant: 'byzantine' } : scenario.protocol;
      const world = openWorld({ ...scenario, protocol, seed }, [
        {
          time: (chance.uniform() * seconds) / seed,
          do: 'act',
          action,
          agent: chance.below(scenario.agents),
        },
      ]);
      world.advance(seconds);
      expect(world.verdict?.text, `seed ${seed}`).toBeUndefined();
      expect(findImpossibleMetrics(world).join(), `seed ${seed}`).toBe('');
    }
  });
});

describe('after overlapping faults have ended', () => {
  it.each(sampleSubjects(hasGoal))('%s reaches its goal', (_name, subject) => {
    const seconds = measureHorizon(subject);
    for (const seed of listSeeds(subject)) {
      const world = openDisturbed(limitWorkload(subject, seconds), seed, seconds);
      world.advance(seconds);
      expect(reachesGoal(world, seconds), `seed ${seed}`).toBe(true);
    }
  });

  it.each(sampleSubjects(hasWorkload))('%s finishes work again', (_name, subject) => {
    const seconds = measureHorizon(subject);
    for (const seed of listSeeds(subject)) {
      const world = openDisturbed(subject, seed, seconds);
      world.advance(seconds);
      // A job shop's work is a percentage of one fixed set of jobs.
      const target = subject.id === 'job-shop' ? 100 : countDone(world) + 5;
      for (let step = 0; step < 50 && countDone(world) < target; step++)
        world.advance(world.now + seconds / 4);
      expect(countDone(world), `seed ${seed}`).toBeGreaterThanOrEqual(target);
    }
  });
});

describe('crashed agents', () => {
  // A workflow's `agents` is its width, and the page shows no agent to crash.
  it.each(sampleSubjects(({ scenario, id }) => !scenario.learner && id !== 'workflow'))(
    'send and finish nothing in %s',
    (_name, subject) => {
      const seconds = measureHorizon(subject);
      const world = openWorld(subject.scenario);
      const sentAtCrash = Array.from({ length: world.n }, (_, agent) => {
        world.advance((seconds * (agent + 1)) / world.n / 2);
        world.crash(agent);
        return world.transport.sentBy[agent];
      });
      const done = countDone(world);
      world.advance(2 * seconds, 5000);
      expect([...world.transport.sentBy]).toEqual(sentAtCrash);
      // The analysts' open decision is scored from the forecasts that they made before the crash.
      expect(subject.id === 'analysts' ? [done, done + 1] : [done]).toContainEqual(countDone(world));
      expect(findImpossibleMetrics(world).join()).toBe('');
    },
  );

  it.each(sampleSubjects(({ family }) => family === 'protocol'))('relay nothing in %s', (_name, subject) => {
    const world = openWorld({ ...subject.scenario, topology: { id: 'star' } });
    world.crash(0);
    const relayed: number[] = [];
    world.onArrival = ({ from, to }, lost) => {
      if (!lost && from !== 0 && from !== to) relayed.push(world.now);
    };
    // Messages that left before the crash may still arrive.
    const grace = 10 * world.transport.meanSeconds;
    world.advance(grace + measureHorizon(subject));
    expect(relayed.filter((time) => time > grace)).toEqual([]);
  });

  // Two-phase commit needs every participant's vote.
  it.each(sampleSubjects((subject) => hasGoal(subject) && subject.id !== 'two-phase-commit'))(
    'do not keep the survivors from their goal in %s',
    (_name, subject) => {
      const seconds = measureHorizon(subject);
      const { scenario } = limitWorkload(subject, seconds);
      for (const [seed, share] of [0, 0.1, 0.5].entries()) {
        const world = openWorld({ ...scenario, seed, topology: { id: 'complete' } });
        world.advance(share * seconds);
        world.crash(world.n - 1 - seed);
        expect(reachesGoal(world, seconds), `seed ${seed}`).toBe(true);
      }
    },
  );
});

describe('after a step in latency, timeouts settle as if started there', () => {
  /** The counters that grow while a timeout is too short. */
  const TIMEOUTS =
    /\.(repeats|opened|timeouts|false-suspicions|viewChanges|elections|ballots|grafts|given-up)$/;

  const countTimeouts = (world: World): number =>
    metricReaders(world).reduce(
      (sum, { info, read }) => sum + (TIMEOUTS.test(info.id) ? atOnce(read()) : 0),
      0,
    );

  function countLateTimeouts(scenario: Scenario, seconds: number, from: number, to: number): number {
    const world = openWorld({ ...scenario, network: { id: 'constant', meanSeconds: from } }, [
      { time: seconds, do: 'set', path: 'network.meanSeconds', value: to },
    ]);
    world.advance(5 * seconds);
    const before = countTimeouts(world);
    world.advance(7 * seconds);
    return countTimeouts(world) - before;
  }

  const hasTimeouts = ({ family, id }: Subject): boolean =>
    family === 'remedies'
      ? id === 'patience' || 'patience' in (catalog.remedies.get(id)?.params ?? {})
      : family === 'protocol' &&
        (protocols.get(id)?.metrics ?? []).some((metric) => TIMEOUTS.test(`.${metric.id}`));

  it.each(sampleSubjects(hasTimeouts))('%s', (_name, subject) => {
    const seconds = measureHorizon(subject);
    const latency = openWorld(subject.scenario).transport.meanSeconds;
    const settled = countLateTimeouts(subject.scenario, seconds, latency, latency);
    for (const factor of [0.25, 4]) {
      const stepped = countLateTimeouts(subject.scenario, seconds, factor * latency, latency);
      // Four standard deviations of the difference between two Poisson counts.
      expect(Math.abs(stepped - settled), `from ${factor} times the latency`).toBeLessThanOrEqual(
        4 * Math.sqrt(stepped + settled),
      );
    }
  });
});
