import { expect, it } from 'vitest';
import { firstSeedIndex, parseShard } from '../../../src/analysis/studies/shard.ts';

it.each([
  ['1/3', [0, 2, 1, 0]],
  ['2/3', [1, 0, 2, 1]],
  ['3/3', [2, 1, 0, 2]],
])('shard %s starts successive cells at the seeds %j', (text, seeds) => {
  expect([0, 1, 2, 3].map((cell) => firstSeedIndex(parseShard(text), cell))).toEqual(seeds);
});

it.each(['0/3', '4/3', '3', '1.5/3'])('refuses the shard %s', (text) => {
  expect(() => parseShard(text)).toThrow(`shard: ${text}; expected an index and a count`);
});
