import { readFile } from 'node:fs/promises';
import { loadLink } from '../../../src/document/links/load.ts';
import { holdWorkerMessages } from '../holdWorkerMessages.ts';
import { expect, type PlaygroundDriver, test } from './fixture.ts';

/** Changes packet loss in the middle of a run, and presses a shortcut before the worker has accepted the change. */
async function pressDuringChange(playground: PlaygroundDriver, shortcut: string): Promise<void> {
  const loss = playground.field('Packet loss');
  await playground.openExample('pbft');
  await playground.seek(0.2);
  const release = await holdWorkerMessages(playground.page);
  await loss.fill('12%');
  await loss.blur();
  await playground.page.keyboard.press(shortcut);
  await release();
  await playground.settle();
}

test('Undo takes back a change that the worker has yet to accept', async ({ playground }) => {
  await pressDuringChange(playground, 'Control+z');
  await expect(playground.field('Packet loss')).toHaveValue('0%');
  await playground.click('Redo');
  await expect(playground.field('Packet loss')).toHaveValue('12%');
});

test('a kept run has a change that the worker had yet to accept', async ({ playground, page }) => {
  await pressDuringChange(playground, 'p');
  await expect
    .poll(() => loadLink(page.url()).document.pinned.at(0)?.commands)
    .toMatchObject([{ do: 'set', path: 'network.loss', value: 0.12 }]);
});

test('a waiting Save has the edit that replaced the one it waited for', async ({ playground, page }) => {
  const agents = playground.field('Agents');
  await playground.openExample('raft');
  const release = await holdWorkerMessages(page);
  const download = page.waitForEvent('download');
  await agents.fill('7');
  await agents.blur();
  await page.keyboard.press('Control+s');
  await agents.fill('9');
  await agents.blur();
  await release();
  expect(await readFile(await (await download).path(), 'utf8')).toMatch(/"agents": ?9\b/);
});
