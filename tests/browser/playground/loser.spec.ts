import type { Page } from '@playwright/test';
import { findings } from '../axe.ts';
import { expect, test } from './fixture.ts';

const headlineOf = (page: Page) => page.locator('.playground-result[data-stale=false]');
const nameOf = (page: Page, name: string) =>
  page.locator('.playground-run-name').getByRole('button', { name, exact: true });

test.beforeEach(async ({ playground, page }) => {
  await playground.open('playground?example=changing-picture&compare=topology');
  const list = page.getByRole('group', { name: 'Compare' });
  for (const name of [/^Star/, /^Small world/])
    await list.getByRole('row', { name }).getByRole('checkbox').click();
  await expect(headlineOf(page)).toContainText('between Small world (61%) and Star (36%)');
});

test('a click on the loser says why it lost, and Try runs the test as one undo step', async ({
  playground,
  page,
}) => {
  await nameOf(page, 'Star').click();
  await expect(headlineOf(page)).toContainText('Small world beats Star');
  await expect(page.locator('.playground-reason')).toContainText('Star is behind because');
  await playground.button('Why?').click();
  const reason = page.getByRole('region', { name: 'Why is Star behind Small world?' });
  await expect(reason.getByRole('row')).toHaveText([
    'Average match after 180 sStarSmall worldApply',
    'Now36%61%',
    'With equal weights51%62%Try',
    'No sending limit37%61%Try',
  ]);
  expect(await findings(page)).toEqual([]);

  await playground.button('Try: With equal weights').click();
  const figures = page.locator('.playground-pane .playground-number strong');
  await expect(figures.nth(1)).toHaveText('51%');
  await expect(figures.nth(2)).toHaveText('62%');
  await expect(page.locator('.playground-reason')).toHaveText(/^Star was behind because .*51%, against 62%/);
  await expect(page.getByText('No reason was found')).toHaveCount(0);
  await playground.click('Undo');
  await expect(figures.nth(1)).toHaveText('36%');
  await expect(reason).toBeVisible();
});

test('the curve and a key select a design too, and the link keeps it', async ({ playground, page }) => {
  const label = await page
    .locator('.small-curve svg text', { hasText: /^Star$/ })
    .last()
    .boundingBox();
  if (!label) throw new Error('The curve does not name Star');
  await page.mouse.click(label.x + label.width / 2, label.y + label.height / 2);
  await expect(nameOf(page, 'Star')).toHaveAttribute('aria-pressed', 'true');
  await page.keyboard.press('d');
  await expect(nameOf(page, 'Small world')).toHaveAttribute('aria-pressed', 'true');
  await nameOf(page, 'Star').click();
  await playground.settle();
  await page.reload();
  await expect(headlineOf(page)).toContainText('Small world beats Star');
  await playground.button('Menu of Star').click();
  await expect(page.getByRole('group', { name: 'Settings of Star' })).toBeVisible();
  await page.keyboard.press('Escape');
  await playground.button('All designs').click();
  await expect(headlineOf(page)).toContainText('the largest gap');
});

test('only a design’s own controls stand under its name', async ({ page }) => {
  const own = page.locator('.edited-run');
  await nameOf(page, 'Small world').click();
  await expect(own).toContainText('Only for Small world');
  await expect(own.getByRole('slider')).not.toHaveCount(0);
  await nameOf(page, 'Star').click();
  await expect(nameOf(page, 'Star')).toHaveAttribute('aria-pressed', 'true');
  await expect(own).toHaveCount(0);
});

test('a saved file keeps the selected design', async ({ playground, page }) => {
  await nameOf(page, 'Star').click();
  const saved = await playground.download('Save');
  await nameOf(page, 'Star').click();
  await expect(headlineOf(page)).toContainText('the largest gap');
  await playground.dropFile('star.json', saved);
  await expect(headlineOf(page)).toContainText('Small world beats Star');
  await expect(nameOf(page, 'Star')).toHaveAttribute('aria-pressed', 'true');
});

test('on a phone, the headline’s pencil leaves the picture’s button free', async ({ playground, page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await expect(page.locator('.playground-intro .target-picture')).toBeVisible();
  const pencil = await headlineOf(page).locator('> .icon-button').boundingBox();
  const draw = await playground.button('Draw the hidden picture').boundingBox();
  expect(pencil!.x + pencil!.width).toBeLessThanOrEqual(draw!.x);
});
