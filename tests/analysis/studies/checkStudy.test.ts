import { expect, it } from 'vitest';
import { range } from 'd3';
import { checkStudy } from '../../../src/analysis/studies/checkStudy.ts';
import { smallScenario } from '../../helpers/layers.ts';

const measure = 'world.sent';
const grid = { agents: range(500), 'network.loss': range(100) };
const check = (change: object) => () =>
  checkStudy({
    scenario: { ...smallScenario, version: 1 },
    vary: {},
    designs: { a: {}, b: {} },
    measure: [measure],
    seeds: 1,
    ...change,
  });

it.each<[field: string, accepted: unknown[], refused: unknown[]]>([
  ['vary', [grid], [null, 3, { seed: [1] }, { agents: 3 }, { agents: [] }, { ...grid, agents: range(501) }]],
  ['points', [[{}]], [{}, [null]]],
  ['designs', [{ a: {} }], [null, {}, { a: 1 }]],
  ['measure', [[measure]], [measure, [], [1]]],
  ['seeds', [1, 1e6], [0, 1.5, 1e6 + 1]],
  ['against', ['b'], ['c']],
  ['seconds', [0.5], [0, Infinity]],
  ['maxEvents', [1], [0, 1.5]],
  ['until', [0.5], [0, Infinity]],
  [
    'reach',
    [
      { measure, atLeast: 0 },
      { measure, atMost: 0 },
    ],
    [{ measure }, { measure, atLeast: 0, atMost: 1 }, { measure, atLeast: 0, every: 0 }],
  ],
  ['settle', [{ measure, seconds: 0.5 }], [{ measure, seconds: 0 }]],
])('a study’s %s is refused by name just outside its range', (field, accepted, refused) => {
  for (const value of accepted) expect(check({ [field]: value })).not.toThrow();
  for (const value of refused)
    expect(check({ [field]: value })).toThrow(new RegExp(`^${field}[.:].*; expected`));
});

it('counts further points for each design, and refuses to measure what it varies', () => {
  expect(check({ vary: grid, points: [{}] })).toThrow('100002 points');
  expect(check({ vary: grid, measure: ['agents'] })).toThrow('also a varied parameter');
});
