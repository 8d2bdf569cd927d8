import { describe, expect, it } from 'vitest';
import { catalog } from '../../../../src/engine/catalog.ts';
import { shapleyValues } from '../../../../src/engine/math/shapley.ts';
import { bootstrap } from '../../../../src/analysis/statistics/bootstrap.ts';
import { runStudy } from '../../../../src/analysis/studies/runStudy.ts';
import { mechanisms } from '../../../../src/analysis/studies/findings/mechanisms.ts';
import { partsOf, partsStudy } from '../../../../src/analysis/studies/findings/parts.ts';
import { Thread } from '../../../../src/analysis/studies/thread.ts';
import { howMany } from '../../../../src/content/questions/index.ts';

describe('Shapley values', () => {
  it('of the glove game are 1/6, 1/6, 2/3', () => {
    const gloveGame = (coalition: number) => (coalition & 4 && coalition & 3 ? 1 : 0);
    const values = shapleyValues(3, gloveGame);
    [1 / 6, 1 / 6, 2 / 3].forEach((expected, i) => {
      expect(values[i]).toBeCloseTo(expected, 12);
    });
  });

  it('are rejected for more than 12 players', () => {
    expect(() => shapleyValues(13, () => 0)).toThrow('expected a whole number from 0 to 12');
  });
});

it('the bootstrap interval of a mean is close to the normal approximation', () => {
  const { mean, low, high } = bootstrap([1, 2, 3, 4, 5, 6, 7, 8, 9, 10]);
  expect(mean).toBe(5.5);
  // The standard error is 0.91; the percentile interval of ten values is a little narrower than ±1.96 of it.
  expect(low).toBeGreaterThan(3.4);
  expect(low).toBeLessThan(4.2);
  expect(high).toBeGreaterThan(6.8);
  expect(high).toBeLessThan(7.6);
});

describe('the difference between two designs', () => {
  const singleAgent = { 'architecture.id': 'single', agents: 1 };
  const team = { 'architecture.id': 'decentralized', agents: 4 };
  const selected = mechanisms.filter(({ id }) => ['handoff', 'deadline', 'budget'].includes(id));

  it('is split into contributions of mechanisms that sum to it', async () => {
    const scenario = { ...howMany.scenario, environment: { ...howMany.scenario.environment, limit: 10 } };
    const parts = partsStudy(scenario, [singleAgent, team], selected);
    expect(Object.keys(parts.designs)).toHaveLength(2 * 2 ** 3);
    const study = { scenario, vary: {}, designs: parts.designs, seeds: 6, measure: ['stepsRight'] };
    const rows = (await runStudy(study, [new Thread()])).rows();
    const contributions = partsOf(parts, rows, 'stepsRight');
    const mean = (design: string) =>
      rows
        .filter((row) => row.design === design)
        .reduce((sum, { measures }) => sum + measures.stepsRight, 0) / 6;
    expect(contributions.reduce((sum, part) => sum + part.mean, 0)).toBeCloseTo(
      mean('second 7') - mean('first 7'),
      9,
    );
    // The deadline of eight turns is why four agents beat one on a task of twelve steps.
    expect(contributions[0].mechanism).toBe('deadline');
    expect(contributions[0].low).toBeGreaterThan(0);
  });

  it('uses only mechanisms whose parameters exist', () => {
    const known = new Set(
      Object.entries(catalog).flatMap(([family, entries]) =>
        [...entries.values()].flatMap(({ params }) => Object.keys(params).map((key) => `${family}.${key}`)),
      ),
    );
    const paths = mechanisms.flatMap(({ off }) => Object.keys(off));
    expect(paths.filter((path) => !known.has(path))).toEqual([]);
  });
});
