import { expect, test } from 'vitest';
import { Chance } from '../../../../src/engine/math/chance.ts';
import { holds } from '../../../../src/analysis/studies/findings/holds.ts';
import { effectsOf, walksWithin } from '../../../../src/analysis/studies/findings/morris.ts';
import { rowsAt, settingsWithin } from '../../../../src/analysis/studies/findings/settings.ts';
import { runStudy } from '../../../../src/analysis/studies/runStudy.ts';
import { Thread } from '../../../../src/analysis/studies/thread.ts';
import { meanOf } from '../../../../src/analysis/statistics/interval.ts';
import type { Row, Study } from '../../../../src/analysis/studies/study.ts';
import { gossip } from '../gossip.ts';

const secondsAt = (study: Study, rows: readonly Row[], design: string): number[] =>
  rowsAt(study, rows, design).map((own) => meanOf(own.map(({ measures }) => measures['world.seconds'])));

const ranges = {
  agents: { from: 4, to: 40, whole: true },
  'network.meanSeconds': { from: 0.1, to: 0.3 },
};

test('Latin hypercube sampling uses each stratum of every range once', () => {
  const settings = settingsWithin(
    { a: { from: 0, to: 1 }, b: { from: -1, to: 1 } },
    50,
    new Chance(1, 'settings'),
  );
  for (const [path, low, width] of [
    ['a', 0, 1],
    ['b', -1, 2],
  ] as const) {
    const strata = settings.map((setting) => Math.floor((50 * (Number(setting[path]) - low)) / width));
    expect(strata.toSorted((a, b) => a - b)).toEqual(Array.from({ length: 50 }, (_, i) => i));
  }
});

test('flooding beats gossip in all 30 sampled settings', async () => {
  const points = settingsWithin(ranges, 30, new Chance(2, 'settings'));
  const study = { ...gossip, vary: {}, points, seeds: 2 };
  const rows = (await runStudy(study, [new Thread()])).rows();
  const means = { flooding: secondsAt(study, rows, 'flooding'), gossip: secondsAt(study, rows, 'gossip') };
  expect(holds(means.flooding, means.gossip, 'less')).toMatchObject({ settings: 30, share: 1 });
  expect(holds(means.flooding, means.gossip, 'less').low).toBeCloseTo(0.8865, 4);
  expect(() => holds([Number.NaN], [1])).toThrow('no setting in which both ran');
});

test('Morris effects equal the weights of additive terms, and vary for interacting terms', () => {
  const unit = { from: 0, to: 1 };
  const factors = { a: unit, b: { from: 0, to: 10 }, c: unit, idle: unit };
  const points = walksWithin(factors, 40, new Chance(3, 'walks'));
  expect(points).toHaveLength(40 * 5);
  const outcomes = points.map(({ a, b, c }) => 5 * Number(a) - 0.2 * Number(b) + Number(a) * Number(c));
  const effects = effectsOf(factors, points, outcomes);
  expect(effects.map(({ path }) => path)).toEqual(['a', 'b', 'c', 'idle']);
  const [a, b, c, idle] = effects;
  expect(b.mean).toBeCloseTo(2, 9);
  expect(b.spread).toBeCloseTo(0, 9);
  expect(a.low).toBeGreaterThan(5);
  expect(c.spread).toBeGreaterThan(0.2);
  expect(idle).toMatchObject({ mean: 0, low: 0, high: 0 });
});

test('both latency and the number of agents affect the time to inform everyone', async () => {
  const points = walksWithin(ranges, 8, new Chance(4, 'walks'));
  const study = { ...gossip, vary: {}, points, designs: { gossip: {} }, seeds: 6 };
  const rows = (await runStudy(study, [new Thread()])).rows();
  const effects = effectsOf(ranges, points, secondsAt(study, rows, 'gossip'));
  expect(effects).toHaveLength(2);
  expect(effects.every(({ low }) => low > 0)).toBe(true);
});
