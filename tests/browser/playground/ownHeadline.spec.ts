import { yourSystem } from '../../../src/content/yourSystem/yourSystem.ts';
import { encodeLink } from '../../../src/document/links/link.ts';
import { findings } from '../axe.ts';
import { readLink } from '../readLink.ts';
import { expect, test } from './fixture.ts';

/** It has markup, and the keys that blank the screen, show the QR code, play and choose a view. */
const WORDS = '<b>Quorum</b> of 2 & f';

test('a headline typed in Present is kept in the link, and gives way to a slider', async ({
  playground,
  page,
}) => {
  const headline = page.locator('.playground-result[data-stale=false]');
  const field = page.getByRole('textbox', { name: 'Headline' });
  await playground.open('playground?example=more-failures');
  const measured = (await headline.textContent()) ?? '';
  await playground.click('Present');
  await page.locator('.present-stage .playground-result[data-stale=false]').click();
  await field.press('Escape');
  await expect(playground.button('Write your own headline')).toBeFocused();
  await page.keyboard.press('Enter');
  await field.pressSequentially(WORDS);
  await field.press('Enter');
  await expect(headline).toHaveText(`${WORDS} (author’s words)`);
  await expect(page.locator('.share-blank, dialog[open]')).toHaveCount(0);
  await expect(playground.button('Play')).toBeVisible();
  expect(await findings(page)).toEqual([]);

  const slider = page.getByRole('slider', { name: 'Agents' });
  const agents = (await slider.getAttribute('aria-valuetext')) ?? '';
  await slider.press('ArrowLeft');
  await expect(headline).not.toContainText('author');
  await page.locator('.shell-notice').getByRole('button', { name: 'Undo' }).click();
  await expect(headline).toContainText(WORDS);
  await expect(slider).toHaveAttribute('aria-valuetext', agents);

  await expect.poll(async () => (await readLink(page.url())).view.headline).toEqual({ text: WORDS });
  await page.reload();
  await expect(headline).toContainText(WORDS);
  await headline.click();
  await field.fill(' ');
  await field.blur();
  await expect(headline).toHaveText(measured);
});

test('each tab keeps the words that were typed on it', async ({ playground, page }) => {
  const headline = page.locator('.playground-result[data-stale=false]');
  async function type(words: string): Promise<void> {
    await headline.click();
    await page.getByRole('textbox', { name: 'Headline' }).fill(words);
    await page.keyboard.press('Enter');
    await expect(headline).toContainText(words);
  }
  await playground.open('playground?example=more-failures');
  await type('About the run');
  await playground.show('Scaling');
  await expect(page.locator('.scaling-answer[aria-busy=false]')).not.toContainText('author');
  await type('About the curve');
  await expect.poll(async () => (await readLink(page.url())).view.headline?.scaling).toBe('About the curve');
  await page.reload();
  await expect(headline).toContainText('About the curve');
  await playground.show('Run');
  await expect(headline).toContainText('About the run');
  await headline.click();
  await page.getByRole('textbox', { name: 'Headline' }).fill('');
  await page.keyboard.press('Enter');
  await expect(headline).not.toContainText('author');
  await playground.show('Scaling');
  await expect(headline).toContainText('About the curve');
});

test('a quoted result is not called the author’s words', async ({ playground, page }) => {
  await playground.open(encodeLink({ ...yourSystem, view: { headline: { quote: 'Evidence has 8.' } } }));
  await expect(page.locator('.playground-result')).toHaveText('Evidence has 8. (quoted, not measured here)');
});
