import { describe, expect, it } from 'vitest';
import { openTeam, runToEnd, TEAM_DESIGNS } from '../../../../helpers/teams.ts';

const run = (id: string, architecture: object, environment: object = {}, agents = 4) =>
  runToEnd(
    openTeam(id, {
      agents,
      population: { skill: 0.9 },
      environment: { steps: 6, difficulty: 0.45, parallelShare: 0.6, ...environment },
      architecture: { budget: 5000, tests: false, ...architecture },
    }),
  );

describe.each(TEAM_DESIGNS)('stopping rule of %s', (id) => {
  it.each([true, false])('a deadline or budget that does not bind changes nothing (tests: %s)', (tests) => {
    const unlimited = run(id, { tests });
    expect(run(id, { tests }, { deadlineSeconds: 120 })).toEqual(unlimited);
    expect(run(id, { tests, budget: 500 })).toEqual(unlimited);
  });

  it('makes exactly the declared attempts at a step that always fails its tests', () => {
    const rejectAll = { tests: true, testCatches: 1, testAlarms: 1 };
    for (const attempts of [1, 2, 5]) {
      const metrics = run(id, { ...rejectAll, attempts }, { steps: 1 });
      expect(metrics['architecture.timeFirstAttempts']).toBeCloseTo(1, 9);
      expect(metrics['architecture.timeRework']).toBeCloseTo(attempts - 1, 9);
    }
  });

  it('repeats until the budget is spent if asked to', () => {
    for (const budget of [40, 80]) {
      const tokens = run(id, { tries: 'all', budget })['environment.tokens'];
      expect(tokens).toBeGreaterThan(0.85 * budget * 1000);
      expect(tokens).toBeLessThanOrEqual(budget * 1000);
    }
  });
});

it('by default Independent is the cheapest team and Hybrid the most expensive', () => {
  const turns = ['single', 'independent', 'centralized', 'decentralized', 'hybrid'].map(
    (id) => run(id, {})['architecture.agentTurns'],
  );
  expect(turns).toEqual(turns.toSorted((a, b) => a - b));
});

// Reserving only a share of a step per worker let redos use up the time that the final step needed.
it('redos leave time for the steps that wait for them, so spare workers do no harm', () => {
  const workload = { steps: 12, parallelShare: 1, difficulty: 0.3, deadlineSeconds: 8, limit: 200 };
  for (const agents of [5, 6, 7, 10]) {
    const metrics = run('centralized', { budget: 30 }, workload, agents);
    expect(metrics['architecture.failedByDeadline'], `${agents} agents`).toBe(0);
    expect(metrics['environment.allRight'], `${agents} agents`).toBeGreaterThan(55);
  }
});
