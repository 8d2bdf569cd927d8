import { describe, expect, it } from 'vitest';
import { splitTime } from '../../../../../../src/engine/modules/environments/workloads/workflow/criticalPath.ts';
import { expectedSeconds } from '../../../../../../src/engine/modules/environments/workloads/workflow/expected.ts';
import type { Settings } from '../../../../../../src/engine/modules/environments/workloads/workflow/params.ts';
import { patterns } from '../../../../../../src/engine/contract/workflowPatterns.ts';
import { planWorkflow } from '../../../../../../src/engine/modules/environments/workloads/workflow/plan.ts';
import type { Run } from '../../../../../../src/engine/modules/environments/workloads/workflow/simulate.ts';
import { settingsWith, simulate, tangled, to, workflowOf } from './helpers.ts';

const RUNS = 2000;
const sum = (values: readonly number[]): number => values.reduce((a, b) => a + b, 0);
const harmonic = (n: number): number => sum(Array.from({ length: n }, (_, i) => 1 / (i + 1)));
const timesOf = (runs: readonly Run[]): number[] => runs.map(({ seconds }) => seconds);
const fanOut = workflowOf({ worker: { copies: 'width', seconds: 2, input: 700, output: 300 } });

/** Within four standard errors. */
function expectMean(values: readonly number[], expected: number): void {
  const mean = sum(values) / values.length;
  const error = Math.sqrt(sum(values.map((value) => (value - mean) ** 2))) / values.length;
  expect(Math.abs(mean - expected), `${mean} against ${expected}`).toBeLessThanOrEqual(4 * error + 1e-9);
}

describe('the time of a run', () => {
  it.each([1, 4, 16])('is m·H(N) for %i exponential calls, all but m of it for the slowest', (width) => {
    const runs = simulate(fanOut, { width, variation: 1 }, RUNS);
    expectMean(timesOf(runs), 2 * harmonic(width));
    expectMean(
      runs.map((run) => splitTime(run).slowest),
      2 * (harmonic(width) - 1),
    );
  });

  it('is m·((N − c)/c + H(c)) on c slots, and the excess over m·H(N) is queueing', () => {
    const runs = simulate(fanOut, { width: 16, concurrency: 4, variation: 1 }, RUNS);
    const expected = 2 * (12 / 4 + harmonic(4));
    expectMean(timesOf(runs), expected);
    expectMean(
      runs.map((run) => splitTime(run).queueing),
      expected - 2 * harmonic(16),
    );
  });

  it.each([4, 5, 8, 9])('is ⌈N/c⌉·t for %i constant calls', (width) => {
    expect(timesOf(simulate(fanOut, { width, concurrency: 4 }))).toEqual([2 * Math.ceil(width / 4)]);
  });

  it('has (1 − pᵏ)/(1 − p) passes of a loop, all but one of them repeats', () => {
    const loop = workflowOf({
      draft: { seconds: 1, next: [{ to: ['draft'], p: 0.6, atMost: 3 }, { to: ['end'] }] },
    });
    const runs = simulate(loop, {}, RUNS);
    const passes = (1 - 0.6 ** 4) / (1 - 0.6);
    expectMean(timesOf(runs), passes);
    expectMean(
      runs.map((run) => splitTime(run).repeats),
      passes - 1,
    );
    expect(Math.max(...timesOf(runs))).toBe(4);
  });

  it.each(['steps', 'eager'] as const)('keeps Brent’s bounds with the schedule "%s"', (schedule) => {
    const workflow = tangled(schedule, 0);
    const modelsOnly = {
      ...workflow,
      nodes: { ...workflow.nodes, search: { seconds: 1, next: to('rank') } },
    };
    const spans = timesOf(simulate(modelsOnly, { width: 9, variation: 1 }, 200));
    for (const [i, run] of simulate(modelsOnly, { width: 9, variation: 1, concurrency: 3 }, 200).entries()) {
      const work = sum(run.calls.map(({ seconds }) => seconds));
      expect(run.seconds).toBeGreaterThanOrEqual(Math.max(work / 3, spans[i]) - 1e-9);
      expect(run.seconds).toBeLessThanOrEqual(work / 3 + spans[i] + 1e-9);
    }
  });

  it('lets the last of K tokens start at (K − B)/r', () => {
    const [run] = simulate(fanOut, { width: 12, tokensPerMinute: 30_000, burst: 3500 });
    expect(run.seconds - 2).toBeCloseTo((12_000 - 3500) / 500, 9);
  });

  it('starts a call that is larger than the bucket when the bucket is full', () => {
    expect(simulate(fanOut, { width: 2, tokensPerMinute: 6000, burst: 400 })[0].seconds).toBeCloseTo(
      10 + 2,
      9,
    );
  });

  it('of 3 s beside 1 s + 1 s is 4 s in steps and 3 s when eager', () => {
    const nodes = {
      start: { next: to('long', 'a') },
      long: { seconds: 3 },
      a: { seconds: 1, next: to('b') },
      b: { seconds: 1 },
    };
    expect(timesOf([...simulate({ nodes }), ...simulate({ nodes, schedule: 'eager' })])).toEqual([4, 3]);
  });

  it('includes p + p² further attempts, and a run fails with probability p³', () => {
    const runs = simulate(workflowOf({ call: { seconds: 1, failure: { p: 0.5, wait: 2 } } }), {}, RUNS);
    expectMean(timesOf(runs), 1 + 0.5 * (2 + 1) + 0.25 * (4 + 1));
    expectMean(
      runs.map(({ hasFailed }) => Number(hasFailed)),
      0.125,
    );
  });
});

describe('the formula', () => {
  const limits: Partial<Settings>[] = [
    { width: 7, variation: 1 },
    { width: 7, variation: 1, concurrency: 3 },
    { width: 7, concurrency: 3 },
  ];

  it.each(Object.entries(patterns))('gives the mean time of the pattern "%s"', (_, pattern) => {
    for (const changes of limits)
      expectMean(
        timesOf(simulate(pattern, changes, 1000)),
        expectedSeconds(planWorkflow(pattern), settingsWith(changes)),
      );
  });

  it.each<Partial<Settings>>([
    { variation: 0.5 },
    { failureRate: 0.1 },
    { tokensPerMinute: 1000 },
    { concurrency: 2, whenFull: 'reject' },
  ])('is not given with %o', (changes) => {
    expect(expectedSeconds(planWorkflow(fanOut), settingsWith({ width: 4, ...changes }))).toBeNaN();
  });
});

describe('the parts of the time', () => {
  const cases = (['steps', 'eager'] as const).flatMap((schedule) =>
    (['queue', 'reject'] as const).map((whenFull) => ({ schedule, whenFull })),
  );

  it.each(cases)('add up in every served run: %o', ({ schedule, whenFull }) => {
    const limits = { concurrency: 3, tokensPerMinute: 40_000, burst: 2000, maxRetries: 4, whenFull };
    const runs = simulate(tangled(schedule), { width: 8, variation: 0.7, ...limits }, 300);
    const served = runs.filter(({ hasFailed }) => !hasFailed);
    expect(served.length).toBeGreaterThan(30);
    for (const run of served) expect(sum(Object.values(splitTime(run)))).toBeCloseTo(run.seconds, 6);
  });

  it('are 0 without their cause', () => {
    const runs = simulate(patterns.chain, { width: 5, variation: 1, concurrency: 1 }, 50);
    for (const run of runs)
      expect(splitTime(run)).toMatchObject({ slowest: 0, queueing: 0, retries: 0, repeats: 0 });
  });

  it('count as queueing what a run saves without the limit', () => {
    const settings = { width: 10, variation: 0.6, failureRate: 0.02 };
    const free = simulate(patterns.orchestrator, settings, 50);
    for (const [i, run] of simulate(patterns.orchestrator, { ...settings, concurrency: 3 }, 50).entries())
      expect(splitTime(run).queueing).toBeCloseTo(run.seconds - free[i].seconds, 9);
  });
});
