import { expect, test } from './fixture.ts';

test('a headline from a curve says that it leaves out a crash, until that is undone', async ({
  playground,
  page,
}) => {
  const headline = page.locator('.playground-result');
  await playground.openExample('hot-service');
  await playground.inspect(6);
  await playground.click('Crash');
  await expect(headline).toContainText(/to keep up.*\(had you not acted\)/);
  await playground.click('Undo');
  await expect(headline).not.toContainText('had you not acted');
});

test('a switch that restarts does so when it is switched off too', async ({ playground, page }) => {
  const rewriting = page.getByRole('switch', { name: /^Rewriting/ });
  const time = page.getByRole('slider', { name: 'Time', exact: true });
  await playground.openExample('shared-notebook');
  await rewriting.check();
  await playground.seek(0.9);
  await rewriting.uncheck();
  await playground.settle();
  await expect.poll(async () => Number(await time.inputValue())).toBeLessThan(0.9);
  await expect(page.getByRole('slider', { name: /^Rewriting/ })).toHaveCount(0);
});
