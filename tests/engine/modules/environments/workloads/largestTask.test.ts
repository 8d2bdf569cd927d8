/** The search for the largest task that a team finishes in time. */
import { expect, it } from 'vitest';
import { patched } from '../../../../../src/analysis/studies/patched.ts';
import { largerTasksExamples } from '../../../../../src/content/examples/largerTasks.ts';
import type { Command } from '../../../../../src/engine/contract/command.ts';
import type { Value } from '../../../../../src/engine/contract/params.ts';
import { metricValues } from '../../../../../src/engine/kernel/outcome.ts';
import { openWorld } from '../../../../../src/engine/open.ts';

const [{ document }] = largerTasksExamples;

function largest(set: Record<string, Value>, commands: Command[] = []): number {
  const world = openWorld(
    patched(document.scenario, { agents: 4, 'environment.chainSteps': 0, ...set }),
    commands,
  );
  world.advance(400);
  return metricValues(world)['environment.largest'];
}

// After a second of reading, 11 rounds of 1.25 s fit. The last merges the results, and the others do a step per agent.
it.each([1, 12, 150])('finds 4 × 10 + 1 parallel steps from a first size of %i', (steps) => {
  expect(largest({ 'environment.parallelShare': 1, 'environment.steps': steps })).toBe(41);
});

// The chain's first step shares a round with the parallel steps.
it.each([0, 0.5, 1])('keeps a fixed chain’s length, also with a parallel share of %d', (share) => {
  expect(largest({ 'environment.chainSteps': 6, 'environment.parallelShare': share })).toBe(4 * 6 + 5);
});

it('follows a crash, and a restart', () => {
  const set = { 'environment.parallelShare': 1 };
  const crash: Command = { time: 130, do: 'crash', agent: 0 };
  expect(largest(set, [crash])).toBe(31);
  expect(largest(set, [crash, { time: 250, do: 'restart', agent: 0 }])).toBe(41);
});

it('stays within the sizes that can be generated', () => {
  expect(largest({ 'environment.parallelShare': 1, 'environment.deadlineSeconds': 0 })).toBe(200);
  expect(largest({ 'environment.deadlineSeconds': 0.5 })).toBe(0);
});

it('keeps the size of the tasks unless it is switched on', () => {
  expect(document.scenario.environment).toMatchObject({ id: 'tasks', grows: true });
  expect(largest({ 'environment.grows': false, 'environment.steps': 12 })).toBe(12);
});
