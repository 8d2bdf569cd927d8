import { expect, it } from 'vitest';
import { listCells, tabulateRanking } from '../../../src/findings/compare/table.ts';
import { findExample, tweak } from '../../app/playground/tweaks.ts';
import { openList } from './lists.ts';

const start = tweak(findExample('hidden-picture').document, 'agents', 8);

it('prices compression in bytes under a limit that makes its rows send different numbers of messages', async () => {
  const { ranking } = await openList(tweak(start, 'network.bandwidth', 500), 'learner.compression');
  expect(ranking.price?.label).toBe('Bytes');
});

it('prices networks in messages under the same limit', async () => {
  const { ranking } = await openList(tweak(start, 'network.bandwidth', 500), 'topology');
  expect(ranking.price?.label).toBe('Messages');
});

it('gives a debate only a lower bound of its cost, and never lists it as the cheaper design', {
  timeout: 60_000,
}, async () => {
  const { setup, ranking, table } = await openList(
    findExample('votes-level-off').document,
    'architecture.strategy',
  );
  const byPrice = tabulateRanking(setup, ranking, 'price').groups[0].rows.filter(({ figure }) => figure);
  const [vote, debate] = ['vote', 'debate'].map((id) => byPrice.find(({ option }) => option.id === id));
  expect(vote?.priceText).toBe('8 ¢');
  expect(debate).toMatchObject({
    price: undefined,
    priceText: expect.stringMatching(/^≥\s\d/),
    remark: 'a reply’s price is not known',
  });
  expect(byPrice.at(-1)).toBe(debate);
  const cells = listCells(setup, ranking, table).find(([name]) => name === debate?.name);
  expect(cells?.slice(1, 3)).toEqual([debate?.mean, '']);
});

it('says which remedy is switched on', async () => {
  const noteOf = async (document: typeof start) =>
    (await openList(document, 'learner.compression')).table.note;
  expect(await noteOf(start)).not.toContain('switched on');
  expect(await noteOf(tweak(start, 'learner.waits', false))).toContain('“Don’t wait” is switched on.');
});
