import type { Page } from '@playwright/test';
import { expect, test } from './lab.ts';

/** What the keyboard is on, in words; "BODY" is nowhere. */
const focus = (page: Page): Promise<string> =>
  page.evaluate(() => {
    const { activeElement: on } = document;
    return on === null || on === document.body ? 'BODY' : (on.getAttribute('aria-label') ?? on.textContent);
  });

test('no shortcut acts behind what is open', async ({ lab, page }) => {
  await lab.open('how-many?agents=4&scale=curve');
  const before = page.url();
  await page.keyboard.press('c');
  await expect(page.getByRole('searchbox')).toBeVisible();
  await page.keyboard.type('small world 123 q');
  await page.keyboard.press('ArrowRight');
  await expect(page.getByRole('region', { name: 'Change this world' })).toBeFocused();
  expect(page.url()).toBe(`${before}&door=change`);
  await page.keyboard.press('Escape');

  await expect(lab.button('disturb')).toBeEnabled();
  await lab.button('disturb').press('Enter');
  await page.keyboard.press('Tab');
  await page.keyboard.type('3qc');
  await page.keyboard.press('ArrowRight');
  await expect(lab.button('disturb')).toHaveAttribute('aria-expanded', 'true');
  expect(page.url()).toBe(before);
  await page.keyboard.press('Escape');

  await lab.point.press('Enter');
  const numbers = page.getByRole('dialog', { name: /numbers/ });
  await expect(numbers).toBeFocused();
  await page.keyboard.type('small world 13 qc');
  await page.keyboard.press('ArrowRight');
  await expect(numbers).toBeFocused();
  expect(page.url()).toBe(before);
});

test('after a deed the keyboard goes on where it was, though what it pressed is gone', async ({
  lab,
  page,
}) => {
  await lab.open('how-many?agents=6&environment.steps=20');
  await lab.button(/^Put back: steps/).press('Enter');
  await expect(lab.button(/^Put back/)).toHaveCount(0);
  expect(await focus(page)).not.toBe('BODY');

  await lab.agents.press('ArrowRight');
  await lab.button('Crash it').press('Enter');
  await expect(page).toHaveURL(/hand=crash_agent_0_at_/);
  await expect(lab.button('Bring it back')).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL(/hand=.*restart_agent_0_at_/);
  expect(await focus(page)).not.toBe('BODY');

  await lab.button('No').press('Enter');
  await expect(lab.button('Bring it back').last()).toBeFocused();
});
