import { describe, expect, it } from 'vitest';
import { openTeam, runToEnd } from '../../../helpers/teams.ts';
import { openWorld } from '../../../../src/engine/open.ts';

/** Runs a team on one-step tasks that each attempt gets right with probability 0.7. */
function runTeam(id: string, sameError: number, remedy?: object) {
  const { scenario } = openTeam(id, {
    environment: { limit: 300, steps: 1, difficulty: 0.5, spread: 0, tools: 1 },
    population: { skill: 0.5 + Math.log(0.7 / 0.3) / 8 },
    architecture: {
      tests: false,
      sameError,
      handoffLoss: 0,
      ...(id === 'single' ? { tries: 'once', budget: 1000 } : { budget: 10 }),
    },
  });
  return runToEnd(openWorld(remedy ? { ...scenario, remedies: [{ id: 'copies', ...remedy }] } : scenario));
}

describe('majority voting', () => {
  it('over three samples matches the closed form and triples the token cost', () => {
    const [one, three] = [runTeam('single', 1), runTeam('single', 1, { copies: 3 })];
    const [p, standardError] = [0.7 ** 3 + 3 * 0.7 ** 2 * 0.3, Math.sqrt(0.25 / 300)];
    expect(Math.abs(three['environment.stepsRight'] / 100 - p)).toBeLessThan(3 * standardError);
    expect(three['remedies.0.tries']).toBe(3);
    // Nothing checks the result, so every wrong vote goes unnoticed.
    expect(three['environment.unnoticed']).toBeCloseTo(100 - three['environment.stepsRight'], 8);
    expect(three['architecture.tokensWork'] / one['architecture.tokensWork']).toBeCloseTo(3, 1);
  });

  it('corrects more when wrong answers differ than when they are identical', () => {
    const [independentErrors, identicalErrors] = [0, 1].map((sameError) =>
      runTeam('single', sameError, { copies: 5 }),
    );
    expect(independentErrors['environment.stepsRight']).toBeGreaterThan(
      identicalErrors['environment.stepsRight'] + 5,
    );
    expect([
      independentErrors['remedies.0.voted-wrong'] < 3,
      identicalErrors['remedies.0.voted-wrong'] > 5,
    ]).toEqual([true, true]);
  });

  it('costs less with early stopping', () => {
    const [all, ahead] = ['all', 'ahead'].map((rule) => runTeam('single', 0.5, { copies: 9, rule }));
    expect(ahead['remedies.0.tries']).toBeLessThan(5);
    expect(ahead['environment.tokens']).toBeLessThan(0.6 * all['environment.tokens']);
    expect(ahead['environment.stepsRight']).toBeGreaterThan(all['environment.stepsRight'] - 8);
  });

  it.each(['centralized', 'decentralized', 'independent', 'pool', 'chain'])(
    'works in the %s architecture',
    (id) => {
      expect(runTeam(id, 0.5, { copies: 3 })['remedies.0.tries']).toBe(3);
    },
  );
});
