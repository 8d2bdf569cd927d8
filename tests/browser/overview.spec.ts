import { findings } from './axe.ts';
import { expect, test } from './lab.ts';

const systemsWith = (agents: number): string => `.overview-system[data-agents="${agents}"]`;

test('the Overview follows its slider, fits a slide, and opens a system at that size @quick', async ({
  lab,
  page,
}) => {
  const hiddenHeight = () => page.locator('main').evaluate((main) => main.scrollHeight - main.clientHeight);
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await lab.open();
  await page.getByRole('link', { name: 'Overview' }).click();
  await expect(page.locator(systemsWith(16))).toHaveCount(6);
  await expect(lab.button('Play')).toBeVisible();
  expect(await hiddenHeight()).toBe(0);
  expect(await findings(page)).toEqual([]);

  await page.getByRole('slider', { name: 'Agents in all six systems' }).press('End');
  await expect(page.locator(systemsWith(48))).toHaveCount(6);
  await expect(page.getByText(/^[34]\d of 48 waiting$/)).toBeVisible();
  await expect(page).toHaveURL(/#overview\?agents=48$/);
  await lab.button('Present').click();
  await expect(lab.button('Exit')).toBeVisible();
  expect(await hiddenHeight()).toBe(0);
  await lab.button('Exit').click();

  await page.getByRole('link', { name: 'all need the same resource' }).press('Enter');
  await expect(lab.headline).toHaveText('Servers that share one lock');
  await expect(page.getByRole('img', { name: /of 48 waiting\. One at a time/ })).toBeVisible();
  await page.goBack();
  await expect(page.locator(systemsWith(48))).toHaveCount(6);
});

test('the Overview shows what helps, and opens a remedy beside its system', async ({ lab, page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await lab.open('overview?agents=48');
  const helps = page.getByRole('switch', { name: 'Show what helps' });
  await expect(helps).not.toBeChecked();
  await helps.press('Space');
  await expect(page).toHaveURL(/#overview\?agents=48&remedies=on$/);
  await expect(page.locator(systemsWith(48))).toHaveCount(6);
  await expect(page.getByRole('img', { name: /With the remedy/ })).toHaveCount(4);
  for (const caption of [/^\d of 48 waiting$/, /lag by [1-9]/, /\d\d answers thrown out$/, /\d repairs$/])
    await expect(page.getByText(caption)).toBeVisible();
  expect(await page.locator('main').evaluate((main) => main.scrollHeight - main.clientHeight)).toBe(0);
  expect(await findings(page)).toEqual([]);

  await page.getByRole('link', { name: 'all need the same resource' }).press('Enter');
  await expect(page.getByRole('slider', { name: 'Popular item’s share' })).toBeVisible();
  await expect(page.locator('.playground-result')).toContainText('Split lock beats One lock');
  await expect(page.getByRole('img', { name: /against Servers.*One lock is .+ at 48/ })).toBeVisible();
  await page.goBack();
  await expect(helps).toBeChecked();
});

test('the Overview keeps its slider in reach on a phone', { tag: '@all' }, async ({ lab, page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.emulateMedia({ colorScheme: 'dark' });
  await lab.open('overview?agents=900');
  await expect(page.locator(systemsWith(48))).toHaveCount(6);
  await page.getByText(/^\d+ of 10 arrived this time$/).scrollIntoViewIfNeeded();
  await expect(page.getByRole('slider')).toBeInViewport();
  expect(await lab.overflow()).toBe(0);
  expect(await findings(page)).toEqual([]);
});
