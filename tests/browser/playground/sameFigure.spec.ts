import type { Page } from '@playwright/test';
import { openMenu } from '../../../src/node/generate/screenshots/controls.ts';
import { readLink } from '../readLink.ts';
import { expect, test } from './fixture.ts';

const headlineOf = (page: Page) => page.locator('.playground-finding .playground-result');
const focusedControl = (page: Page) => page.locator(':is(a, button, input, select, [tabindex]):focus');

test('a link opens at the moment when its author switched on Liars', async ({ playground, page }) => {
  await playground.open();
  await playground.seek(0.5);
  await page.getByRole('switch', { name: 'Liars' }).check();
  await expect.poll(async () => (await readLink(page.url())).commands).toHaveLength(1);
  await page.reload();
  await expect(playground.clock).toHaveText('35.00 s');
  await expect(page.getByRole('switch', { name: 'Liars' })).toBeChecked();
});

test('a measure from Scaling gets its headline in Run, with Undo and Restore', async ({
  playground,
  page,
}) => {
  await playground.openExample('small-world-gossip');
  const shipped = await headlineOf(page).innerText();
  await playground.show('Scaling');
  await playground.choose('Measure', 'Messages sent');
  await playground.show('Run');
  await expect(headlineOf(page)).toContainText('messages sent');
  await playground.click('Undo');
  await expect(headlineOf(page)).toHaveText(shipped);
  await playground.click('Redo');
  await expect(headlineOf(page)).toContainText('messages sent');
  await playground.click('Restore the example');
  await expect(headlineOf(page)).toHaveText(shipped);
});

test('after a partition, the headline is about the run on screen', async ({ playground, page }) => {
  await playground.openExample('scale-free-gossip');
  await expect(headlineOf(page)).toContainText('reaches all 200 agents');
  await playground.click('Partition the network');
  await expect(headlineOf(page)).toContainText('this run');
  await expect(headlineOf(page)).not.toContainText('all 200');
});

test('Try plays the crash again while the leader has no successor', async ({ playground, page }) => {
  await playground.openExample('raft');
  await playground.click(/^Try: /);
  const crashedAt = await playground.clock.innerText();
  await playground.seek(0);
  await playground.click(/^Try: /);
  await expect(playground.clock).toHaveText(crashedAt);
  await expect(page.getByText('no such agent')).toHaveCount(0);
  await expect.poll(async () => (await readLink(page.url())).commands).toHaveLength(1);
});

test('a dropped table has the page to itself until the simulation is asked for', async ({
  playground,
  page,
}) => {
  const ofRuns = [
    page.getByRole('switch', { name: 'Liars' }),
    playground.button('Draw the hidden picture'),
    playground.button('Compare'),
  ];
  await playground.open();
  await playground.show('Scaling');
  const [chooser] = await Promise.all([
    page.waitForEvent('filechooser'),
    playground.click('Add measured data'),
  ]);
  const buffer = Buffer.from('threads,throughput\n1,100\n2,190\n4,350\n8,560\n16,700\n32,720\n');
  await chooser.setFiles({ name: 'bench.csv', mimeType: 'text/csv', buffer });
  await expect(playground.title).toHaveText('bench.csv');
  for (const part of [...ofRuns, page.getByRole('status', { name: 'Run status' })])
    await expect(part).toHaveCount(0);
  await page.getByRole('checkbox', { name: 'Show the simulation too' }).check();
  for (const part of ofRuns) await expect(part).toBeVisible();
});

test('the keyboard gets from Why? to a tested prediction, and keeps its focus', async ({
  playground,
  page,
}) => {
  await playground.openExample('how-far');
  await playground.show('Scaling');
  await playground.view.getByRole('button', { name: 'Why?' }).press('Enter');
  await expect(focusedControl(page)).toHaveCount(1);
  await expect(playground.picker('Design').locator('option')).toHaveCount(3);
  await playground.button('Test this prediction').press('Enter');
  await expect(playground.view).toContainText('the predicted interval');
  await expect(playground.view.locator(focusedControl(page))).toHaveCount(1);
});

test('Remove leaves the keyboard’s focus on a control nearby', async ({ playground, page }) => {
  await playground.openExample('how-far');
  const menu = await openMenu(page, 'Compare');
  await menu
    .getByRole('button', { name: /^Remove / })
    .first()
    .press('Enter');
  await expect(focusedControl(page)).toHaveCount(1);
});

test('the advisor’s figures are the Playground’s', async ({ playground, lab, page }) => {
  await lab.open('my-task');
  await expect(lab.answer).toContainText('it solves');
  const [, team, single] = /solves ([\d.]+%), against ([\d.]+%)/.exec(await lab.answer.innerText())!;
  await page.getByRole('link', { name: 'Open in Playground' }).click();
  const figures = new RegExp(`${team}\\s*of tasks solved.*${single}\\s*of tasks solved`);
  await expect(playground.view).toContainText(figures);
});
