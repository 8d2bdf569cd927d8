import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { encodeLink } from '../../src/document/links/link.ts';
import { pushGossip } from '../../src/programs/sources/dissemination.ts';
import { programScenario } from '../../src/programs/starters.ts';
import { findings } from './axe.ts';
import { dropFile } from './dropFile.ts';
import { expect, test } from './lessons/fixture.ts';
import { appendLine } from './work/kinds.ts';

const editorIn = (page: Page) => page.getByRole('textbox', { name: 'Program' });
const statusIn = (page: Page) => page.getByRole('status', { name: 'Program status' });

test('a program runs from a link and from an exported file, and an endless loop keeps the draft', async ({
  app,
  lab,
  page,
  openOffline,
}) => {
  const scenario = programScenario('protocol', pushGossip);
  await lab.open(encodeLink({ scenario, commands: [], pinned: [], view: { main: 'code' } }));
  await expect(page.getByRole('status', { name: 'Report' })).toContainText('contains code');
  await expect(page.getByRole('slider', { name: /^fanout/ })).toBeVisible();

  await appendLine(page, 'while (true) {}');
  await page.keyboard.press('Control+Enter');
  await expect(statusIn(page)).toHaveText(/^Line \d+: .*endless loop/);
  await page.reload();
  await expect(statusIn(page)).toContainText('Edited');
  await editorIn(page).press('Control+End');
  await expect(editorIn(page)).toContainText('while (true) {}');

  await app.press('Share');
  await expect(page.getByText('as text that has not run')).toBeVisible();
  const offline = await openOffline(await app.save('Download HTML file'));
  await expect(statusIn(offline.page)).toContainText('not running yet');
  await editorIn(offline.page).press('Control+End');
  await expect(editorIn(offline.page)).toContainText('while (true) {}');
  await expect(offline.page.getByRole('region', { name: 'Log' })).toContainText('Update 1 appears');
});

test('two tabs lose no draft, and Save includes edits that were never run', { tag: '@all' }, async ({
  lab,
  page,
  context,
}) => {
  const scenario = programScenario('protocol', 'agent({});');
  await lab.open(encodeLink({ scenario, commands: [], pinned: [], view: { main: 'code' } }));
  const other = await context.newPage();
  await other.goto(page.url());
  await expect(editorIn(other)).toBeVisible();
  await appendLine(page, '// first tab');
  await appendLine(other, '// second tab');
  await page.reload();
  await expect(editorIn(page)).toContainText('// first tab');

  // A new tab opens the newest draft, which two tabs then share.
  const third = await context.newPage();
  await third.goto(other.url());
  await appendLine(third, '// third tab');
  await expect(editorIn(other)).toContainText(/second tab.*third tab/);

  await editorIn(page).blur();
  const [download] = await Promise.all([page.waitForEvent('download'), page.keyboard.press('Control+s')]);
  const { scenario: running, view } = JSON.parse(readFileSync(await download.path(), 'utf8'));
  expect([running.protocol.source, view.unrunProgram.source]).toEqual([
    'agent({});',
    'agent({});\n// first tab',
  ]);
});

test('a dropped program opens in the Code tab, even with a syntax error @quick', async ({ lab, page }) => {
  await lab.open('playground');
  await dropFile(page, 'broken.js', 'agent({ init( });');
  await expect(statusIn(page)).toContainText('Line 1: Syntax error');
  await dropFile(page, 'GOSSIP.JS', pushGossip);
  await expect(statusIn(page)).toHaveText('Running as the protocol.');
  await expect(editorIn(page)).toContainText('My gossip');
});

test('the Paxos exercise is solved from its counterexample', { tag: '@all' }, async ({ lab, page }) => {
  test.slow();
  await lab.open('lessons/programming/5');
  await lab.button('Check').click();
  await lab.button('Replay it').click({ timeout: 60_000 });
  await expect(page.getByRole('region', { name: 'Log' })).toContainText(
    /crashed.*Agreement is violated: Agent \d decided/,
  );
  expect(await findings(page)).toEqual([]);

  await editorIn(page).getByText('const acceptor = me.state;').click({ clickCount: 3 });
  await page.keyboard.type('const acceptor = me.dis');
  await page.getByRole('option', { name: 'disk' }).click();
  await page.keyboard.type(';\n');
  await lab.button('Check').click();
  await expect(page.getByRole('group', { name: 'Exercise' })).toContainText('Solved.', { timeout: 60_000 });

  await page.getByRole('combobox', { name: 'Lesson step' }).selectOption({ label: 'Summary' });
  await page.getByLabel('Your name').fill('Student 1');
  const [download] = await Promise.all([page.waitForEvent('download'), page.keyboard.press('Enter')]);
  await lab.open('lessons/results');
  await expect(lab.button('Add files')).toBeVisible();
  await page.locator('input[type=file]').setInputFiles(await download.path());
  const row = page.getByRole('row').filter({ hasText: 'Student 1' });
  await expect(row).toContainText('Still to be graded');
  await expect(lab.button('Verify 1 solution')).toBeVisible();
  const [gradebook] = await Promise.all([
    page.waitForEvent('download', { timeout: 60_000 }),
    lab.button('Download CSV').click(),
  ]);
  expect(readFileSync(await gradebook.path(), 'utf8')).toContain('\nStudent 1,0,1,');
  await expect(row).toContainText('Solved');
});

test('a system without code says so, and offers the starters', { tag: '@all' }, async ({ lab, page }) => {
  await lab.open('playground');
  await page.getByRole('tab', { name: 'Code' }).click();
  await expect(page.getByRole('heading', { name: 'This system has no editable code' })).toBeVisible();
  await page.getByRole('button', { name: 'Start from' }).click();
  await page.getByRole('button', { name: 'Flooding' }).click();
  await expect(page.getByRole('status', { name: 'Program status' })).toHaveText('Running as the protocol.');
  await expect(page.getByRole('button', { name: 'Run code' })).toBeVisible();
});
