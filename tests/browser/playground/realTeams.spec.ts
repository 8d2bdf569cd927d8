import { findings } from '../axe.ts';
import { expect, keysOf, test } from './fixture.ts';

test('the Task menu chooses what was measured and what is simulated', async ({ playground, page }) => {
  await playground.open('playground?example=sequential-task');
  await page.getByRole('link', { name: 'What real teams did' }).click();
  await expect(page).toHaveURL(/example=team-designs&view=studies$/);
  const main = page.getByRole('main');
  const chart = page.getByRole('figure', { name: 'Real LLM teams against one agent' });
  const rows = chart.getByRole('listitem');
  await expect(rows.first()).toContainText(/^Research.*Usually gained.*team 63%, one agent 35%/);
  await expect(main).toContainText('In 8 studies of research, teams usually gained.');
  await expect(playground.view.getByRole('button', { name: /^Overlook a part/ })).toBeVisible();
  await expect(playground.view).not.toContainText('%');
  await expect(page.getByRole('slider', { name: 'Agents' })).toHaveCount(0);

  await chart.getByRole('img').hover({ position: { x: 20, y: 40 } });
  await expect(chart.getByRole('tooltip')).toContainText(/Research: search.*gained in 3 of 4 studies/);
  await keysOf(chart.getByRole('img')).press('End');
  await expect(chart.getByRole('tooltip')).toContainText(/−4\.2 points.*told everything.*Source: arXiv/);
  await page.keyboard.press('Escape');
  expect(await findings(page)).toEqual([]);
  await playground.button('Sources').click();
  await expect(page.getByRole('dialog').getByText(/^Source: /)).toHaveCount(28);
  await page.keyboard.press('Escape');

  const menu = playground.picker('Task');
  await page.getByRole('button', { name: /^Try: set Task/ }).click();
  await expect(rows.nth(3)).toContainText('Planning: team 28%, one agent 57%');
  await expect(main).toContainText('In 3 studies of taking actions, teams gained with the authors’ own');
  await menu.selectOption('Shell tasks');
  await expect(main).toContainText('Hypothesis, not fitted to this task');
  await playground.button('Simulation').click();
  await expect(main).toContainText(
    /In this simulation, which is not fitted to this task, .*Real teams showed no clear change/,
  );
  await expect(chart).toHaveCount(0);

  await playground.button('Measured').click();
  await expect(rows.nth(2)).toContainText('Shell tasks: team 25%');
  await playground.click('All parameters');
  await page.getByRole('button', { name: /^Task / }).click();
  const share = page.getByRole('textbox', { name: 'Decomposability value' });
  await share.fill('75');
  await share.press('Enter');
  await expect(chart).not.toContainText('Shell tasks');
  await playground.click('Done');
  await expect(menu.locator('option:checked')).toHaveText('Custom');
});
