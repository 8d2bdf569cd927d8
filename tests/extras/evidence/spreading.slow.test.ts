import { describe, expect, it } from 'vitest';
import { runCase } from '../../../src/extras/evidence/run.ts';
import type { Case } from '../../../src/extras/evidence/types.ts';

/** A case in the format of the published ones, but with different numbers. */
const createCase = (
  family: string,
  scenario: Record<string, unknown>,
  metric: string,
  expected: Case['expected'],
  tol: Case['tol'],
): Case => ({
  id: 'another',
  family,
  scenario,
  metric,
  expected,
  tol,
  kind: 'closed',
  source: 'worked out by hand',
  how: 'engine',
});

describe('dissemination cases with different numbers', () => {
  it.each<[string, Case]>([
    [
      'flooding of a grid',
      createCase(
        'models',
        { protocol: 'flooding broadcast', graph: 'grid3x7', loss: 0, latency: 'constant 2 per hop' },
        'messages; completion time',
        [2 * 32 - 20, 16],
        { type: 'exact' },
      ),
    ],
    [
      // With two agents, each round informs the other with probability 0.5, so the mean is 2 rounds.
      'push gossip between two agents',
      createCase('spread', { protocol: 'spread', mode: 'push', n: 2, loss: 0.5 }, 'E[T]', 2, {
        type: 'abs',
        value: 0.2,
      }),
    ],
    [
      // 2(n−1)/n × H(n−1)
      'asynchronous push gossip',
      createCase(
        'spread',
        { protocol: 'spread', mode: 'push', timing: 'async Poisson rate 1 per node', n: 5 },
        'E[T]',
        (8 / 5) * (25 / 12),
        { type: 'rel', value: 0.05 },
      ),
    ],
    [
      'one round of anti-entropy',
      createCase(
        'spread',
        { protocol: 'anti-entropy', mode: 'pull', n: 200, susceptible_fraction: 0.25, rounds: 1 },
        'E[susceptible fraction after 1 round]',
        0.25 * (49 / 199),
        { type: 'rel', value: 0.05 },
      ),
    ],
    [
      'the message count of push rumour mongering',
      createCase(
        'rumour',
        { protocol: 'rumour', variant: 'push, feedback (live state), counter without reset', n: 90, k: 3 },
        'runs violating total messages == (k+1)*(sites reached) - 1',
        0,
        { type: 'exact' },
      ),
    ],
    [
      // One of two is infective; it meets the other at rate R₀/n before it recovers at rate 1: 1 + 0.5/1.5.
      'SIR between two',
      createCase(
        'epidemic',
        { model: 'Markov SIR complete mixing, contact rate R0*s*i/n, recovery 1, 1 initial', n: 2, R0: 1 },
        'E[final size]',
        1 + 0.5 / 1.5,
        { type: 'abs', value: 0.05 },
      ),
    ],
    [
      'a cascade',
      createCase(
        'epidemic',
        { model: 'branching cascade on b-ary tree', b: 2, p: 0.5, depth: 2 },
        'E[corrupted at depth d]; P(cascade reaches depth d)',
        [1, 1 - (1 - 0.5 * 0.75) ** 2],
        { type: 'rel', value: 0.08 },
      ),
    ],
  ])('%s', (_name, testCase) => {
    const row = runCase(testCase);
    expect(row.error).toBeUndefined();
    expect(row.ours?.value, JSON.stringify(row.ours?.value)).toBeDefined();
    expect(row.verdict).toBe('pass');
  });

  it.each([
    [1, 0.96, 0.04],
    [2, 0.2, 1.6],
    [3, 0.06, 2.8],
    [4, 0.021, 3.9],
    [5, 0.008, 4.9],
  ])(
    'blind rumour mongering with a coin, k = %i, matches the residue and traffic in table 2 of Demers et al. 1987',
    (k, residue, traffic) => {
      const scenario = { protocol: 'rumour', variant: 'push, blind, coin', n: 1000, k };
      const ours = (metric: string) =>
        Number(runCase(createCase('rumour', scenario, metric, 0, { type: 'exact' }), 0.1).ours?.value);
      expect(Math.abs(ours('residue') - residue)).toBeLessThan(0.01);
      expect(Math.abs(ours('m') - traffic)).toBeLessThan(0.1);
    },
  );

  it('does not report a queueing case as a mismatch', () => {
    const queueCase = createCase('queue', { model: 'M/M/1', rho: 0.5 }, 'W', 2, { type: 'abs', value: 0.1 });
    expect(runCase(queueCase).verdict).not.toBe('fail');
  });
});
