import { expect, test } from './fixture.ts';

test('compared headers give the designs’ results and mark the winner, until a crash makes them live', async ({
  playground,
  page,
}) => {
  await playground.openExample('small-world-gossip');
  const panes = page.locator('.playground-pane');
  await expect(panes.locator('.playground-number')).toHaveText([
    '25 s until all know, on average',
    '60 s until all know, on average',
  ]);
  await expect(panes.first().locator('.playground-mark')).toHaveText(/Faster/);
  await expect(page.locator('.playground-mark')).toHaveCount(1);
  await expect(panes.first().locator('.playground-live')).toHaveText(/% of agents reached now$/);

  await page.getByRole('slider', { name: 'Agents', exact: true }).press('Home');
  await expect(panes.last().locator('.playground-number')).not.toContainText('60 s');
  await panes.first().getByRole('toolbar').press('ArrowRight');
  await playground.click('Crash');
  await expect(panes.first().locator('.playground-number')).not.toContainText('on average');
  await expect(page.locator('.playground-mark, .playground-live')).toHaveCount(0);
});

test('a mean at a deadline names it, and has no second estimate beside it', { tag: '@all' }, async ({
  playground,
  page,
}) => {
  await playground.openExample('recommenders');
  await playground.seek(0.5);
  const pane = page.locator('.playground-pane').first();
  await expect(pane.locator('.playground-number')).toHaveText(/^70% favourite picked, mean after 10\ss$/);
  await expect(pane.locator('.playground-live')).toBeEmpty();
  await expect(page.getByText(/^Mean of 48 runs after 10\ss/)).toBeVisible();
});

test('a run’s note yields to a result that contradicts it', async ({ playground, page }) => {
  await playground.openExample('trust');
  const note = page.locator('.run-cause').first();
  await expect(note).toHaveText(/^An answer key/);
  await page.getByRole('slider', { name: /^Dishonest/ }).press('End');
  await expect(note).toHaveText('Quarantine holds only half, so liars still win');
});

test('an example under More shows the figures that its headline quotes', { tag: '@all' }, async ({
  playground,
  page,
}) => {
  await playground.openExample('microservices');
  const figures = page.locator('.playground-pane .playground-number strong');
  await expect(figures).toHaveText(['923 ms', '490 ms']);
  await expect(page.locator('.playground-result')).toContainText(/923\sms.*490\sms/);
});

test('a question shows its designs’ results like any comparison', async ({ playground, page }) => {
  await playground.open('gossip');
  await playground.click('Show the answer');
  const figures = page.locator('.playground-pane .playground-number');
  await expect(figures.first()).toContainText('on average');
  await expect(page.locator('.playground-pane:has(.playground-mark)')).toHaveAccessibleName('Gossip');
});
