import { afterEach, describe, expect, it } from 'vitest';
import { missingValueCheck } from './missingValueCheck.ts';
import { base } from '../../../src/analysis/conformance/scenarios.ts';
import { add, catalog } from '../../../src/engine/catalog.ts';
import type { Metric } from '../../../src/engine/contract/metric.ts';
import { metricValues } from '../../../src/engine/kernel/outcome.ts';
import { openWorld } from '../../../src/engine/open.ts';
import { define } from '../../../src/node/package/define.ts';
import { contract } from '../../../src/node/package/testing.ts';
import { everyEntry } from '../../helpers/catalogEntries.ts';

const { says, check } = missingValueCheck;

it.each(everyEntry)(`$name ${says}`, ({ family, entry }) => expect(() => check(family, entry)).not.toThrow());

it('the common means and shares have no value at time 0', () => {
  expect(metricValues(openWorld(base))).toMatchObject({
    'world.redundant': Number.NaN,
    'world.available': Number.NaN,
    'world.timeToFailure': Number.NaN,
    'world.timeToRepair': Number.NaN,
  });
});

describe('a metric that reads 0 with nothing to divide by', () => {
  const id = 'zero-mean';
  const moduleWith = (declared: Partial<Metric>) =>
    define.remedy({
      ...{ id, label: 'Zero mean', summary: 'Reports 0.', source: 'A test', params: {} },
      metrics: [{ id: 'mean', label: 'Mean', unit: '', help: 'A mean.', read: () => 0, ...declared }],
      init: () => null,
    });
  // The catalog is shared with the other test files in this worker.
  afterEach(() => void (catalog.remedies as Map<string, unknown>).delete(id));

  it.each<[string, Partial<Metric>]>([
    ['a count', { count: () => 0 }],
    ['a weight', { weight: (_state, { now }) => now }],
    ['a percentile', { percentile: { rank: 0.5, histogram: () => [] } }],
    ['a mean since the start', { sinceStartOnly: true }],
    ['a mean over a period', { period: 'last 10 tasks' }],
    ['a mean over running agents', { help: 'Mean load of the running agents.' }],
  ])('is rejected if it declares %s', (_what, declared) => {
    const entry = moduleWith(declared);
    add('remedies', entry);
    expect(() => check('remedies', entry)).toThrow('mean = 0');
  });

  it('is accepted in a custom module', () => {
    const names = contract(moduleWith({ count: () => 0 })).map(({ name }) => name);
    expect(names).not.toHaveLength(0);
    expect(names).not.toContain(says);
  });
});
