import { expect, it } from 'vitest';
import * as fc from 'fast-check';
import { deviation, mean, range } from 'd3';
import { atOnce } from '../../../../../src/engine/contract/resumable.ts';
import {
  countClasses,
  countPredictions,
  measureRecall,
} from '../../../../../src/engine/modules/environments/datasets/dataset/classCounts.ts';
import {
  type Dataset,
  readSample,
} from '../../../../../src/engine/modules/environments/datasets/dataset/data.ts';
import { generators } from '../../../../../src/engine/modules/environments/datasets/dataset/generators.ts';
import type { DatasetState } from '../../../../../src/engine/modules/environments/datasets/dataset/index.ts';
import { NormalEquations } from '../../../../../src/engine/modules/environments/datasets/dataset/leastSquares.ts';
import {
  computeAccuracy,
  computeLoss,
} from '../../../../../src/engine/modules/environments/datasets/dataset/objective.ts';
import { encodeOneHot } from '../../../../../src/engine/modules/environments/datasets/dataset/oneHot.ts';
import { findOptimum } from '../../../../../src/engine/modules/environments/datasets/dataset/optimum.ts';
import type { DatasetValues } from '../../../../../src/engine/modules/environments/datasets/dataset/params.ts';
import {
  assignStrata,
  partitionRows,
} from '../../../../../src/engine/modules/environments/datasets/dataset/partition.ts';
import { mlpPredictor } from '../../../../../src/engine/modules/environments/datasets/dataset/predictors.ts';
import { quickselect } from '../../../../../src/engine/modules/environments/datasets/dataset/quickselect.ts';
import { expectClose, openLayer } from '../../../../helpers/layers.ts';

const open = (options = {}) =>
  openLayer<DatasetState, DatasetValues>('environment', { environment: { id: 'dataset', ...options } });
const { host, values: defaults } = open();

/** Agent 0 has the first two samples, agent 1 none and agent 2 four. The last three are for testing. */
const createData = (classes: number): Dataset => ({
  features: 1,
  classes,
  classNames: [],
  columns: [],
  samples: 9,
  x: Float64Array.of(-1, 1, -1, 1, -1, 1, -1, 1, 2),
  y: Float64Array.of(0, 1, 1, 1, 1, 1, 0, 0, 1),
  offsets: Int32Array.of(0, 2, 2, 6),
  driftDirections: Float64Array.of(1, -0.5),
});

/** Every normal draw is 2, and every uniform one ⅙. */
function fixDraws(label = 0) {
  const { moduleRandom } = openLayer('environment', {}).host;
  return Object.assign(moduleRandom, { normal: (): number => 2, uniform: () => 1 / 6, below: () => label });
}

const COS_30 = Math.sqrt(3) / 2;
it.each([
  { source: 'clouds', label: 1, x: [8, 8], y: 1 },
  { source: 'moons', label: 0, x: [COS_30 - 0.3, 0.45], y: 0 },
  { source: 'moons', label: 1, x: [0.7 - COS_30, -0.05], y: 1 },
  { source: 'rings', label: 1, x: [0.95, 1.5 * COS_30 + 0.2], y: 1 },
  { source: 'line', label: 0, x: [2, 2], y: 10.2 },
  { source: 'wave', label: 0, x: [-4 / 3], y: Math.sin(-8 / 3) + 0.2 },
] as const)('places a sample of $source, class $label, with a noise of 0.2', ({ source, label, x, y }) => {
  const samples = atOnce(
    generators[source]({ rows: 2, classes: 2, features: 2, distance: 3, noise: 0.1 }, fixDraws(label)),
  );
  expectClose(samples.x, [...x, ...x]);
  expectClose(samples.y, [y, y]);
});

it.each([
  ['tanh', 1],
  ['relu', Math.SQRT2],
] as const)('starts a %s network with weights scaled by their inputs, and no bias', (activation, weight) => {
  const shape = { features: 4, classes: 0, outputs: 1, hidden: 2, activation };
  const weights = new Float64Array(mlpPredictor.size(shape));
  mlpPredictor.initialize(weights, shape, fixDraws());
  const unit = [weight, weight, weight, weight, 0];
  expectClose(weights, [...unit, ...unit, Math.SQRT2, Math.SQRT2, 0]);
});

it.each<[Partial<DatasetValues>, number, number[], number, number]>([
  [{ model: 'linear' }, 0, [2, 1], (1 + 4) / 4, 1 - 26 / (2 / 3)],
  [{ model: 'linear', l2: 0.1 }, 0, [2, 1], 1.25 + 0.2, -38],
  [{ model: 'linear' }, 2, [-1, 0, 1, 0], 0.5, 2 / 3],
  [{ model: 'logistic' }, 2, [Math.log(3), 0], -Math.log(0.75), 2 / 3],
  [{ model: 'softmax' }, 2, [Math.log(3), 0, 0, 0], -Math.log(0.25), 1 / 3],
  [{ model: 'network', hidden: 1, activation: 'relu' }, 0, [1, 0, 2, 0], 0.25, 1 - 13 / (2 / 3)],
])('scores %j with %i classes', (options, classes, weights, loss, accuracy) => {
  const [data, values, model] = [
    createData(classes),
    { ...defaults, ...options },
    Float64Array.from(weights),
  ];
  expectClose(
    [0, 1].map((agent) => computeLoss(data, host, values, agent, model)),
    [loss, 0],
  );
  expect(computeAccuracy(data, host, values, model)).toBeCloseTo(accuracy, 9);
});

it('counts classes, predictions and recall', () => {
  const [data, model] = [createData(2), Float64Array.of(-1, 0, 1, 0)];
  expectClose(countClasses(data, 0, defaults, 2), [0, 4]);
  expectClose(countPredictions(data, 0, defaults, model), [1, 2]);
  expectClose(measureRecall(data, 0, defaults, model), [0.5, 1]);
});

it.each([
  { drift: 'labels', classes: 3, seconds: 60, sample: [2, 2] },
  { drift: 'labels', classes: 3, seconds: 120, sample: [2, 0] },
  { drift: 'labels', classes: 0, seconds: 119, sample: [2, -1] },
  { drift: 'labels', classes: 0, seconds: 120, sample: [2, 1] },
  { drift: 'centres', classes: 2, seconds: 50, sample: [1.75, 1] },
  { drift: 'centres', classes: 0, seconds: 50, sample: [2, 2] },
] as const)('moves the sample (2, 1): %j', ({ drift, classes, seconds, sample }) => {
  const x = new Float64Array(1);
  const y = readSample(createData(classes), 8, seconds, { ...defaults, drift }, x);
  expectClose([...x, y], sample);
});

it.each([
  { optimum: [1 / 6, 5 / 6] },
  { weighAgentsEqually: true, optimum: [0.25, 0.75] },
  { weighAgentsEqually: true, l2: 1, optimum: [0.125, 0.75] },
  { l2: 1, optimum: [1 / 12, 5 / 6] },
  { firstAgent: 1, optimum: [0, 1] },
  { classes: 2, optimum: [-1 / 6, 1 / 6, 1 / 6, 5 / 6] },
])(
  'finds the least-squares slope and bias: %j',
  ({ classes = 0, l2 = 0, firstAgent = 0, weighAgentsEqually = false, optimum }) => {
    expectClose(
      atOnce(
        findOptimum(
          createData(classes),
          0,
          { ...defaults, model: 'linear', l2 },
          { firstAgent, weighAgentsEqually },
        ),
      ),
      optimum,
    );
  },
);

it('recovers two planes from features that need pivoting', () => {
  const equations = new NormalEquations(2, 2);
  for (const [a, b] of [
    [0.1, 5],
    [0.2, 3],
    [0, -4],
    [0.3, 9],
  ])
    equations.add(Float64Array.of(a, b), Float64Array.of(2 * a + 3 * b + 4, 5 * a - b + 7), 0.5);
  const weights = new Float64Array(6);
  equations.solve(0, weights);
  expectClose(weights, [2, 3, 4, 5, -1, 7]);
});

it('selects as sorting does, and cuts a numeric target into fifths', async () => {
  await fc.assert(
    fc.property(fc.array(fc.nat(9), { minLength: 1 }), (numbers) => {
      expect(numbers.map((_, rank) => atOnce(quickselect(Float64Array.from(numbers), rank)))).toEqual(
        numbers.toSorted((a, b) => a - b),
      );
    }),
    { seed: 1, numRuns: 50 },
  );
  expect(atOnce(assignStrata(Float64Array.of(9, 0, 3, 4, 1, 8, 2, 7, 5, 6), 10, 0)).join('')).toBe(
    '4012041323',
  );
});

it.each([
  [13, [0, 3, 7, 13]],
  [2, [0, 0, 1, 2]],
  [3, [0, 1, 2, 3]],
])('gives each agent one of %i rows, and the rest as 1 : 2 : 3 by largest remainder', (rows, offsets) => {
  const moduleRandom = fixDraws();
  let weight = 0;
  moduleRandom.normal = () => Math.log(++weight) / 2;
  expectClose(
    atOnce(
      partitionRows(new Int32Array(rows), 1, { agents: 3, alpha: Infinity, unevenness: 2 }, moduleRandom),
    ).offsets,
    offsets,
  );
});

it('encodes only the categories of the training rows', () => {
  const samples = {
    ...createData(2),
    rows: 3,
    classNames: [],
    features: 2,
    columns: ['hue', 'size'],
    categories: [['red', 'tan', 'blue'], null],
    x: Float64Array.of(0, 5, 1, 6, 2, 7),
  };
  expect(atOnce(encodeOneHot(samples, Int32Array.of(0, 2)))).toMatchObject({
    isIndicator: [true, true, false],
    x: Float64Array.of(1, 0, 5, 0, 0, 6, 0, 1, 7),
  });
});

it('holds out a share of a table, and standardizes by the training rows', () => {
  const table = ['a,b,y', ...range(20).map((i) => `${i * i},${100 - 3 * i},${7 * i}`)].join('\n');
  const { x, y, offsets, driftDirections } = open({
    source: 'table',
    table,
    task: 'numbers',
    heldOut: 0.25,
    split: 'one',
  }).state.data;
  expectClose(offsets, [0, 15, 15, 15, 15]);
  for (const read of [(i: number) => x[2 * i], (i: number) => x[2 * i + 1], (i: number) => y[i]])
    expectClose([mean(range(15), read) ?? NaN, deviation(range(15), read) ?? NaN], [0, Math.sqrt(15 / 14)]);
  expectClose(
    y,
    range(20).map((i) => -x[2 * i + 1]),
  );
  expect(Math.hypot(...driftDirections)).toBeCloseTo(1, 9);
});
