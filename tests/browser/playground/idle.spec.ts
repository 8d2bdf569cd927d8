import type { Page, Route } from '@playwright/test';
import { sampled } from '../../helpers/sample.ts';
import { expect, test } from './fixture.ts';

/** Marks each call to a worker with its method's name, and each request for an animation frame with "frame". */
test.beforeEach(({ page }) =>
  page.addInitScript(() => {
    const post = Worker.prototype.postMessage;
    Worker.prototype.postMessage = function (message: { path?: string[] }, ...rest: unknown[]) {
      performance.mark(String(message.path));
      Reflect.apply(post, this, [message, ...rest]);
    };
    const request = requestAnimationFrame;
    window.requestAnimationFrame = (callback) => {
      performance.mark('frame');
      return request(callback);
    };
  }),
);

async function expectIdle(page: Page): Promise<void> {
  const listWork = async () => {
    performance.clearMarks();
    await new Promise((resolve) => setTimeout(resolve, 500));
    return performance.getEntriesByType('mark').map(({ name }) => name);
  };
  await expect.poll(() => page.evaluate(listWork)).toEqual([]);
}

for (const id of ['gossip', 'votes-level-off'])
  test(`${id} becomes idle when it is paused`, async ({ playground, page }) => {
    await playground.openExample(id);
    await expectIdle(page);
  });

test('a playing run rests behind the Scaling tab, and then plays on', async ({ playground, page }) => {
  await playground.openExample('raft');
  await playground.click('Play');
  await playground.show('Scaling');
  await expectIdle(page);
  await playground.show('Run');
  await expect(playground.button('Pause')).toBeVisible();
  await expect(playground.clock).not.toHaveText((await playground.clock.textContent()) ?? '');
});

test('a run that restarts behind the Scaling tab catches up when it is shown', { tag: '@all' }, async ({
  playground,
  page,
}) => {
  await playground.openExample('quorums');
  await playground.click('Play');
  await playground.show('Scaling');
  await expectIdle(page);
  await playground.type('Agents', '7');
  expect(await page.evaluate(() => performance.getEntriesByName('seek').length)).toBe(0);
  await playground.show('Run');
  await expect(playground.clock).not.toHaveText((await playground.clock.textContent()) ?? '');
});

test('a pinned run on screen is charted without being computed again', async ({ playground, page }) => {
  await playground.openExample('cliff');
  await page.evaluate(() => performance.clearMarks());
  await playground.type('Agents', '3');
  await playground.seek(0.3);
  await expect(page.getByRole('img', { name: /Q-learning[^.]*: from / }).first()).toBeVisible();
  expect(await page.evaluate(() => performance.getEntriesByName('openSeries').length)).toBe(0);
});

test.describe('on a first visit', () => {
  test.use({ isFirstVisit: true });
  for (const id of sampled(['hidden-picture', 'cliff', 'votes-level-off'], String, 3))
    test(`${id} shows its question before the engine has loaded, its controls before the run opens, and keeps them in place`, async ({
      lab,
      page,
      playground,
    }) => {
      const held: Route[] = [];
      await page.route('**/engineWorker-*.js', (route) => void held.push(route), { times: 1 });
      await page.addInitScript(() => {
        const { postMessage } = Worker.prototype;
        const mayOpen = new Promise((resolve) => addEventListener('open-runs', resolve));
        Worker.prototype.postMessage = function (this: Worker, ...values: [{ path?: string[] }]) {
          const send = () => Reflect.apply(postMessage, this, values);
          if (values[0].path?.at(-1) === 'open') void mayOpen.then(send);
          else send();
        };
      });
      await page.goto(`${lab.address}#playground?example=${id}`);
      await expect(page.locator('.playground-heading h1')).toHaveText(/\?$/);
      await expect.poll(() => held.length).toBe(1);
      // The controls are drawn from the worker's description of the example's modules.
      await held[0].continue();
      await expect(page.locator('[data-path="agents"] [type="range"]')).toBeVisible();
      await expect(page.getByText('Starting the simulation…')).toBeVisible();
      // A handle has no box once its element has been replaced.
      const parts = await page.locator('h1, [data-path], .transport').elementHandles();
      const measure = () => Promise.all(parts.map((part) => part.boundingBox()));
      const before = await measure();
      await page.evaluate(() => dispatchEvent(new Event('open-runs')));
      await playground.settle();
      await expect(page.locator('.viz-chart svg[role="img"]').first()).toHaveAttribute(
        'aria-label',
        /from \S*\d/,
      );
      await expect(page.locator('.playground-result[data-stale=false]')).toHaveText(/[\w%]\.$/);
      await expect(page.locator('.playground-tile:empty')).toHaveCount(0);
      await expect.poll(measure).toEqual(before);
      await playground.type('Agents', '9');
      await expect(playground.button('Undo')).toBeVisible();
    });
});
