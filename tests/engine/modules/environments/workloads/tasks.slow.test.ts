import { openWorld } from '../../../../../src/engine/open.ts';
import { describe, expect, it } from 'vitest';
import type { TasksState } from '../../../../../src/engine/modules/environments/workloads/tasks/state.ts';
import { layerState } from '../../../../../src/extras/evidence/layerState.ts';
import { metricValues, verdictOf } from '../../../../../src/engine/kernel/outcome.ts';
import { type Complexity, measureComplexity } from '../../../../../src/engine/modules/tasks/complexity.ts';
import { shapes } from '../../../../../src/engine/modules/tasks/shapes.ts';
import { countDependents, criticalPath } from '../../../../helpers/theory/taskGraph.ts';
import type { Step } from '../../../../../src/engine/contract/task.ts';
import { openTeam, runToEnd } from '../../../../helpers/teams.ts';
import { atOnce } from '../../../../../src/engine/contract/resumable.ts';

/** The metrics of a single agent on a workload. */
const runSingleAgent = (environment: object, overrides: object = {}) =>
  runToEnd(
    openTeam('single', {
      environment: { limit: 150, ...environment },
      architecture: { budget: 100, overlook: 0, ...overrides },
    }),
  );

describe('task parameters', () => {
  it('an error spoils the rest of a chain, but not parallel subtasks', () => {
    expect(runSingleAgent({ parallelShare: 1 })['environment.stepsRight']).toBeGreaterThan(
      runSingleAgent({ parallelShare: 0 })['environment.stepsRight'] + 5,
    );
  });

  it('more tools and higher difficulty lower accuracy', () => {
    expect(runSingleAgent({ tools: 64 })['environment.stepsRight']).toBeLessThan(
      runSingleAgent({ tools: 1 })['environment.stepsRight'] - 5,
    );
    expect(runSingleAgent({ difficulty: 0.7 })['environment.stepsRight']).toBeLessThan(
      runSingleAgent({ difficulty: 0.3 })['environment.stepsRight'] - 30,
    );
  });

  it('a difficulty spread correlates the steps of a task, so more tasks are entirely correct', () => {
    const { 'environment.allRight': allRight, 'environment.stepsRight': stepsRight } = runSingleAgent(
      { spread: 0, shape: 'apart' },
      { tests: false, contextTokens: 0, budget: 3.7 },
    );
    const spread = runSingleAgent(
      { spread: 0.45, shape: 'apart' },
      { tests: false, contextTokens: 0, budget: 3.7 },
    );
    expect(spread['environment.allRight'] - allRight).toBeGreaterThan(10);
    expect(spread['environment.stepsRight']).toBeLessThan(stepsRight);
  });

  it('longer steps take more time, and larger results more tokens', () => {
    const easy = { difficulty: 0, spread: 0, tools: 1, limit: 20 };
    expect(
      runSingleAgent({ ...easy, work: 3 })['architecture.timeWork'] /
        runSingleAgent({ ...easy, work: 1 })['architecture.timeWork'],
    ).toBeCloseTo(3, 0);
    expect(runSingleAgent({ ...easy, evidence: 3 })['environment.tokens']).toBeGreaterThan(
      runSingleAgent({ ...easy, evidence: 1 })['environment.tokens'] * 1.2,
    );
  });

  it('a deadline leaves steps undone', () => {
    const short = runSingleAgent({ deadlineSeconds: 5, steps: 8 });
    expect(short['architecture.endedByBell']).toBe(100);
    expect(short['environment.late']).toBe(0);
    expect(short['environment.stepsRight']).toBeLessThanOrEqual(50);
  });

  it('task values average 1 under every distribution', () => {
    const values = (valueLaw: string) =>
      runSingleAgent(
        { valueLaw, shape: 'apart', steps: 1, difficulty: 0, spread: 0, tools: 1, limit: 4000 },
        { testAlarms: 0 },
      );
    const equal = values('equal');
    expect(equal['environment.value']).toBeCloseTo(
      equal['environment.answered-tasks'] * (equal['environment.allRight'] / 100),
      6,
    );
    expect(values('exponential')['environment.value']).toBeGreaterThan(3800);
    expect(values('exponential')['environment.value']).toBeLessThan(4200);
    // A Pareto distribution with exponent 1.5 has infinite variance, so the sample mean converges slowly.
    expect(values('heavy')['environment.value']).toBeGreaterThan(2800);
  });

  it('regular arrivals shorten the wait and bursts lengthen it', () => {
    const load = { arrivals: 'poisson', meanSeconds: 10, shape: 'apart', steps: 4, limit: 400 };
    const smallBudget = { budget: 4 };
    const steady = runSingleAgent(load, smallBudget);
    expect(runSingleAgent({ ...load, arrivals: 'regular' }, smallBudget)['environment.seconds']).toBeLessThan(
      steady['environment.seconds'],
    );
    expect(runSingleAgent({ ...load, burst: 10 }, smallBudget)['environment.seconds']).toBeGreaterThan(
      steady['environment.seconds'] * 2,
    );
  });

  it('the same seed gives every team the same tasks', () => {
    const offered = (id: string) => {
      const team = openTeam(id, {
        environment: { valueLaw: 'heavy', shape: 'random', arrivals: 'regular', meanSeconds: 1, limit: 5 },
      });
      team.advance(4.5);
      const { open } = layerState<TasksState>(team, 'environment');
      return JSON.stringify([...open.values()].slice(0, 3));
    };
    expect(offered('single').slice(0, 2000)).toBe(offered('decentralized').slice(0, 2000));
  });
});

describe('complexity', () => {
  const step = (needs: readonly number[]): Step => ({
    needs,
    skill: 0,
    difficulty: 0.5,
    work: 1,
    tools: 1,
    evidence: 1,
  });
  const complexityOfGraph = (needs: readonly (readonly number[])[]): Complexity =>
    atOnce(measureComplexity(needs.map(step), () => 0.5));

  it('has depth and coupling of 0 for independent steps and 1 for a chain', () => {
    expect(complexityOfGraph([[], [], [], []])).toMatchObject({ depth: 0, coupling: 0 });
    expect(complexityOfGraph([[], [0], [1], [2]])).toMatchObject({ depth: 1, coupling: 1 });
    // A diamond: three levels of four steps, five of six pairs ordered.
    expect(complexityOfGraph([[], [0], [0], [1, 2]]).depth).toBeCloseTo(2 / 3, 12);
    expect(complexityOfGraph([[], [0], [0], [1, 2]]).coupling).toBeCloseTo(5 / 6, 12);
  });

  it('has one bit of uncertainty when skill equals difficulty', () => {
    expect(complexityOfGraph([[]]).uncertainty).toBeCloseTo(1, 12);
    expect(complexityOfGraph([[], [0]]).overall).toBeCloseTo(1, 12);
  });

  it('is constant during a run, and falls as decomposability rises', () => {
    const complexityAt = (parallelShare: number) =>
      runSingleAgent({ parallelShare, steps: 10, limit: 5 })['environment.complexity'];
    expect(complexityAt(0)).toBeGreaterThan(complexityAt(0.5));
    expect(complexityAt(0.5)).toBeGreaterThan(complexityAt(1));
    const team = () => openTeam('single', { environment: { shape: 'random' } });
    expect(runToEnd(team())['environment.complexity']).toBe(metricValues(team())['environment.complexity']);
  });

  it('counts dependent steps and the critical path', () => {
    expect([...countDependents([[], [0], [0], [1, 2]].map(step))]).toEqual([3, 1, 1, 0]);
    expect(
      criticalPath(
        shapes.chain({ steps: 5, parallelShare: 0, width: 1, density: 0 }, undefined as never).map(step),
      ),
    ).toBe(5);
  });
});

describe('bad input', () => {
  const parse =
    (environment: object, architecture: object = {}) =>
    () =>
      openTeam('single', { environment, architecture });

  it.each([
    [
      'a cycle',
      { shape: 'given', given: '{"tasks": [{"steps": [{"needs": [1]}, {"needs": [0]}]}]}' },
      /need each other; expected steps without a cycle/,
    ],
    ['negative work', { shape: 'given', given: '{"tasks": [{"steps": [{"work": -2}]}]}' }, /work/],
    ['no steps', { shape: 'given', given: '{"tasks": [{"steps": []}]}' }, /steps/],
    ['truncated JSON', { shape: 'given', given: '{"tasks": [{"steps": [{}' }, /given/],
    ['zero work', { work: 0 }, /environment\.work/],
    ['a share above 1', { parallelShare: 1.5 }, /environment\.parallelShare/],
  ])('%s is refused with the name of the field', (_, environment, message) => {
    expect(parse(environment)).toThrow(message);
  });

  it('a budget of 0 or less is refused with the name of the field', () => {
    expect(parse({}, { budget: 0 })).toThrow(/architecture\.budget/);
    expect(parse({}, { budget: -5 })).toThrow(/architecture\.budget/);
  });

  const openWithTasks = (tasks: object[], overrides: object = {}) =>
    openTeam('decentralized', {
      environment: { shape: 'given', given: JSON.stringify({ tasks }), limit: 0, ...overrides },
    });

  it.each([
    [[{ steps: [{ skill: 7 }] }], 'Step 1 of task 1 requires skill 7; the population has only skill 0.'],
    [
      [{ steps: [{}] }, { name: 'soup', steps: [{}, { skill: 900 }] }],
      'Step 2 of soup requires skill 900; the population has only skill 0.',
    ],
    [
      [{ steps: [{ difficulty: 10 }, { needs: [0] }] }],
      /^No agent can solve step 1 of task 1: its difficulty is 10\.00, and the highest skill is \d\.\d\d\.$/,
    ],
  ])('an unsolvable task file fails immediately with a reason: %j', (tasks, message) => {
    for (const arrivals of ['one', 'poisson']) {
      const team = openWithTasks(tasks, { arrivals });
      const first = verdictOf(team);
      expect(first).toMatchObject({ state: 'failed', text: expect.stringMatching(message) });
      team.advance(1000);
      expect(team.events).toBe(0);
      expect(team.verdict).toBeNull();
    }
  });

  it('a file with one unsolvable task still runs the others', () => {
    const team = openWithTasks([{ steps: [{ difficulty: 10 }] }, { steps: [{ difficulty: 0 }] }], {
      limit: 6,
    });
    expect(runToEnd(team)['environment.stepsRight']).toBe(50);
  });

  it('an endless stream of unsolvable tasks fails with a reason', () => {
    const team = openTeam('centralized', {
      environment: { difficulty: 1, spread: 0, limit: 0 },
      population: { skill: 0.05 },
      architecture: { budget: 20 },
    });
    team.advance(10_000, 1e6, () => verdictOf(team).state !== 'running');
    expect(verdictOf(team)).toMatchObject({
      state: 'failed',
      text: expect.stringMatching(/step 1 of task 1 has difficulty 1\.00 .* skill is 0\.05/),
    });
    expect(team.now).toBeLessThan(10_000);
  });

  it('a scenario without an architecture refuses its tasks and does not hang', () => {
    const { architecture: _, ...withoutTeam } = openTeam('single').scenario;
    const world = openWorld(withoutTeam);
    world.advance(100);
    expect(world.events).toBeLessThan(1000);
  });
});
