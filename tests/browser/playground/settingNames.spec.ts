import { expect, test } from './fixture.ts';

test('a setting has one name, and is found by its module’s name too', async ({ playground, page }) => {
  await playground.openExample('hidden-picture');
  await playground.click('All parameters');
  const filter = page.getByRole('searchbox', { name: 'Find a parameter' });
  const panel = page.locator('.all-parameters');
  for (const query of ['liars', 'byzantine']) {
    await filter.fill(query);
    await expect(
      panel.getByRole('group', { name: 'Liars settings' }).getByRole('switch', { name: 'Liars' }),
    ).toBeVisible();
    await expect(panel.getByRole('slider', { name: 'Number of liars' })).toBeVisible();
  }
  for (const query of ['don’t wait', 'wait for the slowest']) {
    await filter.fill(query);
    await expect(panel.getByRole('switch', { name: 'Don’t wait' })).not.toBeChecked();
  }
  for (const query of ['bandwidth', 'sending limit']) {
    await filter.fill(query);
    await expect(panel.getByRole('slider', { name: 'Sending limit' })).toBeVisible();
  }
  await playground.type('Sending limit', '2 kB/s');
  await playground.click('Done');
  await expect(page.getByRole('switch', { name: 'Sending limit: 2 kB/s' })).toBeChecked();
});
