import type { Page } from '@playwright/test';
import { expect, test } from './fixture.ts';

const listOf = (page: Page) => page.getByRole('group', { name: 'Compare' });
const rowOf = (page: Page, name: string) => listOf(page).getByRole('row', { name: new RegExp(`^${name}`) });

test('a tuned row keeps its value in a tick and after a move, until it is tuned again', async ({
  playground,
  page,
}) => {
  await playground.open('playground?example=hidden-picture&compare=learner.compression');
  const qsgd = rowOf(page, 'Quantization');
  await expect(qsgd).toContainText(/γ = 1.*91%.*240.kB/);
  await qsgd.getByRole('checkbox').click();
  await expect(page.locator('.playground-pane').last()).toContainText('91%');
  await expect(playground.button('Tune again')).toHaveCount(0);

  await playground.type('Agents', '16');
  await expect(listOf(page)).toContainText('Tuned with 48 agents.');
  await playground.button('Tune again').click();
  await expect(listOf(page)).toHaveAttribute('aria-busy', 'false');
  await expect(listOf(page)).not.toContainText('Tuned with');
  await expect(qsgd).toContainText('γ = 1');
  await expect(qsgd.getByRole('checkbox')).toBeChecked();
});

test('the first row keeps its figure and its tuning when it is unticked', async ({ playground, page }) => {
  await playground.open('playground?example=training-stragglers&compare=learner.pace');
  const [first, tuned] = [rowOf(page, 'Synchronous'), rowOf(page, 'Bounded staleness')];
  await expect(first).toContainText('12 s');
  await tuned.getByRole('checkbox').click();
  await expect(tuned.getByRole('checkbox')).toBeChecked();
  await first.getByRole('checkbox').click();
  await expect(first.getByRole('checkbox')).not.toBeChecked();
  await expect(page.locator('.playground-result[data-stale=false]')).not.toContainText('Synchronous');
  await expect(listOf(page)).toHaveAttribute('aria-busy', 'false');
  await expect(first).toContainText('12 s');
  await expect(listOf(page)).toContainText('Each design is tuned');
  await expect(listOf(page)).not.toContainText('Tuned with');
});

test('a row that is ticked before its list is measured gets the list’s measure', async ({
  playground,
  page,
}) => {
  await playground.openExample('raft');
  await playground.type('Agents', '25');
  await page.getByRole('button', { name: 'Compare', exact: true }).click();
  await page.getByRole('button', { name: /^Protocol / }).click();
  await rowOf(page, 'PBFT').getByRole('checkbox').click();
  await expect(page.locator('.playground-result[data-stale=false]')).toContainText('Raft beats PBFT');
});

test('a link opens a list that is no longer offered, with the reason', async ({ playground, page }) => {
  await playground.open('playground?example=commons&compare=learner');
  await expect(listOf(page)).toContainText('whoever learns worst would look best');
  await expect(rowOf(page, 'SARSA')).toContainText('Not ranked');
});

test('another example does not inherit the tuning of the same list', async ({ playground, page }) => {
  await playground.open('playground?example=hidden-picture&compare=learner.compression');
  await expect(rowOf(page, 'Top-k')).toContainText('γ = 0.6');
  await page.evaluate(() => {
    location.hash = '#playground?example=changing-picture&compare=learner.compression';
  });
  await expect(rowOf(page, 'Top-k')).toContainText('γ = 0.3');
  await expect(playground.button('Tune again')).toHaveCount(0);
});
