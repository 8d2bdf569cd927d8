import type { Page } from '@playwright/test';
import { encodeLink } from '../../src/document/links/link.ts';
import { workflowView } from '../../src/document/links/workflowView.ts';
import { WORKFLOW_SCENARIO } from '../../src/input/workflow/scenario.ts';
import { graphRunsText, repeat } from '../extras/traces/workflow/graphRuns.ts';
import { findings } from './axe.ts';
import { dropFile } from './dropFile.ts';
import { expect, test } from './lab.ts';
import { readLink } from './readLink.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const runsAt = (...widths: number[]): string =>
  graphRunsText(widths.flatMap((copies) => repeat(5, [['plan'], [{ node: 'work', copies }]])));

const paste = (page: Page, text: string): Promise<void> =>
  page.evaluate((pasted) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text', pasted);
    document.body.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }));
  }, text);

test('a workflow that misses the recorded times is not simulated', async ({ lab, page }) => {
  const narrow = repeat(20, [[{ node: 'work', copies: 2 }], ['list']]);
  const wide = repeat(20, [[{ node: 'work', copies: 4 }], [{ node: 'sort', seconds: 9 }]]);
  await lab.open();
  await dropFile(page, 'runs.jsonl', graphRunsText([...narrow, ...wide]));
  await expect(page.getByRole('dialog')).toContainText('its simulation is unreliable');
  await expect(lab.button('Open in Playground')).toBeDisabled();
});

test('a limit under which a learned workflow would be wrong is not offered', async ({ lab, page }) => {
  const nodes = { start: { next: [{ to: ['work'] }] }, work: { copies: 'width', seconds: 2 } };
  const graph = JSON.stringify({ holdsFor: { concurrency: [0] }, nodes });
  const scenario = {
    ...WORKFLOW_SCENARIO,
    agents: 4,
    environment: { ...WORKFLOW_SCENARIO.environment, graph },
  };
  await lab.open(encodeLink({ scenario, commands: [], pinned: [], view: workflowView(scenario) }));
  await expect(page.getByRole('slider', { name: /Token limit/ })).toBeVisible();
  await expect(page.getByRole('slider', { name: /Concurrent calls/ })).toHaveCount(0);
});

test('LangGraph runs open beside their simulation, and one width gets a question', async ({ lab, page }) => {
  await lab.open();
  await dropFile(page, 'runs.jsonl', runsAt(2, 4));
  await expect(page.getByText('Measured: recorded runs').first()).toBeVisible();
  await expect(page.getByText(/mock model/).first()).toBeVisible();
  await lab.button('Share').click();
  const share = page.getByRole('dialog', { name: 'Share' });
  const { scenario, view } = await readLink(await share.getByRole('textbox', { name: 'Link' }).inputValue());
  expect(JSON.parse(String(scenario.environment.graph)).nodes).toMatchObject({
    plan: { next: [{ to: ['work'] }] },
    work: { copies: 'width' },
  });
  // A row for each run, and one of percentiles for each width.
  expect(view.measured?.rows).toHaveLength(10 + 2);
  await page.keyboard.press('Escape');
  await page.getByRole('link', { name: 'Show the laws' }).click();
  await expect(page.getByRole('region', { name: 'Learned laws' })).toContainText('width');
  await page.keyboard.press('Escape');

  await dropFile(page, 'one.jsonl', runsAt(3));
  await expect(page.getByRole('heading', { name: '5 runs' })).toBeVisible();
  await lab.button('Simulate this workflow').click();
  await expect(lab.button('Open in Playground')).toBeDisabled();
  await page.getByRole('radio', { name: /^The total/ }).check();
  await expect(page.getByRole('region', { name: 'Learned laws' })).toContainText('300 / width');
  expect(await findings(page)).toEqual([]);
  await page.getByRole('link', { name: 'Open in Playground' }).click();
  await expect(page.getByRole('heading', { name: 'Your workflow' })).toBeVisible();
  await expect(page.getByText(/simulation noise only.*fixed in total/)).toBeVisible();
  await expect(page).toHaveURL(/#playground\?stored=/);
  await lab.button('Main menu').click();
  await lab.button('Your work').click();
  await expect(page.getByRole('dialog').getByRole('listitem')).toHaveText([
    /5 traced runs/,
    /10 traced runs/,
  ]);
  await page.keyboard.press('Escape');

  await paste(page, 'flowchart LR\nplan --> write --> review');
  await expect(page.getByRole('status', { name: 'Report' })).toContainText('read as a workflow: 3 nodes');
  await expect(page.getByText(/^(By the end of this run, r|R)uns average/).first()).toBeVisible();
  await expect(page.getByRole('button', { name: 'All parameters' })).toBeVisible();
});
