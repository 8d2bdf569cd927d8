import { expect, test } from 'vitest';
import { loads } from '../../../../src/engine/mathematics/graphs/load.ts';
import { graphOf } from '../../topologies/helpers.ts';
import { atOnce } from '../../../../src/engine/contract/pausing.ts';

test('the middle of a star carries what all the others send each other', () => {
  expect([...atOnce(loads(graphOf('star', 6), new Uint8Array(6).fill(1)))]).toEqual([30, 10, 10, 10, 10, 10]);
});
