import { expect, test } from './fixture.ts';

test('a headline is about a crash, until that is undone', async ({ playground, page }) => {
  const headline = page.locator('.playground-result');
  await playground.openExample('hot-service');
  await playground.inspect(6);
  await playground.click('Crash');
  await expect(headline).toContainText(/requests missed .* your crash/);
  await playground.click('Undo');
  await expect(headline).toContainText('to keep up');
  await expect(page.locator('.curve-finding')).toHaveCount(0);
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

test('a new learner reaches both runs, which keep their names', async ({ playground, page }) => {
  await playground.openExample('shared-q-learning');
  await playground.choose('Learner', 'sarsa');
  await expect
    .poll(async () => {
      const { scenario, pinned } = JSON.parse(await playground.download('Save'));
      return [scenario.learner.id, pinned[0].scenario.learner.id];
    })
    .toEqual(['sarsa', 'sarsa']);
  await expect(page.locator('.playground-run-name')).toHaveText(['Sharing', 'No sharing']);
});

test('a crash names a run beside a kept one, until it is undone', async ({ playground, page }) => {
  const names = page.locator('.playground-pane .playground-run-name');
  await playground.openExample('raft');
  await playground.click('Keep this run');
  const before = await names.allTextContents();
  await playground.inspect(2);
  await playground.click('Crash');
  await expect(names).toHaveText([/ crashes$/, 'No action']);
  await page.screenshot({ path: 'tests/output/named.png' });
  await playground.click('Undo');
  await expect(names).toHaveText(before);
});
