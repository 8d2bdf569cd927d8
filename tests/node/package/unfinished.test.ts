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
const unfinishedIn = ({ warnings = [] }: { warnings?: readonly string[] }) =>
  warnings.filter((text) => text.includes('unfinished'));

describe('a run', () => {
  it('keeps the makespan so far, and warns that it is not final', () => {
    const outcome = run(shop);
    expect(outcome).toMatchObject({ ended: 'time', measures: { 'environment.makespan': 360 } });
    expect(unfinishedIn(outcome)).toEqual([expect.stringMatching(/3600 .*environment.makespan.*--seconds/)]);
  });

  it('has no warning once the shop is done', () => {
    const outcome = run(shop, { seconds: 20_000 });
    expect(outcome.measures['environment.makespan']).toBeCloseTo(805, 0);
    expect(unfinishedIn(outcome)).toEqual([]);
  });

  it.each<[string, object, object, object?]>([
    ['elapsed', { id: 'facts', limit: 1 }, { limit: 0 }],
    ['batchSeconds', { id: 'process', tasks: 10 }, { tasks: 0 }],
    [
      'stepsToKnow',
      { id: 'grid-world', ends: 'known' },
      { ends: 'never' },
      { learner: { id: 'q-learning' } },
    ],
  ])('warns of %s only if the work has an end', (metric, environment, endless, others) => {
    const warningsOf = (changes: object) =>
      unfinishedIn(
        run({ ...smallScenario, ...others, environment: { ...environment, ...changes } }, { seconds: 0.01 }),
      );
    expect(warningsOf({})).toEqual([expect.stringContaining(`environment.${metric}`)]);
    expect(warningsOf(endless)).toEqual([]);
  });
});

describe('a study', () => {
  const options = { scenario: shop, seeds: 2, threads: 0 };

  it('leaves unfinished runs out of its summary of a time to finish, but not out of its rows', async () => {
    const vary = { 'environment.unitSeconds': [1, 10] };
    const table = await study({ ...options, vary, measure: ['makespan', 'operations'] });
    expect(unfinishedIn(table)).toEqual([expect.stringMatching(/^2 of 4 runs .* of makespan leave/)]);
    expect(table.rows[1].measures.makespan).toBe(360);
    const summary = summarizeStudy(table.header.study, table.rows, new Map());
    expect(summary).toMatch(/done +80\d.* 100/);
    expect(summary).toMatch(/duration reached +– +\d/);
  });

  it('says nothing if it measures no such time, or stops at a threshold', async () => {
    expect(unfinishedIn(await study({ ...options, measure: ['operations'] }))).toEqual([]);
    const stopAt = { measure: 'operations', atLeast: 10 };
    expect(unfinishedIn(await study({ ...options, measure: ['makespan'], stopAt }))).toEqual([]);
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
