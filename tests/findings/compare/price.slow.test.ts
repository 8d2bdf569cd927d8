import { expect, it } from 'vitest';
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

it('says which remedy is switched on', async () => {
  const noteOf = async (document: typeof start) =>
    (await openList(document, 'learner.compression')).table.note;
  expect(await noteOf(start)).not.toContain('switched on');
  expect(await noteOf(tweak(start, 'learner.waits', false))).toContain('“Don’t wait” is switched on.');
});
