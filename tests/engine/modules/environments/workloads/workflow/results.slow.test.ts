import { describe, expect, it } from 'vitest';
import type { Branch, Workflow, WorkflowNode } from '../../../../../../src/engine/contract/workflow.ts';
import type { Settings } from '../../../../../../src/engine/modules/environments/workloads/workflow/params.ts';
import { simulate, to, workflowOf } from './helpers.ts';

const RUNS = 6000;
const check = { catches: 0.8, falseRejections: 0.1 };
const backTo = (target: string, onward = 'end', atMost = 2): Branch[] => [
  { to: [target], ifRejected: true, atMost },
  { to: [onward] },
];

/** With fresh retries, within four standard errors of independent runs. */
function expectSuccess(workflow: Workflow, settings: Partial<Settings>, percent: number): void {
  const right = simulate(workflow, { retry: 'fresh', ...settings }, RUNS).filter(
    ({ outcome }) => outcome === 'right',
  );
  const margin = 4 * Math.sqrt((percent * (100 - percent)) / RUNS);
  expect(Math.abs((100 * right.length) / RUNS - percent)).toBeLessThan(margin);
}

const tenSteps = (last: string): Record<string, WorkflowNode> =>
  Object.fromEntries(
    Array.from({ length: 10 }, (_, i) => [`s${i}`, { accuracy: 0.95, next: to(i < 9 ? `s${i + 1}` : last) }]),
  );

const team = workflowOf({
  planner: { accuracy: 0.9, seconds: 1, next: to('worker') },
  worker: { copies: 'width', work: 'total', accuracy: 0.6, seconds: 2, output: 100, next: to('reviewer') },
  reviewer: { check, seconds: 1, input: { per: { 'worker.output': 1 } }, next: backTo('worker') },
});
const best = workflowOf({ a: { copies: 5, work: 'best', accuracy: 0.7, next: to('b') }, b: { check } });
const divided = workflowOf({ a: { copies: 'width', work: 'total', accuracy: 0.6 } });

describe.each([
  ['ten steps', workflowOf(tenSteps('end')), 1, 59.87, 86.21],
  ['ten steps, reviewed', workflowOf({ ...tenSteps('r'), r: { check, next: backTo('s0') } }), 1, 83.1, 88.98],
  ['a vote of five', workflowOf({ a: { copies: 5, work: 'vote', accuracy: 0.7 } }), 1, 83.69, 71.86],
  ['the best of five', best, 1, 91.11, 82.49],
  ['a job divided by 16', divided, 16, 60, 60],
  ['a team of width 1', team, 1, 74.87, 70.65],
  ['a team of width 4', team, 4, 80.16, 77.06],
  ['a team of width 16', team, 16, 81.07, 79.56],
])('%s', (_, workflow, width, alike, varied) => {
  it('has its exact success on equally hard tasks', () => expectSuccess(workflow, { width }, alike));
  it('has its exact success on tasks that vary', () =>
    expectSuccess(workflow, { width, correlation: 0.5 }, varied));
});

/** The success of one step with accuracy `a` under `check`. The last attempt counts whatever the verdict. */
const reviewed = (a: number, retries: number): number =>
  retries === 0 ? a : 0.9 * a + (0.1 * a + 0.8 * (1 - a)) * reviewed(a, retries - 1);

describe('parallel branches', () => {
  const fork = (join: WorkflowNode): Workflow => ({
    ...workflowOf({
      start: { next: to('a', 'b') },
      a: { accuracy: 0.8, next: to('z') },
      b: { accuracy: 0.7, next: to('z') },
      z: { join: ['a', 'b'], ...join },
    }),
    joins: 'inclusive',
  });

  it('must all be right', () => expectSuccess(fork({}), {}, 56));

  it('are redone together', () => {
    const next = [{ to: ['a', 'b'], ifRejected: true, atMost: 2 }, { to: ['end'] }];
    expectSuccess(fork({ check, next }), {}, 100 * reviewed(0.56, 2));
  });

  it('keep the error of a branch that is not redone', () =>
    expectSuccess(fork({ check, next: backTo('a') }), {}, 70 * reviewed(0.8, 2)));
});

it('gives a second check what the first has passed', () => {
  const workflow = workflowOf({
    a: { accuracy: 0.6, next: to('first') },
    first: { check, next: backTo('a', 'second', 1) },
    second: { check, next: [{ to: ['end'], ifRejected: true }, { to: ['end'] }] },
  });
  // The second check gives up on what it rejects, also if that is right.
  expectSuccess(workflow, {}, 90 * reviewed(0.6, 1));
});

it('lets two checks in a row share one branch', () => {
  const workflow = workflowOf({
    a: { accuracy: 0.6, next: to('first') },
    first: { check, next: to('second') },
    second: { check, next: backTo('a', 'end', 1) },
  });
  const passes = { right: 0.6 * 0.9 * 0.9, wrong: 0.4 * 0.2 * 0.2 };
  expectSuccess(workflow, {}, 100 * (passes.right + (1 - passes.right - passes.wrong) * 0.6));
});

it('keeps its results under a provider’s queue, which only adds time', () => {
  const [free, queued] = [0, 2].map((concurrency) => simulate(team, { width: 4, concurrency }, 200));
  expect(queued.map(({ outcome }) => outcome)).toEqual(free.map(({ outcome }) => outcome));
  for (const { visits, seconds } of queued) {
    const waves = visits.filter(({ node }) => node === 2).map(({ copies }) => Math.ceil(copies / 2));
    expect(seconds).toBe(1 + waves.reduce((sum, count) => sum + 2 * count + 1, 0));
  }
});

it('has no right result in a run that a provider’s rejections fail', () => {
  const runs = simulate(team, { width: 4, concurrency: 2, whenFull: 'reject', maxRetries: 0 }, 20);
  expect(runs.filter(({ hasFailed, outcome }) => hasFailed && !outcome)).toHaveLength(20);
});

it('redoes only rejected parts, and the check still reads all of them', () => {
  const reworked = simulate(team, { width: 8 }, 200).filter(({ visits }) => visits.length > 4);
  expect(reworked.length).toBeGreaterThan(50);
  for (const { visits, calls } of reworked) {
    expect(visits[4].copies).toBe(visits[3].verdict?.rejects);
    expect(calls[visits[5].firstCall].input).toBe(800);
  }
});

it('gives a divided job the same result at every width, so that its curve is level', () => {
  const [narrow, wide] = [1, 32].map((width) =>
    simulate(divided, { width, correlation: 0.5 }, 300).map(({ outcome }) => outcome),
  );
  expect(wide).toEqual(narrow);
});
