import { encodeLink } from '../../../src/document/links/link.ts';
import { examples } from '../../../src/content/examples/index.ts';
import { expect, test } from './fixture.ts';

test('compared recommenders on a ring show their network', { tag: '@all' }, async ({ playground, page }) => {
  const { document } = examples.find(({ id }) => id === 'recommenders')!;
  const scenario = { ...document.scenario, topology: { id: 'ring' } };
  await playground.open(encodeLink({ ...document, scenario }));
  const panes = page.locator('.playground-pane');
  await expect(panes.first().locator('.viz-network')).toBeVisible();
  await expect(panes.last().locator('.viz-environment')).toBeVisible();
});

test('a kept run joins the designs, and a fifth run shares the last picture', async ({
  playground,
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await playground.openExample('majority-vote');
  const names = page.locator('.playground-pane .playground-run-name');
  await expect(names).toHaveText(['Vote', 'Single answer']);
  await page.keyboard.press('p');
  await expect(names).toHaveText(['Vote', 'Single answer', 'Kept: vote']);
  await page.keyboard.press('p');
  await expect(names).toHaveCount(4);
  await page.keyboard.press('p');
  await expect(names.last()).toHaveText('Kept: vote (4)');
  await page.getByRole('combobox', { name: /Fourth picture/ }).selectOption('Kept: vote (3)');
  await expect(names).toHaveText(['Vote', 'Single answer', 'Kept: vote', 'Kept: vote (3)']);
});

test('beside a kept run, an obstacle restarts the run in place of hiding another picture', async ({
  playground,
  page,
}) => {
  await playground.openExample('hidden-picture');
  await playground.seek(0.3);
  await playground.click('Keep this run');
  await page.getByRole('switch', { name: 'Crashes' }).check();
  await expect(page.locator('.playground-pane .playground-run-name')).toHaveText(['Crashes', 'No crashes']);
  await expect(page.getByText('Crashes: on')).toHaveCount(0);
});
