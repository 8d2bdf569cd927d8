import { expect, it } from 'vitest';
import type { Charge, Pricing } from '../../../../src/extras/traces/analysis/cost.ts';
import type { LearnedWorkflow } from '../../../../src/extras/traces/workflow/learn.ts';
import { priceNodes } from '../../../../src/extras/traces/workflow/prices.ts';
import { partial } from '../../../helpers/partial.ts';

const charge: Charge = {
  model: 'private',
  requestedModel: 'private',
  promptTokens: 0,
  input: 900_000,
  output: 100_000,
  cacheRead: null,
  cacheWrite: null,
};

it.each([
  {
    basis: 'as the list price does',
    listed: { input: 1, output: 6, cacheRead: 0, cacheWrite: 0 },
    price: { input: 2, output: 12 },
  },
  { basis: 'by tokens without a list price', listed: undefined, price: { input: 3, output: 3 } },
])('divides a recorded cost between input and output $basis', ({ listed, price }) => {
  const bill = {
    paid: { recordedDollars: 3, charges: [] },
    listed: { recordedDollars: null, charges: [charge] },
  };
  const pricing: Pricing = { listPrice: () => listed, userPrice: () => ({}) };
  const { byNode } = priceNodes(partial<LearnedWorkflow>({ bills: new Map([['writer', bill]]) }), pricing);
  expect(byNode.get('writer')).toEqual(price);
});
