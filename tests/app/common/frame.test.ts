import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { requestPaint, requestTick } from '../../../src/app/common/frame.ts';

// An earlier test file may have left the shared frame pending.
vi.hoisted(() => vi.resetModules());

const requested: FrameRequestCallback[] = [];

/** As a browser does, it runs microtasks after each callback, and goes on after one that throws. */
async function showFrame(): Promise<unknown[]> {
  const errors: unknown[] = [];
  for (const callback of requested.splice(0)) {
    try {
      callback(0);
    } catch (error) {
      errors.push(error);
    }
    await Promise.resolve();
  }
  return errors;
}

beforeEach(() => {
  vi.stubGlobal('requestAnimationFrame', (callback: FrameRequestCallback) => requested.push(callback));
});
afterEach(() => void vi.unstubAllGlobals());

it('paints once, after the ticks and the renders that they cause', async () => {
  const log: string[] = [];
  const paint = () => log.push('paint');
  const render = () => {
    log.push('render');
    requestPaint(paint);
  };
  requestPaint(paint);
  requestTick(() => {
    log.push('tick');
    requestPaint(paint);
    queueMicrotask(render);
  });
  await showFrame();
  expect(log).toEqual(['tick', 'render', 'paint']);
  expect(requested).toEqual([]);
});

it.each([requestTick, requestPaint])('gives a task that asks again the next frame: %#', async (request) => {
  let runs = 0;
  const task = () => {
    if (++runs < 3) request(task);
  };
  request(task);
  for (const expected of [1, 2, 3]) {
    await showFrame();
    expect(runs).toBe(expected);
  }
  expect(requested).toEqual([]);
});

it.each([requestTick, requestPaint])('loses no task to one that throws: %#', async (request) => {
  const other = vi.fn();
  request(() => {
    throw new Error('Broken');
  });
  request(other);
  expect(await showFrame()).toEqual([new Error('Broken')]);
  await showFrame();
  expect(other).toHaveBeenCalledOnce();
  expect(requested).toEqual([]);
});
