import { expect, it } from 'vitest';
import type { Command } from '../../../../../../src/engine/contract/command.ts';
import { run } from './helpers.ts';

const FOREVER = 1e9;
const inWaves = { steps: 1, seconds1: 10, steady1: true, waves: true };
const batchSeconds = (agents: number, values: object, commands: Command[] = []): number =>
  run(agents, values, FOREVER, commands).batchSeconds;

it('60 tasks of 3 to 9 min on 8 agents take 66.1 min', () => {
  // The longest of k uniform times lies k / (k + 1) of the way up their range. Seven waves have 8 tasks, and one has 4.
  const expected = 7 * (3 + (6 * 8) / 9) + (3 + (6 * 4) / 5);
  expect(expected).toBeCloseTo(66.1, 1);
  const values = { steps: 1, seconds1: 360, spread1: 0.5, tasks: 60, waves: true };
  const runs = 400;
  let total = 0;
  for (let seed = 1; seed <= runs; seed++) total += run(8, values, FOREVER, [], { seed }).batchSeconds / 60;
  // One run has a standard deviation of 1.86 min.
  expect(Math.abs(total / runs - expected)).toBeLessThan((4 * 1.86) / Math.sqrt(runs));
});

it('a wave lasts until the last in line is through', () => {
  const values = { ...inWaves, steps: 2, seconds2: 5, steady2: true, limit2: 1, tasks: 4 };
  expect(batchSeconds(2, values)).toBe(40);
  expect(batchSeconds(2, { ...values, waves: false })).toBe(35);
});

it('a wave lasts until its rework is done', () => {
  const { completed, backlog } = run(100, { ...inWaves, back1: 0.5, tasks: 200 }, 25);
  expect(completed).toBeGreaterThan(50);
  expect(backlog).toBe(100);
});

it('a wave does not wait for handed-off work, and what returns joins the next one', () => {
  const values = { ...inWaves, steps: 2, seconds2: 3, steady2: true, handOffAfter: 1, tasks: 150 };
  expect(batchSeconds(100, values)).toBe(23);
  // Work comes back at 13 s, while half of the agents are idle and the others are in the second wave.
  const returning = { ...values, back2: 0.5 };
  const { completed, backlog } = run(100, returning, 19);
  expect(backlog).toBeGreaterThan(25);
  expect(completed + backlog).toBe(100);
  expect(run(100, returning, 21).backlog).toBe(0);
});

it('the first wave has every agent that started up', () => {
  expect(batchSeconds(4, { ...inWaves, tasks: 8, startSeconds: 7 })).toBe(27);
});

it('a wave waits neither for a crashed agent nor for its return, and the lost task joins the next one', () => {
  const commands: Command[] = [
    { time: 105, do: 'crash', agent: 0 },
    { time: 106, do: 'restart', agent: 0 },
  ];
  expect(batchSeconds(2, { ...inWaves, tasks: 3, startSeconds: 100 }, commands)).toBe(130);
});

it('tasks that skip every step end their wave at once', () => {
  expect(run(2, { ...inWaves, share1: 0.01, tasks: 50 }, FOREVER).completed).toBe(50);
});

it.each([{}, { arrivalsPerHour: 500 }])('waves change nothing without a batch: %o', (work) => {
  const values = { steps: 1, seconds1: 10, ...work };
  expect(run(3, { ...values, waves: true }, 1000)).toEqual(run(3, values, 1000));
});
