import { describe, expect, it } from 'vitest';
import { Chance } from '../../../../src/engine/math/chance.ts';
import { exponential, normal } from '../../../../src/engine/math/distributions/continuous.ts';
import { exp, log, normalCdf, pow } from '../../../../src/engine/math/index.ts';
import {
  betaCdf,
  drawSamples,
  gammaCdf,
  kolmogorovPValue,
  SIGNIFICANCE,
  momentPValues,
  sampleMoments,
} from '../goodness.ts';

const SAMPLES = 40_000;

interface Continuous {
  name: string;
  sampler: (chance: Chance) => number;
  cdf: (x: number) => number;
  mean: number;
  variance: number;
}

const gammaCase = (shape: number, scale: number): Continuous => ({
  name: `gamma(${shape}, ${scale})`,
  sampler: (chance) => chance.gamma(shape, scale),
  cdf: (x) => gammaCdf(shape, x / scale),
  mean: shape * scale,
  variance: shape * scale * scale,
});
const betaCase = (a: number, b: number): Continuous => ({
  name: `beta(${a}, ${b})`,
  sampler: (chance) => chance.beta(a, b),
  cdf: (x) => betaCdf(a, b, x),
  mean: a / (a + b),
  variance: (a * b) / ((a + b) ** 2 * (a + b + 1)),
});
const continuous: Continuous[] = [
  { name: 'uniform', sampler: (chance) => chance.uniform(), cdf: (x) => x, mean: 0.5, variance: 1 / 12 },
  {
    name: 'exponential(3)',
    sampler: (chance) => chance.exponential(3),
    cdf: (x) => 1 - exp(-x / 3),
    mean: 3,
    variance: 9,
  },
  {
    name: 'normal(-1, 2)',
    sampler: (chance) => chance.normal(-1, 2),
    cdf: (x) => normalCdf((x + 1) / 2),
    mean: -1,
    variance: 4,
  },
  {
    name: 'logNormal(1, 0.5)',
    sampler: (chance) => chance.logNormal(1, 0.5),
    cdf: (x) => normalCdf((log(x) - 1) / 0.5),
    mean: exp(1.125),
    variance: (exp(0.25) - 1) * exp(2.25),
  },
  ...[
    [0.05, 1],
    [0.5, 2],
    [1, 1],
    [1.3, 0.1],
    [7, 3],
    [500, 1],
  ].map(([shape, scale]) => gammaCase(shape as number, scale as number)),
  ...[
    [0.2, 0.3],
    [0.5, 4],
    [1, 1],
    [2, 5],
    [30, 20],
    [0.1, 3],
  ].map(([a, b]) => betaCase(a as number, b as number)),
  // With shape 12 the fourth moment, which the variance test needs, can be estimated well.
  {
    name: 'pareto(12, 2)',
    sampler: (chance) => chance.pareto(12, 2),
    cdf: (x) => 1 - pow(2 / x, 12),
    mean: 24 / 11,
    variance: (4 * 12) / (11 * 11 * 10),
  },
];

describe('continuous distributions', () => {
  it.each(continuous)(
    '$name has the expected mean, variance and CDF',
    ({ name, sampler, cdf, mean, variance }) => {
      const samples = drawSamples(SAMPLES, sampler, name);
      const observed = momentPValues(samples, { mean, variance });
      expect(observed.mean, 'mean').toBeGreaterThan(SIGNIFICANCE);
      expect(observed.variance, 'variance').toBeGreaterThan(SIGNIFICANCE);
      expect(kolmogorovPValue(samples, cdf), 'Kolmogorov-Smirnov').toBeGreaterThan(SIGNIFICANCE);
    },
  );

  it('a heavy-tailed Pareto has the expected CDF', () => {
    const samples = drawSamples(SAMPLES, (chance) => chance.pareto(0.8, 5), 'heavy');
    expect(kolmogorovPValue(samples, (x) => 1 - pow(5 / x, 0.8))).toBeGreaterThan(SIGNIFICANCE);
  });

  it('degenerate parameters give a constant', () => {
    const chance = new Chance(1, 'nothing');
    expect([chance.normal(3, 0), chance.logNormal(0, 0), chance.exponential(0)]).toEqual([3, 1, 0]);
  });

  it('the extreme uniforms give finite values and symmetric normal tails', () => {
    const constantSource = (u: number) => ({ uint32: () => 0, uniform: () => u, below: () => 0 });
    const last = 1 - 2 ** -53;
    expect(normal(constantSource(0), 0, 1)).toBeCloseTo(-8.29, 2);
    expect(normal(constantSource(last), 0, 1)).toBe(-normal(constantSource(0), 0, 1));
    expect(normal(constantSource(0.5), 0, 1)).toBe(-normal(constantSource(0.5 - 2 ** -53), 0, 1));
    expect(Object.is(exponential(constantSource(0), 1), 0)).toBe(true);
    expect(exponential(constantSource(last), 1)).toBeCloseTo(53 * Math.LN2, 10);
  });

  it('changing the scale rescales the same draws, which preserves common random numbers', () => {
    const base = new Chance(1, 'paired');
    const scaled = new Chance(1, 'paired');
    for (let i = 0; i < 1000; i++) expect(scaled.exponential(6)).toBe(2 * base.exponential(3));
    for (let i = 0; i < 1000; i++) expect(scaled.normal(0, 4)).toBe(4 * base.normal(0, 1));
  });

  it('beta and Dirichlet samples with shapes near zero concentrate at the corners without NaN', () => {
    const samples = drawSamples(5_000, (chance) => chance.beta(0.001, 0.001), 'corner');
    const inCorners = samples.filter((x) => x < 1e-6 || x > 1 - 1e-6).length;
    expect(inCorners).toBeGreaterThan(4_800);
    expect(momentPValues(samples, { mean: 0.5, variance: 0.25 / 1.002 }).mean).toBeGreaterThan(SIGNIFICANCE);
    const shares = new Chance(2, 'corner').dirichlet(new Float64Array(50).fill(0.0005));
    expect(shares.reduce((sum, share) => sum + share, 0)).toBeCloseTo(1, 12);
  });

  it('Dirichlet components sum to 1, have beta marginals and are negatively correlated', () => {
    const alpha = [0.5, 2, 4];
    const chance = new Chance(3, 'dirichlet');
    const rows = Array.from({ length: SAMPLES }, () => chance.dirichlet(alpha));
    for (const row of rows)
      expect(Math.abs(row.reduce((sum, share) => sum + share, 0) - 1)).toBeLessThan(1e-14);
    for (const [i, a] of alpha.entries()) {
      const share = rows.map((row) => row[i] as number);
      expect(kolmogorovPValue(share, (x) => betaCdf(a, 6.5 - a, x))).toBeGreaterThan(SIGNIFICANCE);
    }
    // Cov(X₁, X₂) = -a₁a₂/(a²(a + 1)), where a = Σ alpha.
    const products = rows.map((row) => ((row[1] as number) - 2 / 6.5) * ((row[2] as number) - 4 / 6.5));
    const { mean, variance } = sampleMoments(products);
    expect(Math.abs(mean + 8 / (6.5 * 6.5 * 7.5))).toBeLessThan(4.5 * Math.sqrt(variance / SAMPLES));
  });
});
