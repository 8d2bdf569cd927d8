import { it } from 'vitest';
import { range } from 'd3';
import {
  drawSteps,
  drawValue,
  type Values,
} from '../../../../../src/engine/modules/environments/workloads/tasks/generate.ts';
import { expectShare, openLayer } from '../../../../helpers/layers.ts';

const open = (options: object) =>
  openLayer<unknown, Values>('environment', { environment: { id: 'tasks', steps: 1, ...options } });

it.each([
  ['equal', 1],
  ['exponential', 1 / Math.E],
  ['heavy', 3 ** -1.5],
])('%s values reach their mean of 1 with probability %d', (valueLaw, probability) => {
  const { host, values } = open({ valueLaw });
  expectShare(range(1000), (serial) => drawValue(host, values, serial) >= 1, probability);
});

it.each([
  ['equal', 1],
  ['exponential', 1 / Math.E],
])('%s work reaches its mean with probability %d, and difficulty is uniform', (workLaw, probability) => {
  const { host, values } = open({ workLaw, work: 3, difficulty: 0.5, spread: 0.2 });
  const steps = range(1000).flatMap((serial) => drawSteps(host, values, serial));
  expectShare(steps, ({ work }) => work >= 3, probability);
  expectShare(steps, ({ difficulty }) => difficulty > 0.6, 0.25);
});
