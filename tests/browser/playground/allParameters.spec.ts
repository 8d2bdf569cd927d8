import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import type { Page } from '@playwright/test';
import { expect, type PlaygroundDriver, test } from './fixture.ts';

const group = (page: Page, name: string) =>
  page.getByRole('group', { name: `${name} settings`, exact: true });
const headings = (page: Page) => page.locator('.all-parameters-group > button > strong');
const unfold = (page: Page, name: string) => headings(page).getByText(name, { exact: true }).click();

async function openPanel(playground: PlaygroundDriver, example: string): Promise<void> {
  await playground.openExample(example);
  await playground.click('All parameters');
}

test('opening the panel downloads no module, and at most 150 kB in ten requests', async ({
  lab,
  playground,
  page,
}) => {
  const requested: string[] = [];
  page.context().on('request', (request) => requested.push(new URL(request.url()).pathname));
  /** Downloads in the background begin once the network has been quiet for a moment. */
  async function takeRequests(): Promise<string[]> {
    let count: number;
    do {
      count = requested.length;
      await page.evaluate(() => new Promise((resolve) => setTimeout(resolve, 3000)));
    } while (requested.length > count);
    return requested.splice(0);
  }
  await playground.openExample('hidden-picture');
  await expect(lab.finding).toBeVisible();
  await takeRequests();
  await playground.click('All parameters');
  await unfold(page, 'Topology');
  await expect(playground.picker('Topology').locator('[value=ring]')).toHaveCount(1);
  const paths = await takeRequests();
  await expect(page.getByRole('progressbar', { name: 'Downloading modules' })).toBeHidden();
  expect(paths.filter((path) => /engine/.test(path))).toEqual([]);
  expect(paths.length).toBeGreaterThan(0);
  expect(paths.length).toBeLessThanOrEqual(10);
  const files = paths.map((path) => readFileSync(new URL(`../../../dist${path}`, import.meta.url)));
  expect(files.reduce((sum, file) => sum + gzipSync(file).length, 0)).toBeLessThanOrEqual(150_000);
});

test('Task comes first, and what has no effect is in one closed line with its reason', async ({
  playground,
  page,
}) => {
  await openPanel(playground, 'commons');
  await expect(headings(page)).toHaveText(['Task', 'Learner', 'Not used here']);
  await unfold(page, 'Not used here');
  await expect(group(page, 'Topology').getByRole('note')).toHaveText(
    'No effect: these agents send no messages.',
  );
  await expect(group(page, 'Architecture').getByRole('note')).toHaveText('This task needs no architecture.');

  // A family that comes into use takes the focus along, and its idle parameters stay behind.
  await unfold(page, 'Population');
  const population = playground.picker('Population');
  await population.selectOption('spread');
  await playground.settle();
  await expect(group(page, 'Population')).toContainText('No effect until you set a trait');
  const trait = group(page, 'Population').getByRole('slider').first();
  await expect(trait).toHaveAccessibleName('Team reward weight');
  await trait.press('ArrowRight');
  await playground.settle();
  await expect(headings(page).nth(2)).toHaveText('Population');
  await expect(trait).toBeFocused();
  await expect(trait).toBeInViewport();
  const skill = '[data-path="population.mean"]';
  await expect(group(page, 'Population').locator(skill)).toHaveCount(0);
  await expect(page.locator(skill).getByRole('note')).toContainText('needs tasks that take skill');

  // A group that the user works in stays where it is.
  await population.selectOption('');
  await playground.settle();
  await expect(group(page, 'Population').getByRole('note')).toBeVisible();
  await expect(headings(page).nth(2)).toHaveText('Population');

  await unfold(page, 'Not used here');
  await playground.picker('Sharing').selectOption('policy');
  await expect(headings(page).nth(3)).toHaveText('Protocol');
  await expect(group(page, 'Topology')).toBeVisible();
});

test('a fault offers its rate and duration first, and Remove last', async ({ playground, page }) => {
  await openPanel(playground, 'raft');
  await playground.picker('Add fault').selectOption('crash');
  const fault = group(page, 'Crashes');
  await expect(fault.getByRole('slider').nth(0)).toHaveAccessibleName('Fault interval');
  await expect(fault.getByRole('slider').nth(1)).toHaveAccessibleName('Fault duration');
  await expect(fault.getByRole('button').last()).toHaveText('Remove');
});

for (const [example, family, editor] of [
  ['raft', 'Topology', 'Edit network'],
  ['q-learning', 'Task', 'Edit map'],
  ['prisoners-dilemma', 'Task', 'Edit matrix'],
])
  test(`${family} offers ${editor}, from any view and a second time`, {
    tag: editor === 'Edit map' ? [] : '@all',
  }, async ({ playground, page }) => {
    await openPanel(playground, example);
    await unfold(page, family);
    await playground.show('Charts');
    for (let time = 0; time < 2; time++) {
      await group(page, family).getByRole('button', { name: editor }).click();
      await playground.button('Done editing').click();
      await expect(playground.button('Done editing')).toBeHidden();
    }
  });

test('a phone closes the panel for an editor', { tag: '@all' }, async ({ playground, page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await openPanel(playground, 'q-learning');
  await unfold(page, 'Task');
  await group(page, 'Task').getByRole('button', { name: 'Edit map' }).click();
  await expect(playground.button('Done editing')).toBeVisible();
  await expect(headings(page)).toHaveCount(0);
  const map = page.getByRole('application', { name: 'Map editor' });
  await expect.poll(async () => (await map.boundingBox())?.height).toBeGreaterThan(150);
  await expect(page.locator('.viz-environment .viz-legend')).toBeInViewport({ ratio: 1 });
});

test('no menu offers faults to a task on which none can act', { tag: '@all' }, async ({
  playground,
  page,
}) => {
  await openPanel(playground, 'rate-limit');
  await expect(group(page, 'Task')).toBeVisible();
  await expect(playground.picker('Add fault')).toHaveCount(0);
  await expect(playground.picker('Add mitigation')).toHaveCount(0);
});
