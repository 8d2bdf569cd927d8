import { describe, expect, it } from 'vitest';
import { openTeam, runToEnd } from '../../../../helpers/teams.ts';
import { trialCount } from '../../../../helpers/sample.ts';

const tests = false;

describe('allocation among specialists', () => {
  const runWithAllocation = (giving: string, limit = 200, misrouting = 0) =>
    runToEnd(
      openTeam('centralized', {
        agents: 13,
        environment: { limit, steps: 6, parallelShare: 1 },
        population: { id: 'specialists' },
        architecture: { giving, misrouting, tests },
      }),
    );

  it('by skill or by bids beats first-available, and bids cost more tokens', () => {
    const [turn, skill, bids] = ['turn', 'skill', 'bids'].map((giving) => runWithAllocation(giving));
    expect(skill['environment.stepsRight']).toBeGreaterThan(turn['environment.stepsRight'] + 15);
    expect(Math.abs(bids['environment.stepsRight'] - skill['environment.stepsRight'])).toBeLessThan(5);
    expect(bids['environment.tokens']).toBeGreaterThan(skill['environment.tokens'] * 1.5);
  });

  it('by skill is no better than first-available if the orchestrator guesses among three skills', () => {
    const stepsRight = (giving: string, misrouting: number) =>
      runWithAllocation(giving, 200, misrouting)['environment.stepsRight'];
    expect(Math.abs(stepsRight('skill', 2 / 3) - stepsRight('turn', 0))).toBeLessThan(5);
    expect(stepsRight('skill', 1)).toBeLessThan(stepsRight('turn', 0) - 10);
    expect(stepsRight('turn', 1)).toBe(stepsRight('turn', 0));
  });

  it('by track record learns to come close to allocation by known skill', () => {
    const [early, late] = [20, 200].map(
      (limit) => runWithAllocation('learned', limit)['environment.stepsRight'],
    );
    expect(late).toBeGreaterThan(early + 5);
    expect(runWithAllocation('skill')['environment.stepsRight'] - late).toBeLessThan(10);
  });

  it('also helps in a worker pool, which allocates whole tasks', () => {
    const accuracyWith = (dispatch: string) =>
      runToEnd(
        openTeam('pool', {
          agents: 12,
          environment: { limit: 200, steps: 1 },
          population: { id: 'specialists' },
          architecture: { dispatch, tests },
        }),
      )['environment.stepsRight'];
    expect(accuracyWith('able')).toBeGreaterThan(accuracyWith('learned'));
    expect(accuracyWith('learned')).toBeGreaterThan(accuracyWith('free') + 5);
  });
});

describe('dishonest agents', () => {
  const vote = (voting: string, colluding: boolean) =>
    runToEnd(
      openTeam('independent', {
        agents: 9,
        environment: { limit: 100, steps: 4, parallelShare: 1 },
        population: { skill: 0.8, dishonest: 0.55, colluding },
        architecture: { voting, tests, budget: 60 },
      }),
    )['environment.stepsRight'];

  it('win a majority vote by colluding, but not a vote weighted by reputation', () => {
    expect(vote('alike', true)).toBeLessThan(50);
    expect(vote('record', true)).toBeGreaterThan(80);
  });

  it('are outvoted by an honest minority if they do not collude', () => {
    expect(vote('alike', false)).toBeGreaterThan(80);
  });
});

describe('selfish agents', () => {
  const runWithIncentive = (incentive: string, selfish = 1) =>
    runToEnd(
      openTeam('centralized', {
        agents: 7,
        environment: { limit: trialCount(300, 800), steps: 6, parallelShare: 1 },
        population: { skill: 0.8, selfish },
        architecture: { incentive },
      }),
    );

  it('reduce their effort under a wage or an equal share, less so under difference or Shapley rewards', () => {
    const [wage, team, difference, shapley] = ['wage', 'team', 'difference', 'shapley'].map((incentive) =>
      runWithIncentive(incentive),
    );
    for (const freeRiding of [wage, team]) {
      expect(freeRiding['architecture.effort']).toBeLessThan(40);
      expect(difference['architecture.effort']).toBeGreaterThan(freeRiding['architecture.effort'] + 15);
      expect(shapley['architecture.effort']).toBeGreaterThan(freeRiding['architecture.effort'] + 15);
      expect(difference['environment.stepsRight']).toBeGreaterThan(freeRiding['environment.stepsRight']);
    }
  });

  it('are the only ones that reduce their effort', () => {
    expect(runWithIncentive('wage', 0)['architecture.effort']).toBe(100);
  });
});
