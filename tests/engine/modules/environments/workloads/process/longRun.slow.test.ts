import { deviation, mean, range } from 'd3';
import { describe, expect, it } from 'vitest';
import {
  capacityPerHour,
  drainSeconds,
  type Process,
  passesPerTask,
  settleSeconds,
  writeProcess,
} from '../../../../../../src/engine/contract/processSteps.ts';
import { Chance } from '../../../../../../src/engine/math/chance.ts';
import {
  exactThroughput,
  isExact,
} from '../../../../../../src/engine/modules/environments/workloads/process/formula.ts';
import { upperBound } from '../../../../../../src/extras/yourSystem/limits.ts';
import { trialCount } from '../../../../../helpers/sample.ts';
import { processOf, run } from './helpers.ts';

/** A metric of 12 runs, each of which goes on for some seconds after its warm-up. */
const sample = (process: Process, agents: number, seconds: number, metric: string): number[] =>
  range(1, 13).map(
    (seed) =>
      run(agents, writeProcess(process), settleSeconds(process, agents) + seconds, [], { seed })[metric],
  );

/** Within five standard errors, and these small enough for that to mean something. */
function expectMean(values: number[], expected: number, maxRelativeError: number): void {
  const error = (deviation(values) ?? NaN) / Math.sqrt(values.length);
  expect(error / expected).toBeLessThan(maxRelativeError);
  expect(Math.abs((mean(values) ?? NaN) - expected)).toBeLessThanOrEqual(5 * error);
}

function drawExactProcess(chance: Chance): Process {
  const steps = range(1 + chance.below(6)).map((index) => {
    const limit = chance.flip(0.6) ? 1 + chance.below(5) : 0;
    return {
      seconds: 1 + chance.below(60),
      limit,
      steady: limit === 0 && index > 0 && chance.flip(0.5),
      share: chance.flip(0.3) ? 0.2 + 0.8 * chance.uniform() : 1,
      back: chance.flip(0.3) ? 0.4 * chance.uniform() : 0,
      backTo: 1 + chance.below(index + 1),
      extraSeconds: chance.flip(0.2) ? 2 * chance.uniform() : 0,
    };
  });
  return processOf(steps);
}

/** Gives the steps without a limit a range, and one step conflicts. Without a rate, `resets` must change nothing, nor must a start without a batch. */
function addRangesAndConflicts({ steps }: Process, chance: Chance): Process {
  const merge = chance.below(steps.length);
  return processOf(
    steps.map((step, index) => ({
      ...step,
      spread: step.limit === 0 ? chance.uniform() : 0,
      resets: chance.flip(0.5),
      ...(index === merge && { back: 0.05 + 0.2 * chance.uniform(), conflictAgents: 4 + chance.below(12) }),
    })),
    { startSeconds: 3600 },
  );
}

describe('the formula', () => {
  it.each(range(trialCount(5, 15)))(
    'agrees with the engine on random process %i with ranges and conflicts',
    (seed) => {
      const chance = new Chance(seed, 'conflicts');
      const [process, agents] = [
        addRangesAndConflicts(drawExactProcess(chance), chance),
        1 + chance.below(20),
      ];
      expect(isExact(process)).toBe(true);
      const exact = exactThroughput(process, agents);
      expectMean(sample(process, agents, (1500 * 3600) / exact, 'settledThroughput'), exact, 0.015);
    },
  );

  it.each(range(trialCount(7, 20)))(
    'adds each agent’s start once to random batch %i, as the engine does',
    (seed) => {
      const chance = new Chance(seed, 'start');
      const agents = 1 + chance.below(20);
      const work = { tasks: agents * (1 + chance.below(10)), startSeconds: 1 + chance.below(600) };
      const timeOf = (process: Process): number => run(agents, writeProcess(process), 1e7).batchSeconds;
      const any = { ...addRangesAndConflicts(drawExactProcess(chance), chance), ...work };
      expect(timeOf(any) - timeOf({ ...any, startSeconds: 0 })).toBeCloseTo(work.startSeconds, 6);
      // Where nobody waits and no time varies, a batch reaches its bound.
      const steady = processOf(
        any.steps.map(({ seconds, extraSeconds }) => ({ seconds, extraSeconds, steady: true })),
        work,
      );
      expect(timeOf(steady)).toBeCloseTo((3600 * work.tasks) / upperBound(steady, agents), 6);
    },
  );

  it.each(range(trialCount(4, 10)))(
    'gives the capacity of random quota %i, which the engine uses up',
    (seed) => {
      const chance = new Chance(seed, 'quota');
      const quota = {
        rate: 50 + chance.below(100),
        uses: 1 + chance.below(30),
        rateSeconds: 3600,
        resets: true,
      };
      const process = processOf([{ ...quota, seconds: 10, back: 0.2, conflictAgents: 2 + chance.below(6) }]);
      const capacity = capacityPerHour(process.steps, 0, 6);
      expectMean(sample(process, 6, 3600 * Math.ceil(500 / capacity), 'settledThroughput'), capacity, 0.015);
    },
  );

  it.each(range(trialCount(10, 30)))('agrees with the engine on random process %i', (seed) => {
    const chance = new Chance(seed, 'process');
    const [process, agents] = [drawExactProcess(chance), 1 + chance.below(20)];
    expect(isExact(process)).toBe(true);
    const exact = exactThroughput(process, agents);
    expectMean(sample(process, agents, (1500 * 3600) / exact, 'settledThroughput'), exact, 0.015);
  });

  it.each([
    [1, 100],
    [500, 1],
    [990, 0.01],
    [999, 0.001],
  ])('equals the birth and death chain for a limit of %i, up to 1,000 agents', (limit, thinkSeconds) => {
    const process = processOf([{ seconds: thinkSeconds }, { seconds: 1, limit }]);
    for (const agents of [1, 2, 100, 500, 991, 1000]) {
      const logWeights = [0];
      for (let k = 1; k <= agents; k++)
        logWeights[k] = logWeights[k - 1] + Math.log((agents - k + 1) / thinkSeconds / Math.min(k, limit));
      const top = Math.max(...logWeights);
      const weights = logWeights.map((one) => Math.exp(one - top));
      const busy = weights.reduce((total, weight, k) => total + weight * Math.min(k, limit), 0);
      expect(
        exactThroughput(process, agents) / ((3600 * busy) / weights.reduce((a, b) => a + b)),
      ).toBeCloseTo(1, 9);
    }
  });

  it('gives N/(N + 5) of the capacity for six equal queues, and never falls for six wide ones', () => {
    const sixOf = (limit: number) => processOf(range(6).map(() => ({ seconds: 3600, limit })));
    expect(exactThroughput(sixOf(1), 1000)).toBeCloseTo(1000 / 1005, 10);
    const curve = range(1001).map((agents) => agents && exactThroughput(sixOf(170), agents));
    expect(range(1, 1001).filter((agents) => !(curve[agents] > curve[agents - 1]))).toEqual([]);
    expect(curve[1000]).toBeLessThan(1000 / 6);
  });

  it.each([
    ['a rate', processOf([{ rate: 5 }])],
    ['a steady time at a limit', processOf([{ steady: true, limit: 1 }])],
    ['a range at a limit', processOf([{ spread: 0.5, limit: 1 }])],
    ['arrivals', processOf([{}], { arrivalsPerHour: 1 })],
    ['a batch', processOf([{}], { tasks: 1 })],
    ['a hand-off', processOf([{}, {}], { handOffAfter: 1 })],
  ])('is not exact with %s', (_name, process) => expect(isExact(process)).toBe(false));
});

it('counts passes and capacities with skipping and rework', () => {
  const { steps } = processOf([{}, { seconds: 60, limit: 2, share: 0.5, back: 0.4 }, { rate: 30, uses: 3 }]);
  expect(passesPerTask(steps, 1)).toEqual([1.25, 0.625, 1]);
  expect(range(3).map((index) => capacityPerHour(steps, index, 1))).toEqual([Infinity, 192, 600]);
});

describe('after the warm-up', () => {
  it.each([2, 3, 12, 200])('a bucket of 200 in 5 h no longer flatters %i agents', (agents) => {
    const process = processOf([{ seconds: 60, rate: 200, rateSeconds: 18_000 }]);
    expect(drainSeconds(process, agents)).toBeCloseTo(200 / (agents / 60 - 200 / 18_000), 0);
    for (const perHour of sample(process, agents, 36_000, 'settledThroughput'))
      expect(perHour / 40).toBeCloseTo(1, 1);
  });

  it('only a bucket that limits is waited for', () => {
    const bucket = { seconds: 60, rate: 200, rateSeconds: 18_000 };
    expect(drainSeconds(processOf([bucket], { arrivalsPerHour: 30 }), 12)).toBe(0);
    expect(drainSeconds(processOf([bucket, { seconds: 600, limit: 1 }]), 12)).toBe(0);
    expect(drainSeconds(processOf([bucket], { tasks: 1000 }), 12)).toBe(0);
  });

  it('arrivals wait and stay as in an M/M/1 queue', () => {
    const process = processOf([{ seconds: 1 }], { arrivalsPerHour: 0.75 * 3600 });
    expectMean(sample(process, 1, 20_000, 'settledWaitSeconds'), 3, 0.03);
    expectMean(sample(process, 1, 20_000, 'settledTaskSeconds'), 4, 0.03);
  });

  it('a long step after the hand-off has filled', () => {
    const process = processOf([{ seconds: 10 }, { seconds: 5000 }], { handOffAfter: 1 });
    expectMean(sample(process, 2, 5000, 'settledThroughput'), 720, 0.015);
  });
});

it('runs that differ in one value share their draws', () => {
  const coding = (limit: number) =>
    processOf([{ seconds: 1200 }, { seconds: 240, limit: 1, back: 0.25 }, { seconds: 360, limit }]);
  const [before, after] = [3, 6].map((limit) => sample(coding(limit), 16, 100_000, 'settledThroughput'));
  const differences = before.map((value, seed) => after[seed] - value);
  expect(deviation(differences)).toBeLessThan(0.2 * (deviation(before) ?? NaN));
});
