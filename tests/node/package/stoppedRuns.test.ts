/** A design must not win by breaking, and a law is fitted to the sizes that ran. */
import { readFileSync, writeFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { summarizeStudy } from '../../../src/node/cli/text/summary.ts';
import { compare } from '../../../src/node/package/compare.ts';
import { fit } from '../../../src/node/package/fit.ts';
import { run } from '../../../src/node/package/run.ts';
import { study } from '../../../src/node/package/study.ts';
import { createTempFolder } from '../../helpers/folder.ts';

const file = createTempFolder();
const plain = {
  version: 1,
  seed: 1,
  topology: { id: 'complete' },
  network: { id: 'constant', meanSeconds: 0.01 },
};
const federated = {
  ...plain,
  agents: 4,
  topology: { id: 'star' },
  protocol: { id: 'broadcast' },
  learner: { id: 'fedavg', rate: 5 },
  environment: { id: 'dataset', source: 'line', model: 'linear' },
};
const pbft = {
  ...plain,
  agents: 4,
  protocol: { id: 'pbft' },
  environment: { id: 'records', rate: 50, limit: 5 },
  faults: [{ id: 'byzantine', liars: 2, behaviour: 'equivocating', who: 'first', conspiring: true }],
};
const quick = { seeds: 2, threads: 0 };

describe('a run that ends in a violation', () => {
  it('says why and when it stopped', () => {
    const { stoppedAt, measures, warnings } = run(federated, { seconds: 60 });
    expect(stoppedAt).toBe(measures['world.seconds']);
    expect(stoppedAt).toBeLessThan(10);
    expect(warnings).toEqual([
      expect.stringMatching(/^Divergence.*in round \d/),
      expect.stringMatching(/after [\d.]+ simulated seconds/),
    ]);
  });

  it('keeps only the values that breaking cannot flatter', async () => {
    const measure = ['world.sent', 'world.seconds', 'broken', 'decided'];
    const valuesWith = async (limit: number) =>
      Object.values(
        (await study({ ...quick, scenario: pbft, set: { 'environment.limit': limit }, measure })).rows[0]
          .measures,
      );
    // One of the five commands is replicated before the violation.
    expect(await valuesWith(5)).toEqual([NaN, NaN, 100, 20]);
    expect(await valuesWith(0)).toEqual([NaN, NaN, 100, NaN]);
  });

  it('wins no comparison', async () => {
    const result = await compare({
      ...quick,
      scenario: pbft,
      designs: { safe: { 'faults.0.liars': 0 }, unsafe: { 'faults.0.liars': 2 } },
      measure: 'world.sent',
      within: { 'network.meanSeconds': [0.005, 0.02] },
      settings: 2,
    });
    expect(result.means.safe.mean).toBeGreaterThan(0);
    expect([result.means.unsafe.mean, result.difference.mean, result.holds]).toEqual([NaN, NaN, undefined]);
    expect(result.warnings).toContainEqual(expect.stringMatching(/runs of "unsafe" stopped early/));
    expect(result.warnings?.join()).not.toContain('"safe"');
  });

  it('is left out of the law of an older table, which has its counts', async () => {
    const table = await study({
      ...quick,
      scenario: pbft,
      vary: { agents: [4, 7, 10, 13] },
      measure: ['world.sent'],
    });
    const rows = table.rows.map((row) =>
      row.ended === 'violated' ? { ...row, measures: { 'world.sent': 65 } } : row,
    );
    const sound = rows
      .filter(({ values }) => values.agents !== 4)
      .map(({ values, measures }) => [Number(values.agents), measures['world.sent']] as const);
    const fitted = fit({ ...table, rows });
    expect(fitted).toMatchObject({ points: 6, exponent: fit(sound, { kind: 'cost' }).exponent });
    expect(fitted.warnings.join()).toContain('2 of 8 runs stopped early');
  });

  it('has no count in an older table that is resumed, whose file keeps it', async () => {
    const options = { ...quick, scenario: pbft, measure: ['world.sent'], out: file('older.csv') };
    await study(options);
    const older = readFileSync(options.out, 'utf8')
      .replace(/"engine":"\w+"/, '"engine":"older"')
      .replace(/violated,.*/g, 'violated,65');
    writeFileSync(options.out, older);
    const { rows } = await study({ ...options, seeds: 3 });
    expect(rows.map(({ measures }) => measures['world.sent'])).toEqual([NaN, NaN, NaN]);
    expect(readFileSync(options.out, 'utf8').match(/violated,65/g)).toHaveLength(2);
  });
});

it('gives no totals to a run that stops because it has diverged, but keeps its state', async () => {
  const scenario = {
    ...plain,
    agents: 20,
    protocol: { id: 'opinion-dynamics', openness: 0.05 },
    environment: { id: 'facts', updates: false },
  };
  const options = { ...quick, scenario, measure: ['world.sent', 'world.alive'] };
  expect((await study(options)).rows[0]).toMatchObject({
    ended: 'diverged',
    measures: { 'world.sent': NaN, 'world.alive': 20 },
  });
  expect((await study({ ...options, seconds: 5 })).rows[0].measures['world.sent']).toBeGreaterThan(0);
});

it('fits the sizes to which a hypercube rounds, each run once', async () => {
  const scenario = {
    ...plain,
    agents: 8,
    topology: { id: 'hypercube' },
    protocol: { id: 'flooding' },
    environment: { id: 'facts', limit: 1 },
  };
  const table = await study({
    ...quick,
    scenario,
    vary: { agents: [10, 20, 30, 40, 50, 100] },
    measure: ['world.sent'],
  });
  // Flooding sends n·log₂n − n + 1 messages, whose slope on logarithmic axes is 1.37 from 8 to 128.
  expect(fit(table)).toMatchObject({
    points: 10,
    verdict: 'clear',
    exponent: { value: expect.closeTo(1.37, 2) },
  });
  expect(summarizeStudy(table.header.study, table.rows, new Map())).toMatch(
    /100 \(ran 128\)[^]*n\^1\.37 .* n log n/,
  );
});

describe('a law that the exponent contradicts', () => {
  const sizes = [1, 2, 4, 8, 16, 32];

  it.each(['cost', 'time'] as const)(
    'is not claimed for a %s that is level and then proportional',
    (kind) => {
      const fitted = fit(
        sizes.map((n) => [n, 30 * Math.ceil(n / 8)]),
        { kind },
      );
      expect(fitted).toMatchObject({ verdict: 'none', prediction: null });
    },
  );

  it('is claimed if it fits exactly, with a constant that flattens the slope', () => {
    const { verdict, fits } = fit(
      sizes.map((n) => [n, 300 + n * n]),
      { kind: 'cost' },
    );
    expect([verdict, fits[0].law]).toEqual(['clear', 'quadratic']);
  });
});
