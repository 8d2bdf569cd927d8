import { describe, expect, it } from 'vitest';
import { classifySteps } from '../../../../../src/engine/modules/architectures/teams/shared/structure.ts';
import {
  CONTAMINATED,
  OVERLOOKED,
  PROPAGATED,
  STATE_LOST,
} from '../../../../../src/engine/contract/results.ts';
import { record } from '../../../../../src/engine/open.ts';
import { successProbability, meanErrorRate } from '../../../../../src/engine/modules/tasks/success.ts';
import { withTasks } from '../../../../../src/extras/evidence/paper/runTasks.ts';
import { architectureScenario } from '../../../../../src/content/advisor/teamScenario.ts';
import { type ArchitectureId, benchmarks } from '../../../../../src/content/questions/architecture/paper.ts';
import { openTeam, runToEnd } from '../../../../helpers/teams.ts';

/** By default every attempt succeeds with probability 0.5. */
const run = (id: string, agents: number, environment: object, architecture: object, skill = 0.5) =>
  runToEnd(
    openTeam(id, {
      agents,
      population: { skill },
      environment: { limit: 500, steps: 8, difficulty: 0.5, spread: 0, tools: 1, ...environment },
      architecture: { handoffLoss: 0, tests: false, ...architecture },
    }),
  );

it.each(['centralized', 'pool'])('%s applies a live change of a common parameter', (id) => {
  const changed = openTeam(id, { architecture: { notes: true, handoffLoss: 0 } });
  changed.set('architecture.handoffLoss', 0.5);
  const results = runToEnd(changed);
  expect(results).toEqual(runToEnd(openTeam(id, { architecture: { notes: true, handoffLoss: 0.5 } })));
  expect(results).not.toEqual(runToEnd(openTeam(id, { architecture: { notes: true, handoffLoss: 0 } })));
});

it.each([0, 1, 2.5, 64, 65, 1000])('adds the logarithm of %d tools to the difficulty', (tools) => {
  const skill = 0.3 + 0.02 * Math.log2(Math.max(1, tools));
  expect(successProbability({ difficulty: 0.3, tools }, skill, 0)).toBeCloseTo(0.5, 12);
});

it('classifies steps by their place in the task graph', () => {
  const roles = (graph: number[][]): string => classifySteps(graph.map((needs) => ({ needs }))).join(' ');
  expect(roles([[]])).toBe('other');
  expect(roles([[], [0], [0], [1, 2]])).toBe('other parallel parallel other');
  expect(roles([[], [], [1], [0, 2]])).toBe('parallel other sequential sequential');
});

it('averages the error rate over a workload whose difficulty is clamped at 0', () => {
  let mean = 0;
  for (let i = 0.5; i < 900; i++)
    mean += (1 - successProbability({ difficulty: Math.max(0, i / 1000 - 0.25), tools: 4 }, 0.3, 0)) / 900;
  expect(meanErrorRate({ difficulty: 0.2, spread: 0.45 }, 4, 0.3)).toBeCloseTo(mean, 5);
});

describe('overlooked subtasks', () => {
  it.each([
    ['single', 1, {}, 30],
    ['single', 1, { again: 2 }, 9],
    ['independent', 2, {}, 9],
    ['decentralized', 2, {}, 9],
    ['centralized', 3, {}, 2.7],
  ])('%s with %i agents %j misses only what every reader misses', (id, agents, overrides, expected) => {
    const metrics = run(id, agents, { shape: 'apart' }, { overlook: 0.3, ...overrides });
    expect(Math.abs(metrics['architecture.overlooked'] - expected)).toBeLessThan(2);
  });

  it('are never more frequent than errors, and absent from sequential tasks', () => {
    expect(run('single', 1, { shape: 'apart' }, { overlook: 1 }, 1)['architecture.overlooked']).toBeLessThan(
      3,
    );
    expect(run('single', 1, { shape: 'chain', limit: 20 }, { overlook: 1 })['architecture.overlooked']).toBe(
      0,
    );
  });

  it.each(['single', 'chain', 'decentralized', 'hybrid'])('do not block later steps in %s', (id) => {
    const metrics = run(id, 2, { shape: 'fork-join', limit: 50 }, { overlook: 0.5, budget: 60 });
    expect(metrics['architecture.overlooked']).toBeGreaterThan(5);
    expect(metrics['environment.unnoticed'] + metrics['environment.allRight']).toBeCloseTo(100);
  });
});

it('concatenation lets each wrong result spoil a step, while a vote helps', () => {
  const oneAttemptEach = { tries: 'once', splitsBudget: false };
  const success = (overrides: object): number =>
    run('independent', 3, { steps: 1, limit: 2000 }, { ...oneAttemptEach, ...overrides })[
      'environment.allRight'
    ];
  expect(Math.abs(success({ contamination: 0.6 }) - 50 * 0.7 * 0.7)).toBeLessThan(3);
  expect(success({ voting: 'alike' })).toBeGreaterThan(53);
});

it('records the cause of each failed step', () => {
  const results = (id: ArchitectureId, overrides: object = {}): number[] => {
    const scenario = withTasks(architectureScenario(benchmarks[1], id), 30, 1);
    return [
      ...record({ ...scenario, architecture: { ...scenario.architecture, ...overrides } }).submissions.result,
    ];
  };
  expect(results('single')).toContain(OVERLOOKED);
  expect(results('centralized')).toEqual(expect.arrayContaining([STATE_LOST, PROPAGATED]));
  expect(results('independent', { contamination: 0.5 })).toContain(CONTAMINATED);
});
