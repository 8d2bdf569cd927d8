import { describe, expect, it } from 'vitest';
import { openTeam, runToEnd } from '../../../../helpers/teams.ts';

const TASKS = 600;
const STATE_LOSS = 0.2;

/** Six sequential steps that almost never fail for any other reason than lost state. */
const runChain = (id: string, agents: number, architecture: object = {}) =>
  runToEnd(
    openTeam(id, {
      agents,
      population: { skill: 1 },
      environment: { shape: 'chain', steps: 6, difficulty: 0, spread: 0, tools: 1, limit: TASKS },
      architecture: { budget: 1000, tests: false, handoffLoss: 0, stateLoss: STATE_LOSS, ...architecture },
    }),
  );

describe('state loss', () => {
  it.each([
    ['single', 1, {}, 0],
    ['independent', 3, { splitsBudget: false }, 0],
    ['centralized', 2, {}, 0],
    ['centralized', 3, {}, 1],
    ['centralized', 4, {}, 2],
    ['centralized', 8, {}, 5],
    ['centralized', 8, { dividesChains: false }, 0],
    ['hybrid', 4, {}, 2],
    ['decentralized', 3, {}, 2],
    ['decentralized', 3, { dividesChains: false }, 0],
    ['chain', 2, {}, 1],
    ['chain', 6, {}, 5],
  ])('%s with %i agents %j draws once for each of its %i handoffs', (id, agents, architecture, handoffs) => {
    const metrics = runChain(id, agents, architecture);
    expect(metrics['architecture.handoffs']).toBe(handoffs);
    const loss = 1 - (1 - STATE_LOSS) ** handoffs;
    const standardError = Math.sqrt((loss * (1 - loss)) / TASKS);
    expect(Math.abs(metrics['architecture.failedByStateLost'] / 100 - loss)).toBeLessThanOrEqual(
      4 * standardError,
    );
  });

  it('can be repaired after a failed test', () => {
    const success = (tests: boolean) => runChain('centralized', 4, { tests })['environment.allRight'];
    expect(success(true)).toBeGreaterThan(success(false) + 15);
  });
});

describe('a split reasoning budget', () => {
  it('costs independent agents one attempt per step between them', () => {
    expect(runChain('independent', 3)['architecture.timeWork']).toBeCloseTo(6, 9);
    expect(runChain('independent', 3, { splitsBudget: false })['architecture.timeWork']).toBeCloseTo(18, 9);
  });

  it('lowers skill on sequential steps by the fitted amount per halving', () => {
    // Four agents lose 2 × 0.4, which leaves a margin of 0.2 on each of five sequential steps.
    const expected = 100 / (1 + Math.exp(-8 * 0.2)) ** 5;
    const success = runChain('independent', 4, { splitLoss: 0.4 })['environment.allRight'];
    expect(Math.abs(success - expected)).toBeLessThan(8);
  });
});
