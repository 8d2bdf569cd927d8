import { readFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import { loadLink, loadText } from '../../src/content/documents/load.ts';
import { questionEntries } from '../../src/content/questions/index.ts';
import { findings } from './axe.ts';
import { reach } from '../../src/node/generate/screenshots/controls.ts';
import { expect, test } from './lab.ts';

// Runs start paused, which keeps these tests cheap and their clock deterministic.
test.use({ contextOptions: { reducedMotion: 'reduce' } });

const picker = (page: Page, name: string) => page.getByRole('combobox', { name, exact: true });

const slider = (page: Page, name: string) => page.getByRole('slider', { name, exact: true });

/** Selects the first agent in a design's network. */
async function inspect(page: Page, design: RegExp): Promise<void> {
  const view = page.getByRole('region', { name: design }).locator('[tabindex="0"]').first();
  await view.press('ArrowRight');
  await view.press('Enter');
}

async function downloaded(page: Page, button: string): Promise<string> {
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: button }).click(),
  ]);
  return readFile(await download.path(), 'utf8');
}

test('a guess is compared with the answer, and the list remembers both guess and work @quick', async ({
  lab,
  page,
}) => {
  await lab.open('questions');
  await expect(page.getByRole('main').getByRole('listitem')).toHaveCount(questionEntries.length);
  await page.getByRole('link', { name: 'How many agents does it take?' }).click();
  await page.getByRole('radio', { name: '24' }).check();
  await expect(lab.answer).toBeHidden();
  await lab.button('Reveal the answer').click();
  await expect(lab.headline).toHaveText('How many agents does it take?');
  await expect(lab.answer).toContainText(
    /Teams gained little beyond \d agents.*You guessed 24 agents: too high/,
  );
  await expect(page.getByRole('figure', { name: 'Stage' })).toContainText('Single agent (full budget)');
  await lab.button('Method').click();
  await expect(page.getByRole('dialog')).toContainText(/confidence interval.*Explanation and assumptions/);
  await page.keyboard.press('Escape');
  await lab.button('Yes').click();
  await expect(page).toHaveURL(/bell=0/);
  await expect(lab.answer).toContainText('No team size clearly helped');
  await lab.open('no-such-question');
  await expect(page.getByRole('alert')).toContainText('no-such-question');
  await expect(page.getByText('You guessed 24 agents')).toBeVisible();
  await page.getByRole('link', { name: /^Resume/ }).click();
  await expect(slider(page, 'Deadline')).toHaveAttribute('aria-valuetext', 'None');
});

test('the Curve and Map select points, export data and open in the Playground', async ({ lab, page }) => {
  await lab.open('leader?agents=5');
  await lab.button('7 servers').click();
  await expect(lab.answer).toContainText('Selected: Timeout 150–160 ms with 7 servers');
  await (await reach(page, 'button', 'Data table')).click();
  expect(await downloaded(page, 'Download CSV')).toContain('Servers,Design,Time without a leader (s)');
  await page.keyboard.press('Escape');
  await lab.button('Map').click();
  await page.getByRole('option', { name: /^Network latency: 100 ms.* with 9 servers/ }).click();
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('ArrowRight');
  await lab.button('Open in Playground').click();
  await expect(page).toHaveURL(/#v2\./);
  const { scenario, pinned } = loadLink(page.url()).document;
  expect(scenario).toMatchObject({
    agents: 13,
    network: { meanSeconds: 0.15 },
    protocol: { electionTimeoutMin: 1 },
  });
  expect(pinned).toHaveLength(2);
});

test('a crash applies to all runs, survives a reload and can be undone', async ({ lab, page }) => {
  await lab.open('leader?agents=5&scale=run');
  await picker(page, 'Design').selectOption({ label: 'Timeout 1–2 s' });
  // The panes look alike whichever is selected, so only a reload shows that the new runs are open.
  await expect(page).toHaveURL(/side=/);
  await page.reload();
  await expect(page.locator('.playground-pane').first()).toHaveAccessibleName('Timeout 150–160 ms');
  await expect(page.locator('.playground-number').first()).toContainText('(mean)');
  await inspect(page, /^Timeout 1–2 s/);
  await lab.button('Crash').click();
  await expect(page).toHaveURL(/hand=crash_agent_\d/);
  await expect(page.locator('.playground-number').first()).not.toContainText('(mean)');
  await page.reload();
  await picker(page, 'Design').selectOption({ label: 'Timeout 150–160 ms' });
  await expect(page.locator('.playground-pane').first()).toHaveAccessibleName('Timeout 150–160 ms');
  await inspect(page, /^Timeout 150–160 ms/);
  await expect(lab.button('Recover')).toBeVisible();
  await lab.button('Undo action').click();
  await expect(lab.button('Recover')).toBeHidden();
  await inspect(page, /^Timeout 150–160 ms/);
  await expect(lab.button('Crash')).toBeVisible();
  await lab.button('Faults').click();
  await lab.button(/^Partition the network/).click();
  await expect(page).toHaveURL(/faults\.1\.id=partition/);
  await lab.button('Stop').click();
  await expect(lab.answer).toContainText('Stopped');
});

test('crashing the single agent acts on its run, and leaves the team beside it alone', async ({
  lab,
  page,
}) => {
  await lab.open('how-many?agents=4&side=talk&scale=run');
  await expect(page.locator('.stage-row')).toHaveCount(2);
  await (await reach(page, 'button', 'Network')).click();
  await inspect(page, /^Single agent/);
  await lab.button('Crash').click();
  await expect(lab.button('Recover')).toBeVisible();
  await expect(page).toHaveURL(/hand\.[\w-]+=crash_agent_0/);
  await expect(page).not.toHaveURL(/hand=/);
  await inspect(page, /^Decentralized/);
  await expect(page.locator('.inspector-card')).toContainText(/^Decentralized.*Agent 0/);
  await expect(lab.button('Crash')).toBeVisible();
});

test('the architecture question stages the chosen team, and its link keeps the choice', async ({
  lab,
  page,
}) => {
  await lab.open('architecture');
  await picker(page, 'Benchmark').selectOption({ label: 'PlanCraft' });
  await picker(page, 'Team').selectOption('hybrid');
  await expect(page.getByRole('region', { name: 'Hybrid' })).toContainText(/\d+% solved/);
  expect(await findings(page)).toEqual([]);
  await expect(page).toHaveURL(/view=run.*design=hybrid&benchmark=plan/);
});

test('the Run follows the chart of an old link, and leaves the Playground as it was', async ({
  lab,
  page,
}) => {
  await lab.open('playground?example=raft');
  await page.getByRole('slider').first().press('ArrowRight');
  await expect(page).toHaveURL(/#v2\./);
  const edited = page.url();
  await page.evaluate(() => location.assign('#how-many?agents=4&scale=run&follow=spent'));
  await expect(page.locator('.stage-row')).toHaveCount(2);
  await lab.button('Chart settings: Tokens per task').press('Enter');
  await picker(page, 'Metric').selectOption('environment.turns');
  await expect(page).toHaveURL(/follow=environment\.turns/);
  await page.getByRole('link', { name: 'Playground', exact: true }).click();
  await expect(page).toHaveURL(edited);
});

test('a changed parameter is recomputed with visible progress, and a mitigation can be applied', async ({
  lab,
  page,
}) => {
  await lab.open('one-point?many=10&side=hubs&door=change');
  const before = await lab.answer.innerText();
  await page.getByRole('searchbox', { name: 'Find a parameter' }).fill('packet loss');
  const field = page.getByRole('textbox', { name: 'Packet loss value' });
  await field.fill('50%');
  await expect(page.getByRole('group', { name: 'Effect of Packet loss' })).toContainText('95%');
  await Promise.all([expect(page.getByRole('progressbar')).toBeVisible(), field.press('Enter')]);
  await expect(lab.answer).toHaveAttribute('aria-busy', 'false');
  expect(await lab.answer.innerText()).not.toBe(before);
  await (await reach(page, 'button', 'Mitigations')).click();
  await page
    .getByRole('row', { name: /retransmi.*Better/i })
    .getByRole('button')
    .click();
  await expect(page).toHaveURL(/network\.loss=0\.5&remedies\.0\.id=repeat/);
});

test('a custom value replaces a preset until a preset is chosen again', async ({ lab, page }) => {
  await lab.open('gossip?lost=0&door=change');
  await page.getByRole('searchbox', { name: 'Find a parameter' }).fill('packet loss');
  const field = page.getByRole('textbox', { name: 'Packet loss value' });
  await field.fill('12%');
  await field.press('Enter');
  await expect(page).toHaveURL(/network\.loss=0\.12/);
  const presets = slider(page, 'Packet loss').first();
  await expect(presets).toHaveAttribute('aria-valuetext', 'Custom');
  await presets.press('ArrowLeft');
  await expect(field).toHaveValue('5%');
  await expect(page).not.toHaveURL(/network\.loss/);
});

test('a link with invalid parts says why and opens the rest', async ({ lab, page }) => {
  await lab.open('leader?agents=6&delay=0.05&protocol.id=pbft&network.loss=7');
  for (const text of ['agents: 6; expected one of', 'PBFT was left out', 'network.loss: 7'])
    await expect(page.getByRole('alert')).toContainText(text);
  await expect(slider(page, 'Network latency')).toHaveAttribute('aria-valuetext', '50 ms');
  await expect(lab.answer).toContainText('did best');
});

test('a failed write to IndexedDB offers the work as a file', async ({ lab, page }) => {
  await page.addInitScript(() => {
    IDBObjectStore.prototype.put = () => {
      throw new DOMException('The quota is exceeded.', 'QuotaExceededError');
    };
  });
  await lab.open('leader?scale=map');
  await slider(page, 'Servers').fill('4');
  await expect(page.getByText('could not be saved')).toBeVisible();
  expect(loadText(await downloaded(page, 'Download file'), 'leader.json').document.scenario.agents).toBe(13);
});

test('a graph too large for a link reopens from browser storage', async ({ lab, page }) => {
  const graph = Array.from(
    { length: 1500 },
    (_, edge) => `n${edge % 60} n${(edge + 1 + Math.floor(edge / 60)) % 60}`,
  ).join('\n');
  await lab.open(`crowd-average?agents=60&topology.id=given&topology.graph=${encodeURIComponent(graph)}`);
  await expect(page.getByText('too large for a link')).toBeVisible();
  await expect(page).toHaveURL(/topology\.graph=kept-/);
  await page.reload();
  expect(JSON.parse(await downloaded(page, 'Download file')).scenario.topology.graph).toBe(graph);
});

test('the example log and the answer are accessible and fit a phone', { tag: '@all' }, async ({
  lab,
  page,
}) => {
  await lab.open('recording');
  await expect(page.getByRole('region', { name: 'Example log' }).first()).toBeVisible();
  await lab.button('Skip the guess').click();
  expect(await findings(page)).toEqual([]);
  await page.setViewportSize({ width: 390, height: 844 });
  await page.emulateMedia({ colorScheme: 'dark' });
  for (const view of ['Run', 'Curve', 'Map']) {
    await lab.button(view).click();
    expect(await page.getByRole('main').evaluate((main) => main.scrollWidth - main.clientWidth)).toBe(0);
  }
  expect(await findings(page)).toEqual([]);
});
