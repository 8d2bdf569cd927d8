import type { Locator, Page } from '@playwright/test';
import { findings } from '../axe.ts';
import { readLink } from '../readLink.ts';
import { expect, test } from './fixture.ts';

const cellsOf = (page: Page) => page.getByRole('listbox', { name: 'Map cells' });
const dotOf = (page: Page) => cellsOf(page).getByRole('option', { selected: true });
const cell = (page: Page, name: string) => cellsOf(page).getByRole('option', { name });

test('dragging the map’s dot moves both sliders and the runs, as one undo step @quick', async ({
  playground,
  page,
}) => {
  await playground.openExample('gossip');
  await playground.click('When?');
  await expect(playground.button('Curve')).toBeFocused();
  await expect(playground.chart('Map')).toContainText(/Broadcast.*Gossip.*up to 31× faster/);
  await expect(cellsOf(page)).toHaveAccessibleDescription(
    /Gossip for Sending limit from 20 kB\/s to 500 kB\/s/,
  );
  await dotOf(page).hover();
  await page.mouse.down();
  for (const name of ['100 kB/s, with 250 agents', '500 kB/s, with 32 agents'])
    await cell(page, name).hover();
  await expect(playground.field('Agents')).toHaveValue('32');
  await expect(playground.field('Sending limit')).toHaveValue('500 kB/s');
  await expect(playground.view.getByRole('img', { name: /32\sagents/ })).toHaveCount(2);
  await page.mouse.up();
  await expect(page).toHaveURL(/#v2\./);
  await expect
    .poll(() => readLink(page.url()))
    .toMatchObject({
      scenario: { agents: 32, network: { bandwidth: 500_000 } },
      pinned: [{ scenario: { agents: 32, network: { bandwidth: 500_000 } } }],
      view: { when: true, mapRows: 'network.bandwidth' },
    });
  await playground.click('Undo');
  await expect(dotOf(page)).toHaveAccessibleName(/20 kB\/s, with 1,000 agents/);
  await expect(playground.button('Undo')).toBeDisabled();
});

test('the arrows move the dot and stop at the edges, and the map stays beside Why?', async ({
  playground,
  page,
}) => {
  await playground.openExample('gossip');
  await playground.click('When?');
  for (const key of ['ArrowRight', 'ArrowDown', 'ArrowUp', 'ArrowLeft']) await cellsOf(page).press(key);
  await expect(dotOf(page)).toHaveAccessibleName(/30 kB\/s, with 750 agents/);
  await expect(playground.field('Agents')).toHaveValue('750');
  await playground.button('Why?').click();
  await expect(page.getByRole('group', { name: 'Why?' })).toBeVisible();
  await expect(playground.chart('Map')).toBeInViewport({ ratio: 0.99 });
  expect(await findings(page)).toEqual([]);
  await playground.chart('Map').hover();
  await playground.click('Export Map');
  const csv = await playground.download('Data as CSV');
  expect(csv).toMatch(/^20000,1000,Gossip,1\.\d+,[\d.]+,6,0,Best,Gossip\b/m);
});

test('the dot passes over a cell in which two runs would be the same', async ({ playground, page }) => {
  await playground.openExample('commons');
  await playground.click('When?');
  await page.getByRole('listbox', { name: 'Map cells' }).getByRole('option').first().click();
  await expect(page.getByText('“Pay for the harm” has these settings already.')).toBeVisible();
  await expect(page.locator('.playground-pane .playground-run-name')).toHaveText([
    'Each for itself',
    'Pay for the harm',
  ]);
});

test('a row of the start page’s map sets its switches', async ({ playground, page }) => {
  await playground.open();
  await playground.click('When?');
  await cell(page, 'Liars + Drop outliers, with 16 agents').click();
  await expect(page.getByRole('switch', { name: 'Liars' })).toBeChecked();
  await expect(page.getByRole('switch', { name: 'Drop outliers' })).toBeChecked();
  await expect(playground.field('Agents')).toHaveValue('16');
  await page.getByRole('switch', { name: 'Stragglers' }).click();
  await expect(dotOf(page)).toHaveAccessibleName(/Stragglers \+ Liars \+ Drop outliers, with 16 agents/);
});

test('on a phone, the map is a tab', async ({ playground, page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await playground.openExample('gossip');
  const tabs = page.getByRole('group', { name: 'Chart' });
  await tabs.getByRole('button', { name: 'When?' }).click();
  await expect(playground.chart('Map')).toBeInViewport({ ratio: 0.99 });
  await tabs.getByRole('button', { name: 'Why?' }).click();
  await expect(playground.chart('Map')).toBeHidden();
  await tabs.getByRole('button', { name: 'Scale' }).click();
  await expect(page.getByRole('figure', { name: / against Agents/ })).toBeVisible();
});

test.describe('by touch', () => {
  test.use({ hasTouch: true, viewport: { width: 390, height: 664 } });

  async function centreOf(target: Locator) {
    const { x, y, width, height } = (await target.boundingBox())!;
    return { x: x + width / 2, y: y + height / 2 };
  }

  test('a finger drags the dot and taps a cell, and a swipe elsewhere leaves the dot', async ({
    playground,
    page,
  }) => {
    await playground.openExample('gossip');
    await playground.button('When?').tap();
    const browser = await page.context().newCDPSession(page);
    async function swipe(...names: string[]): Promise<void> {
      for (const [index, name] of names.entries())
        await browser.send('Input.dispatchTouchEvent', {
          type: index === 0 ? 'touchStart' : 'touchMove',
          touchPoints: [await centreOf(cell(page, name))],
        });
      await browser.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
      await playground.settle();
    }
    await cell(page, ': 50 kB/s, with 750 agents').tap();
    await expect(dotOf(page)).toHaveAccessibleName(/ 50 kB\/s, with 750 agents/);
    await swipe(': 50 kB/s, with 750 agents', '200 kB/s, with 750 agents', '500 kB/s, with 125 agents');
    await expect(playground.field('Sending limit')).toHaveValue('500 kB/s');
    await expect(playground.view.getByRole('img', { name: /125\sagents/ })).toHaveCount(2);
    await swipe('20 kB/s, with 8 agents', '100 kB/s, with 8 agents', '1 MB/s, with 8 agents');
    await expect(dotOf(page)).toHaveAccessibleName(/500 kB\/s, with 125 agents/);
  });
});

test('the map exports as SVG and PNG', async ({ playground }) => {
  await playground.openExample('gossip');
  await playground.click('When?');
  async function exportAs(format: string): Promise<string> {
    await playground.chart('Map').hover();
    await playground.click('Export Map');
    return playground.download(format);
  }
  const svg = await exportAs('SVG image');
  for (const text of [
    /Time until all know by Sending limit and Agents/,
    /up to 31× faster/,
    /the winner is Gossip/,
  ])
    expect(svg).toMatch(text);
  expect(svg).not.toContain('Drag the dot');
  expect((await exportAs('PNG image (2×)')).slice(1, 4)).toBe('PNG');
});

test('in an embed, the dot sets only the controls on offer', async ({ page, address }) => {
  const embed = (controls: string) =>
    page.goto(`${address}?embed&controls=${controls}#playground?example=gossip`);
  await embed('agents');
  await page.getByRole('button', { name: 'When?' }).click();
  await cell(page, '500 kB/s, with 32 agents').click();
  await expect(dotOf(page)).toHaveAccessibleName(/ 20 kB\/s, with 32 agents/);
  await expect(page.getByRole('img', { name: /32\sagents/ })).toHaveCount(2);
  await embed('');
  await page.getByRole('button', { name: 'When?' }).click();
  await expect(cellsOf(page)).toHaveAttribute('aria-readonly', 'true');
});

test('in a small window, the new winner’s name stays on one line beside its mark', async ({
  playground,
  page,
}) => {
  await page.setViewportSize({ width: 900, height: 560 });
  await playground.openExample('gossip');
  await playground.click('When?');
  await cell(page, '500 kB/s, with 32 agents').click();
  const winner = page.locator('.playground-pane header').filter({ hasText: 'Broadcast' });
  await expect(winner.locator('.playground-mark')).toBeVisible();
  expect((await winner.locator('.playground-run-name').boundingBox())?.height).toBeLessThan(30);
});

test('the lesson on gossip ends on the map', async ({ lab, page }) => {
  await lab.open('lessons/gossip/6');
  await cell(page, '1 MB/s, with 64 agents').click();
  await expect(page.getByRole('textbox', { name: 'Sending limit value' })).toHaveValue('1 MB/s');
});
