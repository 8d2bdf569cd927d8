import { findings } from '../axe.ts';
import { expect, test } from './fixture.ts';

test('the Task menu chooses what is simulated and what was measured', async ({ playground, page }) => {
  await playground.openExample('team-designs');
  const menu = page.getByRole('combobox', { name: 'Task', exact: true });
  const main = page.getByRole('main');
  await expect(main).toContainText('Real teams of 4 gained 28 points');
  await expect(main).toContainText('One simulated run.');
  await page.getByRole('button', { name: /^Try: set Task/ }).click();
  await expect(menu.locator('option:checked')).toHaveText('Planning');
  await expect(main).toContainText('Real teams of 4 lost 29 points');
  await menu.selectOption('Shell tasks');
  await expect(main).toContainText('not fitted to this task');

  const chart = page.getByRole('figure', { name: 'What was measured' });
  await chart.getByRole('img').hover({ position: { x: 20, y: 25 } });
  await expect(chart.getByRole('tooltip')).toContainText(/Research: search.*gained in 3 of 4 studies/);
  await chart.getByRole('toolbar').press('End');
  await expect(chart.getByRole('tooltip')).toContainText(/Destefanis and Aste.*−4\.2 points.*Source: arXiv/);
  await page.keyboard.press('Escape');
  await chart.getByRole('button', { name: 'Sources' }).click();
  await expect(page.getByRole('dialog').getByText(/^Source: /)).toHaveCount(28);
  await expect(page.getByRole('dialog')).toContainText(/\d× turns/);
  expect(await findings(page)).toEqual([]);
  await page.keyboard.press('Escape');

  await playground.click('All parameters');
  await page.getByRole('button', { name: /^Environment/ }).click();
  const share = page.getByRole('textbox', { name: 'Decomposability value' });
  await share.fill('75');
  await share.press('Enter');
  await expect(main).not.toContainText('Real teams', { timeout: 45_000 });
  await expect(chart).not.toContainText('This task');
  await playground.click('Done');
  await expect(menu.locator('option:checked')).toHaveText('Custom');
});
