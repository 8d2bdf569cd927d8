import { openWorld } from '../../../../src/engine/open.ts';
import { describe, expect, it } from 'vitest';
import { discountOf, type Traits } from '../../../../src/engine/contract/traits.ts';

function drawTraits(population: object, agents = 2000): Traits {
  const scenario = {
    version: 1,
    seed: 4,
    agents,
    topology: { id: 'ring' },
    protocol: { id: 'broadcast' },
    environment: { id: 'tasks' },
  };
  return openWorld({ ...scenario, network: { id: 'constant' }, architecture: { id: 'single' }, population })
    .traits;
}

const meanAndDeviation = (values: Float64Array): [number, number] => {
  const mean = values.reduce((sum, value) => sum + value, 0) / values.length;
  return [mean, Math.sqrt(values.reduce((sum, value) => sum + (value - mean) ** 2, 0) / values.length)];
};

describe('a population', () => {
  it.each(['normal', 'uniform', 'lognormal', 'exponential'])(
    'has the requested mean and spread of skill with a %s distribution',
    (law) => {
      // The mean is far enough from 0 and 1 that clamping has little effect.
      const [mean, deviation] = meanAndDeviation(
        drawTraits({ id: 'spread', law, mean: 0.4, deviation: 0.08 }).skill,
      );
      expect(Math.abs(mean - 0.4)).toBeLessThan(4 * (0.08 / Math.sqrt(2000)));
      expect(Math.abs(deviation - 0.08)).toBeLessThan(0.008);
    },
  );

  it('is skewed with a log-normal distribution, and symmetric with a normal one', () => {
    const shareBelowMean = (law: string) =>
      drawTraits({ id: 'spread', law, mean: 0.4, deviation: 0.2 }).skill.filter((value) => value < 0.4)
        .length / 2000;
    expect(shareBelowMean('lognormal')).toBeGreaterThan(0.56);
    expect(Math.abs(shareBelowMean('normal') - 0.5)).toBeLessThan(0.04);
  });

  it('has exactly the requested number of experts', () => {
    const { skill, speed } = drawTraits(
      { id: 'classes', experts: 2, expertSkill: 0.9, noviceSkill: 0.4, expertSpeed: 3 },
      10,
    );
    expect([...skill].filter((value) => value === 0.9)).toHaveLength(2);
    expect([...skill].filter((value) => value === 0.4)).toHaveLength(8);
    for (let agent = 0; agent < 10; agent++) expect(speed[agent]).toBe(skill[agent] === 0.9 ? 3 : 1);
  });

  it('makes the named agents its only experts, at any size', () => {
    for (const agents of [7, 45]) {
      const { skill } = drawTraits(
        { id: 'classes', experts: 3, named: '6, 1, 99', expertSkill: 0.9 },
        agents,
      );
      expect([...skill.keys()].filter((agent) => skill[agent] === 0.9)).toEqual([1, 6]);
    }
  });

  it.each([2, 4, 8])(
    'gives generalists and specialists the same total skill over %i skill types',
    (kinds) => {
      const totalSkills = (generalists: number) => {
        const { skill } = drawTraits({ id: 'specialists', kinds, generalists }, 9);
        return Array.from({ length: 9 }, (_, agent) =>
          skill.slice(agent * kinds, (agent + 1) * kinds).reduce((sum, value) => sum + value, 0),
        );
      };
      const [specialist] = totalSkills(0);
      for (const sum of [...totalSkills(0), ...totalSkills(1), ...totalSkills(0.5)])
        expect(sum).toBeCloseTo(specialist, 12);
    },
  );

  it('has exact, disjoint shares of dishonest and noisy agents', () => {
    const { honesty, collusion } = drawTraits(
      { id: 'alike', dishonest: 0.3, noisy: 0.2, colluding: true },
      10,
    );
    expect([...honesty].sort((a, b) => a - b)).toEqual([0, 0, 0, 0.5, 0.5, 1, 1, 1, 1, 1]);
    for (let agent = 0; agent < 10; agent++) expect(collusion[agent]).toBe(honesty[agent] === 0 ? 1 : 0);
  });

  it('can vary the learning rate and discount horizon between agents', () => {
    const traits = drawTraits({ id: 'alike', horizonSpread: 0.5, stepSizeSpread: 0.3 });
    expect(meanAndDeviation(traits.stepSize.map(Math.log))[1]).toBeCloseTo(0.3, 1);
    expect(discountOf(drawTraits({ id: 'alike' }), 0, 0.9)).toBe(0.9);
    // Doubling a horizon of ten steps gives a discount of 1 − 1/20.
    expect(discountOf({ ...traits, horizon: new Float64Array([2]) }, 0, 0.9)).toBeCloseTo(0.95, 12);
  });
});
