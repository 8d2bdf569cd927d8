import type { Page } from '@playwright/test';
import { loadLink } from '../../../src/content/documents/load.ts';
import { findings } from '../axe.ts';
import { expect, test } from './fixture.ts';

const tallyOf = (page: Page) => page.locator('.playground-tally strong');
const countOf = async (page: Page) => Number.parseInt(await tallyOf(page).innerText(), 10);
const switchOf = (page: Page, name: string) => page.getByRole('switch', { name });

test('Try lets the liars in and defeats them, and rewind, Undo and the link keep the switches', async ({
  playground,
  page,
}) => {
  await playground.open();
  await expect(playground.clock).toHaveText('19.0 s');
  await playground.seek(0.2);
  await expect(tallyOf(page)).toHaveText('48 of 48');
  await playground.click('Try: switch on Liars');
  await playground.seek(0.4);
  await expect(tallyOf(page)).toHaveText(/ of 46$/);
  await expect.poll(() => countOf(page)).toBeLessThan(23);
  await playground.click('Try: switch on Drop outliers');
  await playground.seek(0.65);
  await expect.poll(() => countOf(page)).toBeGreaterThan(40);
  await expect(page.getByRole('slider', { name: 'Liars on' })).toBeVisible();

  await playground.seek(0.3);
  await expect(switchOf(page, 'Drop outliers')).not.toBeChecked();
  await playground.seek(0.65);
  await switchOf(page, 'Crashes').check();
  await expect(tallyOf(page)).toHaveText(/^0 of 2\d$/);
  await page.keyboard.press('Control+z');
  await expect(switchOf(page, 'Crashes')).not.toBeChecked();
  await expect.poll(() => countOf(page)).toBeGreaterThan(40);

  await playground.click('Nobody');
  await expect(page.getByText('alone, an agent has too few clues').first()).toBeVisible();
  await expect.poll(() => loadLink(page.url()).document.scenario.topology.links).toBe('none');
  await page.reload();
  await expect(playground.button('Nobody')).toHaveAttribute('aria-pressed', 'true');
  for (const name of ['Liars', 'Drop outliers']) await expect(switchOf(page, name)).toBeChecked();
});

test('a picture drawn by pointer and keyboard is learned, and outlasts an obstacle and a restart', async ({
  playground,
  page,
}) => {
  const target = page.locator('.target-pixels path');
  const topRow = [0, 1, 2, 3, 4, 5, 6].map((x) => `M${x} 0h1v1h-1z`).join('');
  const drawing = `${topRow}M0 1h1v1h-1z`;
  await playground.open();
  await playground.click('Draw the hidden picture');
  await playground.button('Row 1, column 1').dragTo(playground.button('Row 1, column 7'));
  await expect(target).toHaveAttribute('d', topRow);
  await playground.button('Row 1, column 1').press('ArrowDown');
  await page.keyboard.press('Space');
  await expect(target).toHaveAttribute('d', drawing);
  expect(await findings(page)).toEqual([]);
  await playground.click('Done');
  await expect(tallyOf(page)).toHaveText('0 of 48');
  await playground.seek(0.8);
  await expect(tallyOf(page)).toHaveText('48 of 48');
  await switchOf(page, 'Stragglers').check();
  await expect(tallyOf(page)).toHaveText('0 of 48');
  await playground.type('Agents', '16');
  await expect(tallyOf(page)).toHaveText(/ of 16$/);
  await expect(target).toHaveAttribute('d', drawing);
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, colorScheme: 'dark' });
  test('the agents, their curve and all switches fit, and a tap draws', async ({ playground, page, lab }) => {
    await playground.open();
    await expect(page.getByRole('switch')).toHaveCount(8);
    for (const one of await page.getByRole('switch').all()) await expect(one).toBeInViewport();
    await expect(playground.chart('Match with the picture')).toBeInViewport({ ratio: 0.99 });
    expect((await playground.view.boundingBox())?.height).toBeGreaterThanOrEqual(280);
    await switchOf(page, 'Liars').tap();
    await expect(tallyOf(page)).toHaveText(/ of 46$/);
    expect(await findings(page)).toEqual([]);
    await playground.button('Draw the hidden picture').tap();
    await playground.button('Row 2, column 3').tap();
    await expect(page.locator('.target-pixels path')).toHaveAttribute('d', 'M2 1h1v1h-1z');
    expect(await lab.overflow()).toBe(0);
  });
});
