import { expect, test } from './fixture.ts';

test('a failed worker is reported, and Reset runs the same scenario again', async ({ playground, page }) => {
  await page.addInitScript(() => {
    window.Worker = class extends Worker {
      constructor(...options: ConstructorParameters<typeof Worker>) {
        super(...options);
        addEventListener('fail-workers', () =>
          this.dispatchEvent(new ErrorEvent('error', { message: 'out of memory' })),
        );
      }
    };
  });
  await playground.openExample('scale-free-gossip');
  await playground.click('Each agent');
  await playground.type('Fanout', '3');
  await page.evaluate(() => dispatchEvent(new Event('fail-workers')));
  await playground.button('Play').click();
  await expect(page.getByText('out of memory').first()).toBeVisible();

  await playground.click('Reset');
  await playground.seek(1);
  await expect(playground.field('Fanout')).toHaveValue('3');
  await expect.poll(() => playground.lastValue('Coverage')).toBe(100);
});

test('a worker that ends without an error leaves Save working, and Reset recovers', async ({
  playground,
  page,
}) => {
  await playground.openExample('scale-free-gossip');
  await playground.click('Each agent');
  await playground.type('Fanout', '3');
  await Promise.all(page.workers().map((worker) => worker.evaluate('setTimeout(() => self.close())')));
  await playground.button('Play').click();
  await expect(page.getByText('it ended unexpectedly').first()).toBeVisible();
  expect(await playground.download('Save')).toContain('fanout');

  await playground.click('Reset');
  await playground.seek(1);
  await expect(playground.field('Fanout')).toHaveValue('3');
  await expect.poll(() => playground.lastValue('Coverage')).toBe(100);
});
