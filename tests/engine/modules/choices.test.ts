import { describe, expect, it, vi } from 'vitest';
import { range } from 'd3';
import { degree, neighbour } from '../../../src/engine/contract/graph.ts';
import { atOnce } from '../../../src/engine/contract/resumable.ts';
import { createInitialValues } from '../../../src/engine/modules/protocols/shared/averaging/initial.ts';
import { shapes } from '../../../src/engine/modules/tasks/shapes.ts';
import { expectClose, expectShare, openLayer } from '../../helpers/layers.ts';

function neighboursIn(topology: object, agents: number, agent: number): number[] {
  const { graph } = openLayer('protocol', { topology, agents }).host;
  return range(degree(graph, agent)).map((k) => neighbour(graph, agent, k));
}

// The root has the children 1 and 2, whose own are 3, 4 and 5, 6.
it.each([
  { among: 'team', neighbours: [2, 6] },
  { among: 'level', neighbours: [2, 3, 4, 6] },
  { among: 'anyone', neighbours: [0, 1, 2, 3, 4, 6] },
])('a hierarchy with all cross-links among $among links agent 5 to $neighbours', ({ among, neighbours }) => {
  expect(neighboursIn({ id: 'hierarchy', children: 2, crossLinks: 4, among }, 7, 5)).toEqual(neighbours);
});

it.each([
  { options: {}, neighbours: [1, 4, 6, 9] },
  { options: { neighbourhood: 'hexagonal' }, neighbours: [1, 2, 4, 6, 9, 10] },
  { options: { links: 'none' }, neighbours: [] },
  { options: { links: 'all' }, neighbours: range(12).toSpliced(5, 1) },
])('a grid of 4 × 3 with $options links agent 5 to $neighbours', ({ options, neighbours }) => {
  expect(neighboursIn({ id: 'grid', ...options }, 12, 5)).toEqual(neighbours);
});

describe('averaging starts', () => {
  const { host } = openLayer('protocol', { topology: { id: 'path' } });
  const values = { low: 2, high: 10, given: [[7, 8, 9]] };
  host.chance.uniform = () => 0.25;

  it.each([
    ['random', [4, 4, 4, 4]],
    ['index', [0, 1, 2, 3]],
    ['one', [10, 2, 2, 2]],
    ['alternate', [2, 10, 2, 10]],
    ['given', [7, 8, 9, 7]],
  ] as const)('from %s values', (initial, expected) => {
    expectClose(atOnce(createInitialValues(host, { ...values, initial })), expected);
  });

  it('slowest on a path from half a cosine', () => {
    const start = atOnce(createInitialValues(host, { ...values, initial: 'slowest' }));
    expectClose(
      start.map((value) => value / start[0]),
      [1, 3, 5, 7].map((k) => Math.cos((k * Math.PI) / 8) / Math.cos(Math.PI / 8)),
    );
  });
});

describe('the steps of a task', () => {
  const { moduleRandom } = openLayer('protocol', {}).host;
  const values = { steps: 6, width: 2, parallelShare: 0.4, density: 1 };

  it.each([
    ['mixed', [[], [], [], [2], [3], [0, 1, 4]]],
    ['fork-join', [[], [0], [0], [1, 2], [3], [3]]],
    ['random', range(6).map((step) => range(step))],
  ] as const)('have the inputs of the shape %s', (shape, needs) => {
    expect(shapes[shape](values, moduleRandom)).toEqual(needs);
  });

  it('take one to three inputs from the layer before', () => {
    const needs = shapes.layered({ ...values, steps: 204, width: 4 }, moduleRandom);
    expect(
      needs.every((inputs, step) =>
        inputs.every((input) => Math.floor(input / 4) === Math.floor(step / 4) - 1),
      ),
    ).toBe(true);
    for (const count of [1, 2, 3]) expectShare(needs.slice(4), ({ length }) => length === count, 1 / 3);
  });
});

it.each([
  ['hamming', 175],
  ['extended', 200],
])('the code %s sends 100 bytes as %i', (code, bytes) => {
  const { world } = openLayer('protocol', {
    agents: 2,
    environment: { id: 'facts', limit: 1, bytes: 100 },
    protocol: { id: 'flooding' },
    remedies: [{ id: 'correct', code }],
  });
  world.advance(5);
  expect(world.transport.bytes).toBe(bytes);
});

it.each([
  { how: 'one', sizes: [1] },
  { how: 'minority', sizes: [1, 2] },
  { how: 'named', named: '1, 2, 3, 4', sizes: [4] },
  { how: 'groups', oneWay: true, sizes: [3] },
])('a partition of two groups of three cuts off $sizes agents: $how', ({ sizes, ...options }) => {
  const { world, host } = openLayer('faults.0', {
    agents: 6,
    topology: { id: 'stochastic-block', clusters: 2 },
    faults: [{ id: 'partition', law: 'random', betweenSeconds: 1, lastsSeconds: 1, ...options }],
  });
  const partition = vi.spyOn(host, 'partition');
  world.advance(100);
  expect(new Set(partition.mock.calls.flatMap(([sides]) => sides?.filter(Boolean).length ?? []))).toEqual(
    new Set(sizes),
  );
  expect(world.notes.some(({ text }) => text.includes('in one direction'))).toBe(options.oneWay === true);
});
