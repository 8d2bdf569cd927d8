import { findings } from '../axe.ts';
import { expect, test } from './fixture.ts';

test('the reason for the last tick arrives in place, follows the settings and survives a reload', async ({
  playground,
  page,
}) => {
  const reason = page.locator('.playground-reason');
  const view = page.locator('.playground-view');
  const boxOf = (name: string) =>
    page.getByRole('row', { name: new RegExp(`^${name}`) }).getByRole('checkbox');
  await playground.openExample('hidden-picture');
  await page.getByRole('button', { name: 'Compare', exact: true }).click();
  await page.getByRole('button', { name: /^Topology / }).click();
  await boxOf('Star').click();
  await expect(reason).toHaveAttribute('aria-live', 'polite');
  const before = await view.boundingBox();
  await expect(reason).toHaveText(/Star is behind because its agents depend on a hub with 47 neighbours/);
  expect(await view.boundingBox()).toEqual(before);
  expect(await findings(page)).toEqual([]);

  await boxOf('Complete graph').click();
  await expect(reason).toHaveText(/Complete graph is behind because of the sending limit/);
  await playground.button('Done comparing').click();
  await expect(page).not.toHaveURL(/compare=/);
  await page.reload();
  await expect(reason).toHaveText(/Complete graph is behind because of the sending limit/);

  // Without the limit, Complete graph leads.
  await page.getByRole('switch', { name: /^Sending limit/ }).click();
  await expect(reason).not.toContainText('Complete graph is behind');
  await expect(reason).toHaveText(/Grid is behind because its agents are 3.9 hops apart/);
  await expect(page.locator('.playground-cause')).not.toContainText('Biggest effect');
});
