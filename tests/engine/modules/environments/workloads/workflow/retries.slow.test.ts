import { describe, expect, it } from 'vitest';
import type { Workflow } from '../../../../../../src/engine/contract/workflow.ts';
import { metricValues } from '../../../../../../src/engine/kernel/outcome.ts';
import type { Settings } from '../../../../../../src/engine/modules/environments/workloads/workflow/params.ts';
import type { Run } from '../../../../../../src/engine/modules/environments/workloads/workflow/simulate.ts';
import { openWorld } from '../../../../../../src/engine/open.ts';
import { partAccuracy } from '../../../../../../src/engine/contract/retryRule.ts';
import { scenarioOf, simulate, to, workflowOf } from './helpers.ts';

const RUNS = 131 * 100;
const check = { catches: 0.8, falseRejections: 0.1 };
const perfect = { catches: 1, falseRejections: 0 };
const backTo = (target: string, atMost = 2, onward = 'end') => [
  { to: [target], ifRejected: true, atMost },
  { to: [onward] },
];

/** Within three standard errors of independent runs. */
function expectSuccess(workflow: Workflow, settings: Partial<Settings>, percent: number, runs = RUNS): void {
  const right = simulate(workflow, settings, runs).filter(({ outcome }) => outcome === 'right');
  const margin = 3 * Math.sqrt((percent * (100 - percent)) / runs);
  expect(Math.abs((100 * right.length) / runs - percent)).toBeLessThan(margin);
}

const worker = { copies: 'width', work: 'total', accuracy: 0.6, next: to('reviewer') } as const;
const pair = workflowOf({ worker, reviewer: { check, next: backTo('worker') } });
const tested = workflowOf({ worker, reviewer: { check: perfect, next: backTo('worker', 4) } });
const team = workflowOf({
  planner: { accuracy: 0.9, next: to('worker') },
  worker,
  reviewer: pair.nodes.reviewer,
});
const tenSteps = workflowOf({
  ...Object.fromEntries(
    Array.from({ length: 10 }, (_, i) => [`s${i}`, { accuracy: 0.95, next: to(i < 9 ? `s${i + 1}` : 'r') }]),
  ),
  r: { check, next: backTo('s0') },
});

it.each([
  ['a perfect check with four retries', tested, {}, 80.19],
  ['one worker', pair, {}, 71.09],
  ['one worker on tasks that vary', pair, { correlation: 0.75 }, 71.09],
  ['ten steps that are reviewed at the end', tenSteps, {}, 72.14],
  ['a team of width 4', team, { width: 4 }, 67.5],
  ['a team of width 16', team, { width: 16 }, 68.61],
  ['a team on tasks that vary', team, { width: 4, correlation: 0.5 }, 67.96],
  ['the same with fresh retries', team, { width: 4, correlation: 0.5, retry: 'fresh' as const }, 77.06],
  ['a team whose retries mend more', team, { width: 4, retrySuccess: 1.5 }, 81.15],
])('gives the exact success of %s', (_, workflow, settings, percent) =>
  expectSuccess(workflow, settings, percent),
);

it('changes no result at a retry success of 0', () => expectSuccess(pair, { retrySuccess: 0 }, 60, 2000));

it('averages a part’s accuracy over all jobs', () => {
  expect(partAccuracy(0.64, 0, 2, Math.pow)).toBeCloseTo(0.8, 12);
  // At a correlation of a third, an accuracy of 50% is uniform over the jobs, and the mean of √p is 2/3.
  expect(partAccuracy(0.5, 1 / 3, 2, Math.pow)).toBeCloseTo(2 / 3, 6);
});

it('makes first attempts in a new round that no rejection has caused', () => {
  const twoRounds = workflowOf({
    plan: { accuracy: 0.5, next: to('work') },
    work: { accuracy: 1, next: to('review') },
    review: { check: perfect, next: backTo('work', 1, 'again') },
    again: { next: [{ to: ['plan'], p: 1, atMost: 1 }, { to: ['end'] }] },
  });
  const runs = simulate(twoRounds, { retrySuccess: 0 }, 500);
  const plans = runs.map(({ visits }) => visits.filter(({ node }) => node === 1));
  // A retry that mends and spoils nothing could not make a wrong plan after a right one.
  expect(plans.some(([first, second]) => !first.verdict?.made?.get(0) && second.verdict?.made?.get(0))).toBe(
    true,
  );
});

describe('separate tasks', () => {
  const step = (accuracy: number, next: string) => ({ copies: 'width', accuracy, next: to(next) }) as const;
  const shareRight = (runs: Run[]) =>
    runs.reduce((sum, { tasks }) => sum + (tasks ? tasks.right / tasks.all : 0), 0) / runs.length;

  it('each have their own difficulty', () => {
    const tasks = workflowOf({ a: step(0.9, 'end') });
    expectSuccess(tasks, { width: 8, correlation: 0.5 }, 100 * 0.9 ** 8, 4000);
  });

  it('keep their difficulty and their input from step to step', () => {
    const twoSteps = workflowOf({ a: step(0.8, 'b'), b: step(0.8, 'end') });
    expect(shareRight(simulate(twoSteps, { width: 20 }, 1000))).toBeCloseTo(0.64, 2);
    // Both attempts are right with probability a² + correlation · a(1 − a).
    expect(shareRight(simulate(twoSteps, { width: 20, correlation: 0.5 }, 1000))).toBeCloseTo(0.72, 2);
  });

  it('go back several steps one by one, unless a step between has joined them', () => {
    const review = { check: perfect, next: backTo('a', 1) };
    const runs = simulate(
      workflowOf({ a: step(0.8, 'b'), b: step(1, 'review'), review }),
      { width: 20 },
      500,
    );
    for (const { visits } of runs.filter((run) => run.visits.length > 4)) {
      const rejects = visits[3].verdict?.rejects;
      expect([visits[4].copies, visits[5].copies]).toEqual([rejects, rejects]);
    }
    expect(shareRight(runs)).toBeCloseTo(0.8 + 0.2 * 0.5 * 0.8, 2);
    const join = { accuracy: 1, next: to('b') };
    const joined = workflowOf({ a: step(0.5, 'join'), join, b: step(0.5, 'review'), review });
    const [{ visits }] = simulate(joined, { width: 20 }, 1);
    expect(visits.slice(5, 8).map(({ copies }) => copies)).toEqual([20, 1, 20]);
  });

  it('are reported with the cost of each that is right', () => {
    const tasks = workflowOf({ a: { ...step(0.75, 'end'), output: 1e6, seconds: 1 } });
    const world = openWorld(scenarioOf(tasks, 20, { limit: 262, outputPrice: 3 }));
    world.advance(1000);
    const metrics = metricValues(world);
    expect(metrics['environment.tasks-right']).toBeCloseTo(75, 0);
    expect(metrics['environment.cost-per-task']).toBeCloseTo(4, 1);
  });
});
