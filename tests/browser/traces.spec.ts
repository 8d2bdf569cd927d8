import { mkdirSync, writeFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import type { Page } from '@playwright/test';
import { agent, call, lines, request, span, teamRun, teamSpans } from '../extras/traces/fixtures.ts';
import { findings } from './axe.ts';
import { expect, test } from './lab.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const team = lines(request(teamSpans));
const timeline = (page: Page) => page.getByRole('img', { name: /^Timeline of/ });
const inspector = (page: Page) => page.getByRole('region', { name: 'Inspector' });
const upload = (page: Page, text: string) =>
  page.getByLabel('Trace files').setInputFiles({ name: 'run.json', mimeType: '', buffer: Buffer.from(text) });

test('a trace dropped on the Playground can be inspected and priced @quick', async ({ lab, page }) => {
  await lab.open();
  await expect(page.getByRole('img', { name: /^Network of/ }).first()).toBeVisible();
  await page.evaluate(
    (bytes) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([Uint8Array.from(bytes)], 'run.json.gz'));
      dispatchEvent(new DragEvent('drop', { dataTransfer }));
    },
    [...gzipSync(team)],
  );
  await expect(timeline(page)).toHaveAccessibleName(/3 agents with 5 model calls/);
  await expect(page).toHaveURL(/#traces$/);
  await lab.button(/^First error: /).click();
  await expect(inspector(page)).toContainText('Timeout');
  await page.getByRole('toolbar', { name: /^Timeline of/ }).press('ArrowRight');
  await expect(inspector(page)).toContainText('No rooms');
  expect(await findings(page)).toEqual([]);

  await expect(page.getByRole('row', { name: /^Cost/ })).toContainText('unknown');
  await lab.button('a price').click();
  await page.getByLabel(/^Input price/).fill('0');
  await page.getByLabel(/^Output price/).fill('20000');
  await page.keyboard.press('Enter');
  await lab.button('Close').click();
  await expect(page.getByRole('table', { name: 'Summary' })).toContainText('$2.00');
});

test('the section opens on a sample, which is replayed after each change', async ({ lab, page }) => {
  await lab.open('traces');
  const result = page.getByRole('status', { name: 'Result of the replay' });
  await expect(result).toHaveText('Making search_logs twice as fast saves 7.1 s of 40.8 s.');
  await expect(page.getByRole('img', { name: /^Replayed timeline of 4 agents/ })).toBeVisible();
  expect(await findings(page)).toEqual([]);
  await lab.button(/^Log analyst/).click();
  await expect(result).toHaveText('Making Log analyst twice as fast saves 6.98 s of 40.8 s.');
  await lab.button('Undo all').click();
  await page.getByLabel('Concurrent calls value').fill('1');
  await page.keyboard.press('Enter');
  await expect(result).toContainText('A limit of 1 model call lengthens');
  await lab.button(/^Log analyst/).click();
  await expect(result).toContainText('Together, the changes');
  await upload(page, team);
  await expect(result).toHaveText('Making search twice as fast saves 1.5 s of 7 s.');
  await lab.button('Open another').click();
  await expect(page.getByRole('table', { name: 'Traces' }).getByRole('row')).toHaveCount(2);
});

test(
  'a folder gives a sortable list whose traces can be compared',
  { tag: '@all' },
  async ({ lab, page }, info) => {
    mkdirSync(info.outputPath('runs/nested'), { recursive: true });
    writeFileSync(info.outputPath('runs/team.json'), team);
    writeFileSync(
      info.outputPath('runs/nested/solo.json'),
      lines(request([span('1', 0, 1, call(), { traceId: 'u', name: 'Solo' })])),
    );
    await lab.open('traces');
    await page.getByLabel('Trace folder').setInputFiles(info.outputPath('runs'));
    const list = page.getByRole('table', { name: 'Traces' });
    for (const first of ['team', 'nested/solo']) {
      await list.getByRole('button', { name: 'Tokens' }).click();
      await expect(list.getByRole('cell').first()).toHaveText(first);
    }
    for (const name of ['nested/solo', 'Compare', 'team']) await lab.button(name).click();
    await expect(timeline(page)).toHaveCount(2);
    await expect(page.getByRole('row', { name: 'Input tokens 100 1,000 10×' })).toBeVisible();
    await page.setViewportSize({ width: 390, height: 844 });
    await expect.poll(() => lab.overflow()).toBe(0);
  },
);

test('folders of runs are scored and compared, and an outlier opens', async ({ lab, page }, info) => {
  const scores = ['trace_id,score'];
  for (const [name, agents] of [
    ['solo', 1],
    ['crew', 3],
  ] as const) {
    mkdirSync(info.outputPath('runs', name), { recursive: true });
    for (let task = 0; task < 8; task++) {
      const run = teamRun(
        `${name}${task}`,
        agents,
        { 'agent.role': 'staff' },
        task === 7 ? 20 * agents : agents,
      );
      writeFileSync(info.outputPath('runs', name, `task${task}.json`), run);
      scores.push(`${name}${task},${Number(agents > 1 || task === 0)}`);
    }
  }
  await lab.open('traces');
  await page.getByLabel('Trace folder').setInputFiles(info.outputPath('runs'));
  const verdict = page.getByRole('status', { name: 'Comparison of the groups' });
  await expect(verdict).toContainText('“crew” took 3× the cost of “solo”');
  // Each group's scores come in a file of their own.
  for (const group of ['solo', 'crew']) {
    const buffer = Buffer.from(scores.filter((row) => row.startsWith(group)).join('\n'));
    await page.getByLabel('Scores file').setInputFiles({ name: 'scores.csv', mimeType: '', buffer });
  }
  await expect(verdict).toContainText('“crew” beat “solo”, at 3× the cost');
  await expect(page.getByRole('img', { name: /^Network of 3/ })).toBeVisible();
  // Both folders have a file of this name.
  const correction = { name: 'fix.csv', mimeType: '', buffer: Buffer.from('file,score\ntask7.json,0.5') };
  await page.getByLabel('Trace files').setInputFiles(correction);
  await expect(page.getByRole('alert').filter({ hasText: 'Which folder' })).toContainText('"task7.json"');
  expect(await findings(page)).toEqual([]);
  await lab.button('solo').click();
  await expect(verdict).toContainText('100% against 19%');
  await lab.button('Remove fix.csv').click();
  await expect(verdict).toContainText('100% against 13%');

  await page.getByRole('listitem').getByRole('button', { name: 'crew/task7' }).click();
  await expect(timeline(page)).toHaveAccessibleName(/3 agents/);
  await expect(page.getByRole('row', { name: 'Score 1', exact: true })).toBeVisible();
  await page.getByLabel('Identify agents by').selectOption('agent.role');
  await expect(timeline(page)).toHaveAccessibleName(/1 agent /);
  await page.getByLabel('Identify agents by').selectOption('Automatic');
  await page.goBack();
  await expect(verdict).toBeVisible();
  await page.goForward();
  await lab.button('All runs').click();
  await page.getByLabel('Group by').selectOption('agents');
  await expect(verdict).toContainText('“3 agents” beat “1 agent”');
  await lab.button('Open in Scaling').click();
  await expect(page.getByText('Share of the time').first()).toBeVisible();
  await expect(lab.headline).toContainText('16 traces');
});

test('pasted markup stays text, and a failed or cancelled import loses nothing', async ({ lab, page }) => {
  const markup = '<b>bold</b>';
  await lab.open('traces');
  await lab.button('Paste text').click();
  await page
    .getByLabel('Trace text')
    .fill(lines(request([span('1', 0, 1, { ...agent(markup), ...call() }, { name: markup })])));
  await lab.button('Open trace').click();
  await expect(lab.headline).toHaveText(markup);
  await lab.button('Open another').click();
  await upload(page, '{"a":1}');
  await expect(page.getByRole('alert').filter({ hasText: 'Supported formats' })).toBeVisible();
  // A worker that never answers stands in for a long import.
  await page.route(/traceWorker/, (route) => route.fulfill({ contentType: 'text/javascript', body: '' }));
  await upload(page, team);
  await lab.button('Cancel').click();
  await expect(page.getByRole('progressbar')).toBeHidden();
  await lab.button('Back to the trace').click();
  await page.getByRole('tab', { name: 'Calls' }).click();
  await lab.button(markup).click();
  await expect(inspector(page).getByRole('heading', { level: 2 })).toHaveText(markup);
});

test('a second folder joins the first as another group', { tag: '@all' }, async ({ lab, page }, info) => {
  await lab.open('traces');
  for (const [parent, agents] of [
    ['before', 1],
    ['after', 3],
  ] as const) {
    const folder = info.outputPath(parent, 'logs');
    mkdirSync(folder, { recursive: true });
    for (let task = 0; task < 8; task++)
      writeFileSync(
        `${folder}/${task}.json`,
        teamRun(parent + task, agents, { 'score.hallucination': Number(agents === 1) }),
      );
    await page.getByLabel('Trace folder').setInputFiles(folder);
    await expect(page.getByRole('heading', { level: 1 })).toHaveText(agents === 1 ? '8 runs' : '16 runs');
  }
  const verdict = page.getByRole('status', { name: 'Comparison of the groups' });
  await expect(verdict).toContainText('“logs (2)” beat “logs”');
  await page.getByLabel('Better score').selectOption('Higher');
  await expect(verdict).toContainText('“logs (2)” did worse than “logs”');
  await page.getByLabel('Trace folder').setInputFiles(info.outputPath('before', 'logs'));
  await expect(page.getByRole('list', { name: 'Open folders' }).getByRole('listitem')).toHaveText([
    'logs (2) Remove',
    'logs Remove',
  ]);
  await lab.button('Remove logs (2)').click();
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('8 runs');
  await expect(page.getByLabel('Better score')).toHaveValue('higher');
});
