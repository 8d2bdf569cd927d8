import { expect, test } from './fixture.ts';

test('the headline follows a setting and not the playhead, and keeps its height', async ({
  playground,
  page,
}) => {
  await page.setViewportSize({ width: 1024, height: 768 });
  await playground.openExample('small-world-gossip');
  const headline = page.locator('.playground-result[data-stale="false"]');
  await expect(headline).toHaveText(/small world wins/);
  const shipped = await headline.innerText();
  const row = page.locator('.playground-finding');
  const box = await row.boundingBox();
  await playground.seek(0.5);
  await expect(headline).toHaveText(shipped);

  await playground.field('Agents').fill('7');
  await playground.field('Agents').press('Enter');
  await expect(headline.filter({ hasNotText: shipped })).toHaveText(/plain ring/, { timeout: 30_000 });
  expect(await row.boundingBox()).toEqual(box);
  await playground.click('Undo');
  await expect(headline).toHaveText(shipped);
});
