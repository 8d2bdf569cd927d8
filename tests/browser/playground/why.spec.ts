import type { Page } from '@playwright/test';
import { encodeLink } from '../../../src/document/links/link.ts';
import { findExample, tweak } from '../../app/playground/tweaks.ts';
import { findings } from '../axe.ts';
import { expect, type PlaygroundDriver, test } from './fixture.ts';

const causesOf = (page: Page) => page.getByRole('region', { name: 'What made the difference?' });
const remediesOf = (page: Page) => page.getByRole('region', { name: 'What would help?' });
const switchOf = (page: Page, name: string) => page.getByRole('switch', { name, exact: true });

async function expectRows(page: Page, rows: RegExp[]): Promise<void> {
  await expect(causesOf(page).getByRole('row')).toHaveText(rows);
  await expect(causesOf(page)).toHaveAttribute('aria-busy', 'false');
}

async function askAboutLiars(playground: PlaygroundDriver, page: Page): Promise<void> {
  await playground.openExample('hidden-picture');
  await playground.click('Why?');
  await expect(page.locator('.scaling-why')).toBeVisible();
  await expect(causesOf(page)).toHaveCount(0);
  await switchOf(page, 'Liars').click();
  await expectRows(page, [/^Before your changes \d+%/, /^Liars \d+%\s*$/]);
}

test('Why? ranks the changes, and Try applies a remedy as one undo step', async ({ playground, page }) => {
  await askAboutLiars(playground, page);
  // The sending limit does not explain what liars do.
  await expect(page.locator('.scaling-why')).toHaveCount(0);
  await switchOf(page, 'Crashes').click();
  await expectRows(page, [/^Before/, /^Liars only \d+%\s*$/, /^Crashes only \d+%\s*$/, /^Together \d+%/]);
  await expect(page.locator('.playground-cause')).toHaveText('Biggest effect: Liars · Why?');
  await expect(causesOf(page).getByRole('heading')).toContainText('Neighbours');
  await expect(causesOf(page).getByRole('table').getByRole('rowheader')).toContainText([
    'Liars only',
    'Crashes only',
  ]);

  await expect(remediesOf(page)).toHaveAttribute('aria-busy', 'false');
  expect(await findings(page)).toEqual([]);
  await expect(remediesOf(page).getByRole('button', { name: /^Without Liars \d+%/ })).toBeVisible();
  // Undoing a change takes its place among the remedies by its figure.
  const figures = (await remediesOf(page).getByRole('button').locator('b').allTextContents()).map(parseFloat);
  expect(figures.length).toBeGreaterThan(1);
  expect(figures).toEqual(figures.toSorted((a, b) => b - a));
  const csv = await playground.download('Rows as CSV');
  expect(csv).toMatch(/^change,Liars,[\d.]+,(\d+),\1,[\d.]+,true,,Neighbours$/m);
  expect(csv).toMatch(/^remedy,Drop outliers \+ Reconnect,/m);

  await remediesOf(page)
    .getByRole('button', { name: /^Drop outliers \+ Reconnect/ })
    .click();
  await expect(switchOf(page, 'Reconnect')).toBeChecked();
  await playground.click('Undo');
  await expect(switchOf(page, 'Reconnect')).not.toBeChecked();
  await expect(switchOf(page, 'Drop outliers')).not.toBeChecked();
  await expect(switchOf(page, 'Crashes')).toBeChecked();
});

test('the panel keeps its rows during a drag, and shares the column with the time chart', async ({
  playground,
  page,
}) => {
  await askAboutLiars(playground, page);
  const rows = await causesOf(page).getByRole('row').allTextContents();
  await page.getByRole('slider', { name: 'Agents', exact: true }).hover({ position: { x: 90, y: 10 } });
  await page.mouse.down();
  await expect(causesOf(page)).toHaveAttribute('aria-busy', 'true');
  await expect(causesOf(page).getByRole('row')).toHaveText(rows);
  await page.mouse.up();

  const charts = page.locator('.viz-chart');
  await expect(charts).toHaveCount(1);
  await page.setViewportSize({ width: 1280, height: 1200 });
  await expect(charts).toHaveCount(2);
  await page.setViewportSize({ width: 1280, height: 720 });
  await playground.click('Time chart');
  await expect(charts).toHaveCount(2);
  await expect(causesOf(page)).toHaveCount(0);
});

test('the panel is on a slide, and is a tab on a phone', { tag: '@all' }, async ({
  playground,
  lab,
  page,
}) => {
  await askAboutLiars(playground, page);
  await playground.click('Present');
  await expect(page.locator('.present-frame').getByText('Before your changes').first()).toBeInViewport();
  await playground.click('Why?');
  await expect(causesOf(page)).toHaveCount(0);
  await page.keyboard.press('Escape');

  await page.setViewportSize({ width: 390, height: 664 });
  const tabs = page.getByRole('group', { name: 'Chart' });
  await tabs.getByRole('button', { name: 'Why?' }).click();
  await expect(causesOf(page).getByRole('row').last()).toBeInViewport({ ratio: 0.99 });
  expect(await lab.overflow()).toBe(0);
  await tabs.getByRole('button', { name: 'Scale' }).click();
  await expect(causesOf(page)).toHaveCount(0);
});

test('a card keeps its words after a single change, and Why? gives each design’s results', async ({
  playground,
  page,
}) => {
  await playground.openExample('hot-service');
  const picture = await playground.view.boundingBox();
  await playground.field('Memory per machine').fill('32');
  await playground.field('Memory per machine').press('Enter');
  await expect(page.locator('.playground-result')).toContainText(/^A monolith needs only .* because/);
  expect(await playground.view.boundingBox()).toEqual(picture);
  await playground.click('Why?');
  await expectRows(page, [
    /MicroservicesMonolith$/,
    /^Before your changes[\d.]+% \(wins\)\d+%$/,
    /no clear effect[\d.]+%/,
  ]);
  await expect(page.locator('.playground-cause')).toBeEmpty();
  expect(await findings(page)).toEqual([]);
});

for (const window of [
  { width: 1280, height: 585 },
  { width: 390, height: 664 },
])
  test(`three designs and the line fit the panel at ${window.width}×${window.height}`, async ({
    playground,
    lab,
    page,
  }) => {
    const { document } = findExample('how-far');
    await page.setViewportSize(window);
    await playground.open(encodeLink(tweak(tweak(document, 'agents', 24), 'architecture.coherency', 0.01)));
    await playground.click('Why?');
    await expect(causesOf(page).getByRole('columnheader')).toHaveCount(4);
    await expect(page.locator('.playground-cause')).toBeHidden();
    await expect(causesOf(page).getByText(/^Biggest effect/)).toBeInViewport({ ratio: 0.99 });
    await expect(causesOf(page).getByRole('row').last()).toBeInViewport({ ratio: 0.99 });
    expect(await lab.overflow()).toBe(0);
  });

test('a typed size is measured at that size', { tag: '@all' }, async ({ playground, page }) => {
  await playground.open('playground?module=protocol.gossip');
  await playground.type('Fanout', '3');
  await playground.click('Why?');
  await playground.click('Keep this run');
  await playground.type('Packet loss', '40%');
  await playground.type('Agents', '17');
  const headline = page.locator('.playground-result[data-stale="false"]');
  await expect(headline).toContainText(' beats ');
  await expectRows(page, [/^Kept run/, /^Packet loss 40% \d/]);
  const [figure] = /[\d.,]+(?=\s*$)/.exec(await causesOf(page).getByRole('row').last().innerText()) ?? [];
  await expect(playground.view).toContainText(figure ?? 'no figure');
});

test('with the panel closed, the example’s Try becomes the best remedy', async ({ playground, page }) => {
  await playground.openExample('hidden-picture');
  const button = page.locator('button.playground-try');
  await switchOf(page, 'Liars').click();
  await switchOf(page, 'Crashes').click();
  await expect(button).toHaveText('Try: Drop outliers + Reconnect');
  await button.press('Enter');
  await expect(switchOf(page, 'Reconnect')).toBeChecked();
  await expect(button).toHaveText('Applied: Drop outliers + Reconnect');
  await expect(button).toBeFocused();
  await playground.click('Undo');
  await expect(switchOf(page, 'Drop outliers')).not.toBeChecked();
  await expect(button).toHaveText('Try: Drop outliers + Reconnect');
});
