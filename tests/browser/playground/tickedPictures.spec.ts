import type { Page } from '@playwright/test';
import { findings } from '../axe.ts';
import { expect, test } from './fixture.ts';

const listOf = (page: Page) => page.getByRole('group', { name: 'Compare' });
const rowOf = (page: Page, name: string) => listOf(page).getByRole('row', { name: new RegExp(`^${name}`) });
const paneOf = (page: Page, name: string) => page.getByRole('region', { name, exact: true });

async function tick(page: Page, ...names: string[]) {
  for (const name of names) {
    await rowOf(page, name).getByRole('checkbox').click();
    await expect(paneOf(page, name)).toBeVisible();
  }
}

test('ticked topologies stand in a row under one measure, until a layout is chosen', async ({
  playground,
  page,
}) => {
  await playground.open('playground?example=hidden-picture&compare=topology');
  await tick(page, 'Ring', 'Star');
  await expect(page.locator('.playground-measure')).toHaveText('Match with the picture, mean after 30 s');
  const boxes = await Promise.all(['Grid', 'Ring', 'Star'].map((name) => paneOf(page, name).boundingBox()));
  expect(new Set(boxes.map((box) => box?.y)).size).toBe(1);
  const star = paneOf(page, 'Star').getByRole('img');
  await expect(star).toHaveAccessibleName(/A typical guess is enlarged beneath/);
  for (const part of [rowOf(page, 'Hypercube'), rowOf(page, 'Star'), playground.button('Rows as CSV')])
    await expect(part).toBeInViewport({ ratio: 1 });
  await expect(listOf(page).locator('[data-tied]')).toHaveCount(2);
  expect(await findings(page)).toEqual([]);

  await playground.choose('Layout', 'Grid');
  await expect(star).toHaveAccessibleName(/each tile is one agent’s guess/);
  await playground.choose('Layout', 'By topology');
  await expect(star).toHaveAccessibleName(/A typical guess/);
});

test('a maze stands under its network, which alone stays on a phone', async ({ playground, page }) => {
  await playground.open('playground?example=shared-q-learning&compare=topology');
  await tick(page, 'Star');
  const figures = paneOf(page, 'Star').getByRole('figure');
  await expect(figures).toHaveCount(2);
  await expect(figures.first()).toHaveAccessibleName('Network');
  await page.setViewportSize({ width: 390, height: 664 });
  await expect(figures).toHaveCount(1);
  await expect(figures).toHaveAccessibleName('Network');
});

test('a ticked run without a figure gives its row’s reason, also after the list has closed', async ({
  playground,
  page,
}) => {
  await playground.open('playground?example=gossip&compare=topology');
  await tick(page, 'Ring');
  const reason = rowOf(page, 'Ring').getByRole('cell');
  await expect(reason).toHaveText(/^Over \d+\ss$/);
  const text = await reason.innerText();
  await playground.button('Done comparing').click();
  await expect(paneOf(page, 'Ring').locator('header')).toHaveText(`Ring ${text}`);
});

test('after a tick, the timeline lasts until the slower run is decided', async ({ playground, page }) => {
  await playground.open('playground?example=small-world-gossip&compare=topology');
  await tick(page, 'Star');
  await expect(async () => {
    await playground.seek(1);
    await expect(paneOf(page, 'Star')).toContainText('100% of agents reached', { timeout: 3000 });
  }).toPass();
});

test('a link scrolls its ticked row into view in a low window', async ({ playground, page }) => {
  await page.setViewportSize({ width: 1280, height: 585 });
  await playground.open('playground?example=hidden-picture&compare=topology');
  await tick(page, 'Star');
  await expect(page).toHaveURL(/#v\d/);
  await page.reload();
  await expect(rowOf(page, 'Star')).toBeInViewport({ ratio: 0.9 });
});
