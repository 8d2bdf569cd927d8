import { expect, it } from 'vitest';
import { toggleOption } from '../../../src/document/comparison.ts';
import { scenarioDifferences } from '../../../src/document/differences.ts';
import { runLabels } from '../../../src/document/lineup.ts';
import { catalog, findExample, tweak } from '../../app/playground/tweaks.ts';
import { lineOf, openTrials } from './open.ts';

const withoutGrid = ['ring', 'tree', 'watts-strogatz', 'grid'].reduce(
  (document, id) => toggleOption(catalog, document, { path: 'topology' }, id),
  findExample('changing-picture').document,
);

it('counts no change where the first design has only been unticked', async () => {
  expect(runLabels(catalog, withoutGrid)).toEqual(['Ring', 'Tree', 'Small world']);
  expect(await lineOf(withoutGrid)).toBe('');
});

it('counts what else the user did, from a start that is the same design', async () => {
  const { setup } = await openTrials(tweak(withoutGrid, 'network.loss', 0.3));
  expect(setup.changes.map(({ label }) => label)).toEqual(['Packet loss 30%']);
  expect(scenarioDifferences(catalog, setup.start, withoutGrid.scenario)).toEqual([]);
});
