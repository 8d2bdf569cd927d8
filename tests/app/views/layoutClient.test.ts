import { expect, it, vi } from 'vitest';
import { stubBrowser } from '../fakeBrowser.ts';

const force = vi.fn(({ n }: { n: number }) => new Float32Array(n));
stubBrowser({ layout: () => ({ force }) });
const { requestLayout } = await import('../../../src/app/views/network/store/client.ts');
const { noticeStore } = await import('../../../src/app/common/store/notices.ts');

const graphOf = (n: number, target = 0) => ({
  n,
  offsets: Int32Array.of(0, 1),
  targets: Int32Array.of(target),
});
const layOut = (n: number, target?: number) =>
  new Promise((resolve) => requestLayout('force', graphOf(n, target), resolve));

it('computes a graph once for all who wait, and keeps twelve layouts', async () => {
  const cancelled = vi.fn();
  const first = layOut(1);
  requestLayout('force', graphOf(1), cancelled)();
  expect(await Promise.all([first, layOut(1)])).toEqual([new Float32Array(1), new Float32Array(1)]);
  expect(cancelled).not.toHaveBeenCalled();
  for (let target = 1; target < 12; target++) await layOut(1, target);
  await layOut(1);
  expect(force).toHaveBeenCalledTimes(12);
  await layOut(2);
  await layOut(1);
  expect(force).toHaveBeenCalledTimes(14);
});

it('reports a failed layout, and tries again', async () => {
  force.mockImplementationOnce(() => {
    throw new Error('Out of memory.');
  });
  expect(await layOut(3)).toBeNull();
  expect(noticeStore.getState().notices).toMatchObject([{ id: 'layout' }]);
  expect(await layOut(3)).toHaveLength(3);
});
