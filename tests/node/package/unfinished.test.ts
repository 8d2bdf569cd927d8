/** A run that stops before its work is done must not pass for a result. */
import { describe, expect, it } from 'vitest';
import { summarizeStudy } from '../../../src/node/cli/text/summary.ts';
import { compare } from '../../../src/node/package/compare.ts';
import { fit } from '../../../src/node/package/fit.ts';
import { run } from '../../../src/node/package/run.ts';
import { study } from '../../../src/node/package/study.ts';
import { createTempFolder } from '../../helpers/folder.ts';
import { smallScenario } from '../../helpers/layers.ts';

const SHOP = `8 5
1 57 0 22 4 73 3 91 2 32
3 43 4 57 2 35 1 62 0 84
0 74 3 84 4 44 1 58 2 56
4 95 0 83 2 84 1 70 3 95
1 24 0 81 4 51 3 71 2 73
0 42 4 66 1 90 3 67 2 31
0 76 1 85 3 33 2 40 4 86
2 70 1 67 4 82 0 23 3 80
`;
const file = createTempFolder();
const shop = file('shop.txt', SHOP);
const plain = {
  version: 1,
  seed: 1,
  agents: 2,
  topology: { id: 'complete' },
  network: { id: 'constant' },
  protocol: { id: 'flooding' },
};
const maze = { ...plain, environment: { id: 'grid-world', board: 'maze' }, learner: { id: 'q-learning' } };
const bandit = { ...maze, environment: { id: 'bandit', arms: [[0, 1]] } };
const flooding = { ...plain, agents: 60, environment: { id: 'facts', limit: 1 } };
const unfinishedIn = ({ warnings = [] }: { warnings?: readonly string[] }) =>
  warnings.filter((text) => text.includes('unfinished'));

describe('a run', () => {
  it('has no makespan while jobs remain', () => {
    const outcome = run(shop);
    expect(outcome).toMatchObject({
      ended: 'time',
      measures: { 'environment.makespan': NaN, 'environment.time-taken': NaN },
    });
    expect(unfinishedIn(outcome)).toEqual([expect.stringMatching(/3600 .*environment.makespan.*--seconds/)]);
  });

  it('has no warning once the shop is done', () => {
    const outcome = run(shop, { seconds: 20_000 });
    expect(outcome.measures['environment.makespan']).toBeCloseTo(805, 0);
    expect(unfinishedIn(outcome)).toEqual([]);
  });

  it.each<[string, object, object]>([
    ['elapsed', { id: 'facts', limit: 1 }, { limit: 0 }],
    ['batchSeconds', { id: 'process', tasks: 10 }, { tasks: 0 }],
  ])('warns of %s only if the work has an end', (metric, environment, endless) => {
    const warningsOf = (changes: object) =>
      unfinishedIn(run({ ...smallScenario, environment: { ...environment, ...changes } }, { seconds: 0.01 }));
    expect(warningsOf({})).toEqual([expect.stringContaining(`environment.${metric}`)]);
    expect(warningsOf(endless)).toEqual([]);
  });

  it.each([
    ['stepsToKnow', maze, 1000],
    ['walksToKnow', maze, 10],
    ['stepsToLearn', bandit, 5],
  ])('has no %s until it has converged, and then always the same', (metric, scenario, atLeast) => {
    const after = (seconds: number): number => run(scenario, { seconds }).measures[`environment.${metric}`];
    expect(after(2)).toBeNaN();
    expect(after(12_000)).toBeGreaterThanOrEqual(atLeast);
    expect(after(12_000)).toBe(after(15_000));
  });

  it('says when the work limit stopped it', () => {
    const { ended, stoppedAt, measures } = run(flooding, { maxEvents: 1000 });
    expect({ ended, stoppedAt }).toEqual({ ended: 'events', stoppedAt: measures['world.seconds'] });
    expect(run(flooding)).not.toHaveProperty('stoppedAt');
  });
});

describe('a study', () => {
  const options = { scenario: shop, seeds: 2, threads: 0 };

  it('gives unfinished runs no time to finish', async () => {
    const vary = { 'environment.unitSeconds': [1, 10] };
    const table = await study({ ...options, vary, measure: ['makespan', 'operations'] });
    expect(unfinishedIn(table)).toEqual([expect.stringMatching(/^2 of 4 runs .* no value for makespan/)]);
    expect(table.rows[1].measures.makespan).toBeNaN();
    const summary = summarizeStudy(table.header.study, table.rows, new Map());
    expect(summary).toMatch(/done +80\d.* 100/);
    expect(summary).toMatch(/duration reached +– +\d/);
  });

  it('says nothing if it measures no such time, or stops at a threshold', async () => {
    expect(unfinishedIn(await study({ ...options, measure: ['operations'] }))).toEqual([]);
    const stopAt = { measure: 'operations', atLeast: 10 };
    expect(unfinishedIn(await study({ ...options, measure: ['time-taken'], stopAt }))).toEqual([]);
  });

  it('gives no mean and no law where only some runs finish', async () => {
    const scenario = { ...flooding, protocol: { id: 'gossip' } };
    const gossip = {
      scenario,
      vary: { agents: [4, 8, 16, 32, 64] },
      measure: ['allKnow'],
      seeds: 8,
      threads: 0,
    };
    const times = (await study(gossip)).rows
      .filter(({ values }) => values.agents === 64)
      .map(({ measures }) => measures.allKnow);
    const table = await study({ ...gossip, seconds: (Math.min(...times) + Math.max(...times)) / 2 });
    expect(summarizeStudy(table.header.study, table.rows, new Map())).toMatch(
      /^ *64 .* – \(no value in \d\) +0$/m,
    );
    const missed = table.rows.filter(({ measures }) => Number.isNaN(measures.allKnow));
    expect(fit(table).points).toBe(8 * (5 - new Set(missed.map(({ values }) => values.agents)).size));
  });

  it('gives no values to runs that the work limit cut short', async () => {
    const designs = { few: { agents: 10 }, many: { agents: 60 } };
    const limited = { ...options, scenario: flooding, designs, maxEvents: 1000 };
    const { rows } = await study({ ...limited, measure: ['world.sent'], seeds: 1 });
    expect(rows.map(({ measures }) => measures['world.sent'])).toEqual([81, NaN]);
    const result = await compare({
      ...limited,
      measure: 'world.sent',
      within: { 'network.loss': [0, 0.1] },
      settings: 2,
    });
    expect(result.difference.mean).toBeNaN();
    expect(result.holds).toBeUndefined();
  });

  it('leaves the time so far of an older table out of its law', async () => {
    const vary = { 'environment.unitSeconds': [1, 2, 3, 4, 10] };
    const { header, rows } = await study({ ...options, vary, measure: ['time-taken'] });
    const older = rows.map((row) =>
      row.ended === 'time' ? { ...row, measures: { 'time-taken': 3600 } } : row,
    );
    expect(fit({ header, rows: older }).points).toBe(8);
  });

  it('gives no law to unfinished runs', async () => {
    const vary = { 'environment.unitSeconds': [1, 2, 3, 4, 10] };
    const fitted = fit(await study({ ...options, vary, measure: ['time-taken'] }));
    expect(fitted).toMatchObject({ points: 8, warnings: [expect.stringMatching(/^2 of 10 runs/)] });
  });

  it('names no difference from a design that did not finish', async () => {
    const designs = { fast: { 'environment.unitSeconds': 1 }, slow: { 'environment.unitSeconds': 10 } };
    const result = await compare({ ...options, designs, measure: 'makespan' });
    expect(result.difference.mean).toBeNaN();
    expect(unfinishedIn(result)).toHaveLength(1);
  });
});
