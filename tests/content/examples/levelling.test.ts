import { expect, it } from 'vitest';
import { patched } from '../../../src/analysis/studies/patched.ts';
import type { Example } from '../../../src/content/examples/example.ts';
import { examples } from '../../../src/content/examples/index.ts';
import { describeLevelling } from '../../../src/content/examples/levelling.ts';
import type { Reading } from '../../../src/content/examples/resultPhrases.ts';
import type { Scenario } from '../../../src/engine/contract/scenario.ts';
import { experiment } from './experiment.ts';

const example = examples.find(({ id }) => id === 'votes-level-off') as Example;
const { scenario, pinned } = example.document;
const run = { text: () => '50%' } as unknown as Reading;
const state = (set = {}) => describeLevelling(patched(scenario, set) as unknown as Scenario)?.(run);

it.each(['gpqa', 'cruxeval'])('states what one voter and many solve on %s', (preset) => {
  const set = { 'environment.preset': preset };
  const [, limit, single] =
    /^Votes level off at (\d+)%\. One sample solves (\d+)%, and a vote of 8 has solved 50%\.$/.exec(
      state(set) ?? '',
    ) ?? [];
  const read = experiment(example);
  const simulate = (agents: number) => read('environment.success', { set: { ...set, agents } });
  // A run has 2,400 tasks, so three standard errors are about three points.
  expect(Math.abs(Number(single) - simulate(1))).toBeLessThan(3);
  expect(Math.abs(Number(limit) - simulate(64))).toBeLessThan(3);
});

it('names no limit if errors are independent', () => {
  expect(state({ 'environment.equalTasks': true })).toMatch(/^One sample solves/);
});

it('says nothing where the formula for a vote does not hold', () => {
  expect(describeLevelling(pinned[0].scenario)).toBeUndefined();
  expect(state({ 'architecture.strategy': 'checker' })).toBeUndefined();
  expect(state({ 'environment.model': 'mixed' })).toBeUndefined();
  expect(describeLevelling({ ...scenario, faults: [{ id: 'crashes' }] })).toBeUndefined();
});
