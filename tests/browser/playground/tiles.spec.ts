import { expect, test } from './fixture.ts';

test('tiles follow a crash and a rewind, and export as vectors', async ({ playground, page }) => {
  const legend = page.locator('.viz-network').getByRole('list', { name: 'Legend' });
  await playground.openExample('hidden-picture');
  await playground.inspect(9);
  await playground.click('Crash');
  await expect(legend).toContainText('Crashed');
  await page.keyboard.press('Escape');
  await page
    .locator('.viz-network')
    .getByRole('button', { name: /^Export/ })
    .press('Enter');
  const svg = await playground.download('SVG image');
  expect(svg).not.toContain('<image');
  expect(svg.split('<path').length).toBeGreaterThan(2 * 48);
  await playground.seek(0);
  await expect(legend).not.toContainText('Crashed');
});
