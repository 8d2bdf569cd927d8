import { expect, it } from 'vitest';
import { expectClose, openLayer } from '../../../helpers/layers.ts';

const traitsOf = (population: object) => openLayer('population', { agents: 2, population }).host.traits;

it('only selfish agents give their own reward a weight', () => {
  const { selfishness } = traitsOf({ id: 'alike', selfish: 0.5, ownWeight: 0.3 });
  expect([...selfishness.toSorted()]).toEqual([0, 0.3]);
});

it.each([
  { generalists: 0, first: [0.9, 0.3, 0.3], second: [0.3, 0.9, 0.3] },
  { generalists: 1, first: [0.5, 0.5, 0.5], second: [0.5, 0.5, 0.5] },
])(
  'a specialist has one strong skill, and a generalist the same total: %j',
  ({ generalists, first, second }) => {
    const { skill } = traitsOf({ id: 'specialists', kinds: 3, own: 0.9, foreign: 0.3, generalists });
    expectClose(skill, [...first, ...second]);
  },
);

it('agents that run the same model, in turn, have the same skill and speed', () => {
  const { traits } = openLayer('population', { agents: 5, population: { id: 'spread', models: 2 } }).host;
  for (const trait of [traits.skill, traits.speed])
    expect(Array.from(trait, (value) => trait.indexOf(value))).toEqual([0, 1, 0, 1, 0]);
});
