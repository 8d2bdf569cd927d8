import { filesUnder, read } from '../helpers/source.ts';
import { expect, test } from './lessons/fixture.ts';

/** These stand for the reader's own link, module or example. */
const PLACEHOLDER = /\b(?:ID|DATA|my-id|push-or-pull)\b|…/;

const addresses = new Set(
  ['README.md', ...filesUnder('public/docs', /\.md$/)]
    .flatMap((path) =>
      [...read(path).matchAll(/(?:`|\(\.\.\/)#([a-z][^` )]*)[`)]/g)].map(([, address]) => address),
    )
    // "#modules" and "#readers" are names of imports in package.json.
    .filter((address) => !PLACEHOLDER.test(address) && !['modules', 'readers'].includes(address)),
);

test('every address in the manual opens a page', { tag: '@all' }, async ({ lab, page }) => {
  test.setTimeout(15_000 * addresses.size);
  expect(addresses.size).toBeGreaterThan(20);
  for (const address of addresses) {
    await page.goto('about:blank');
    await lab.open(address);
    await expect(page.locator('main').getByRole('heading').first(), address).toBeVisible();
    await expect(page.getByRole('alert'), address).toHaveCount(0);
  }
});

test('a task’s link in Help opens its example in a new tab', async ({ lab, page }) => {
  await lab.open('overview');
  await page.keyboard.press('?');
  const help = page.getByRole('dialog');
  await help.getByText('Playground', { exact: true }).first().click();
  const opening = page.waitForEvent('popup');
  await help.getByRole('link', { name: 'How far does it scale?' }).click();
  const tab = await opening;
  await expect(tab.getByRole('heading', { name: 'How far does it scale?' })).toBeVisible();
  await tab.close();
});
