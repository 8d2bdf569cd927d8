import type { Page } from '@playwright/test';
import { encodeLink } from '../../../src/document/links/link.ts';
import { pushGossip } from '../../../src/programs/sources/dissemination.ts';
import { programScenario } from '../../../src/programs/starters.ts';
import { findings } from '../axe.ts';
import { expect, test } from './fixture.ts';

const listOf = (page: Page) => page.getByRole('group', { name: 'Compare' });
const rowOf = (page: Page, name: string) => listOf(page).getByRole('row', { name: new RegExp(`^${name}`) });
const boxOf = (page: Page, name: string) => rowOf(page, name).getByRole('checkbox');
const namesOf = (page: Page) => page.locator('.playground-pane .playground-run-name');

async function openList(page: Page, choice: string) {
  await page.getByRole('button', { name: 'Compare', exact: true }).click();
  await page.getByRole('button', { name: new RegExp(`^${choice} `) }).click();
}

test('three clicks put two topologies side by side, and unticking gives the card back', async ({
  playground,
  page,
}) => {
  await playground.openExample('hidden-picture');
  await openList(page, 'Topology');
  await expect(listOf(page)).toBeFocused();
  await expect(rowOf(page, 'Ring')).toContainText('74%');
  await boxOf(page, 'Ring').click();
  await expect(namesOf(page)).toHaveText(['Grid', 'Ring']);
  await expect(page.locator('.playground-result[data-stale=false]')).toContainText('Grid beats Ring');
  await expect(page.getByRole('switch', { name: /^Sending limit/ })).toBeVisible();
  expect(await findings(page)).toEqual([]);

  await playground.button('Why?').click();
  await expect(listOf(page)).toHaveCount(0);
  await playground.button('Why?').first().click();
  await expect(boxOf(page, 'Ring')).toBeChecked();

  await boxOf(page, 'Ring').press('Space');
  await expect(page).toHaveURL(/#playground\?example=hidden-picture&compare=topology$/);
  await playground.button('Done comparing').click();
  await expect(page).toHaveURL(/#playground\?example=hidden-picture$/);
});

test('a list is stale as soon as a setting changes, and keeps the earlier curves', async ({
  playground,
  page,
}) => {
  await playground.open('playground?example=talk&compare=protocol');
  await expect(rowOf(page, 'Direct broadcast')).toContainText('30');
  const seen = await listOf(page).evaluateHandle((list) => {
    const states: string[] = [];
    const note = () =>
      states.push(
        `${list.querySelector('table')?.dataset.stale} ${list.querySelector('h2 span')?.textContent}`,
      );
    new MutationObserver(note).observe(list, { attributes: true, characterData: true, subtree: true });
    return states;
  });
  await playground.type('Agents', '8');
  await expect(rowOf(page, 'Direct broadcast')).toContainText('14');
  const states = await seen.jsonValue();
  expect([states.at(0), states.at(-1)]).toEqual(['true at 16 agents', 'false at 8 agents']);
  await expect(rowOf(page, 'Gossip').locator('.ranking-earlier')).toHaveAttribute('d', /^M/);
});

test('consensus protocols share a measure in Scaling, export as CSV, and Undo restores the card', async ({
  playground,
  page,
}) => {
  await playground.open('playground?example=raft&compare=protocol');
  await playground.show('Scaling');
  await expect(listOf(page).getByRole('rowheader', { name: 'Survives liars too' })).toBeVisible();
  const csv = await playground.download('Rows as CSV');
  expect(csv).toMatch(/Protocol,Messages per commit,Latency \(s\),Note,Agents = 3/);
  expect(csv).toMatch(/^PBFT,46\.\d+,0\.06\d+,Survives liars too,/m);
  await boxOf(page, 'PBFT').click();
  await expect(playground.view).toContainText('Raft beats PBFT');
  await playground.show('Run');
  await expect(namesOf(page)).toHaveText(['Raft', 'PBFT']);
  await playground.click('Undo');
  await expect(playground.chart('Time without a leader against Agents')).toBeVisible();
});

test('a question lists its alternatives too, and is back after Undo and Done', async ({
  playground,
  page,
}) => {
  await playground.open('leader');
  await playground.click('Show the answer');
  await expect(namesOf(page)).toHaveCount(3);
  await openList(page, 'Protocol');
  await expect(rowOf(page, 'PBFT').getByRole('cell').first()).toHaveText(/^\d/);
  await boxOf(page, 'PBFT').click();
  await expect(namesOf(page)).toHaveText(['Raft', 'PBFT']);
  await playground.click('Undo');
  await expect(namesOf(page)).toHaveCount(3);
  await playground.button('Done comparing').click();
  await expect(playground.chart('Time without a leader against Servers')).toBeVisible();
});

test('a program is ranked among the built-in protocols', async ({ playground, page }) => {
  const scenario = programScenario('protocol', pushGossip);
  await playground.open(encodeLink({ scenario, commands: [], pinned: [], view: { compare: 'protocol' } }));
  const own = listOf(page)
    .getByRole('row')
    .filter({ has: page.getByRole('checkbox', { checked: true }) });
  await expect(own.getByRole('cell').first()).toHaveText(/^\d/);
  await expect(rowOf(page, 'Flooding').getByRole('cell').first()).toHaveText(/^\d/);
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 664 }, hasTouch: true });

  test('Compare is a tab, whose heading chooses what to compare', async ({ playground, page }) => {
    await playground.openExample('small-world-gossip');
    await playground.button('Compare').tap();
    await playground.picker('What to compare').selectOption('Mode');
    await rowOf(page, 'Push-pull').getByText('Push-pull').tap();
    await playground.button('Done comparing').tap();
    await expect(listOf(page)).toHaveCount(0);
    await playground.button('Compare').tap();
    await expect(boxOf(page, 'Push-pull')).toBeChecked();
  });

  test('unticking the current row leaves the other, with the controls that it has', async ({
    playground,
    page,
  }) => {
    await playground.open('playground?example=hidden-picture&compare=topology');
    await boxOf(page, 'Ring').tap();
    await expect(boxOf(page, 'Ring')).toBeChecked();
    await boxOf(page, 'Grid').tap();
    await expect(boxOf(page, 'Grid')).not.toBeChecked();
    const chips = page.getByRole('group', { name: 'Control in use' }).getByRole('button');
    await expect(chips).toHaveText(['Agents', 'Obstacles']);
  });
});
