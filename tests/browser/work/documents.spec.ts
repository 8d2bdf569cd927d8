import { readFile } from 'node:fs/promises';
import { encodeLessonFile } from '../../../src/teaching/lessons/links.ts';
import { findShipped } from '../../../src/document/links/exampleLink.ts';
import { dropFile } from '../dropFile.ts';
import { expect, test } from '../playground/fixture.ts';
import { readLink } from '../readLink.ts';
import { listIn, openFromList, openList } from './fixture.ts';
import { appendLine, renameStep, stepNameIn } from './kinds.ts';

test('a system has one name, and a pasted pipeline is another system', async ({ playground: app, page }) => {
  await app.open('your-system');
  await renameStep(app, 'Write the essay');
  await app.dropFile('runs.csv', 'agents,tasks per day\n4,130\n8,200\n');
  await app.click('Add it to “Your system” instead');
  const measured = page.getByRole('textbox', { name: 'Measured' });
  await expect(measured).toHaveValue(/130/);
  const rows = await openList(app);
  await expect(rows).toHaveCount(1);
  await app.button('Rename Your system').click();
  await page.getByRole('textbox', { name: 'Name', exact: true }).fill('Essay pipeline');
  await page.keyboard.press('Enter');
  await rows.getByRole('link').click();
  await expect(app.title).toHaveText('Essay pipeline');
  const [saved] = await Promise.all([page.waitForEvent('download'), page.keyboard.press('Control+s')]);
  expect(saved.suggestedFilename()).toBe('essay-pipeline.json');
  expect(JSON.parse(await readFile(await saved.path(), 'utf8')).view.title).toBe('Essay pipeline');

  await stepNameIn(page).evaluate((field) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', 'Ask\t1 min\nAnswer\t2 min');
    field.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
  });
  await expect(app.title).toHaveText('Your system');
  await expect(measured).toHaveCount(0);
  await app.click('New system');
  await expect(stepNameIn(page)).toHaveValue('Do the task');

  await page.setViewportSize({ width: 390, height: 664 });
  await expect(await openList(app)).toHaveText([/Your system.*Ask, Answer/, /Essay pipeline/]);
  await app.button('Duplicate Essay pipeline').click();
  await expect(rows.first()).toContainText('Essay pipeline (copy)');
  const sizes = await rows
    .getByRole('button')
    .evaluateAll((all) => all.flatMap((one) => [one.clientWidth, one.clientHeight]));
  expect(Math.min(...sizes)).toBeGreaterThanOrEqual(44);
  expect(sizes).toHaveLength(24);
});

test('an evaluation is listed after a reload, without its replies', async ({ playground: app, page }) => {
  await app.open('playground?example=raft');
  const attempts = Array.from({ length: 60 }, (_, row) => {
    const isCorrect = row % 12 < 7 !== row % 5 < 1;
    return `q${Math.floor(row / 4)},${isCorrect ? 'secret' : `secret${row % 2}`},${isCorrect}`;
  });
  await dropFile(page, 'quiz.csv', ['task,answer,correct', ...attempts].join('\n'));
  await app.button('Open in Playground').waitFor();
  await page.reload();
  const rows = await openList(app);
  await expect(rows).toHaveText([/Quiz.*quiz\.csv/]);
  expect(await page.evaluate(() => JSON.stringify(localStorage))).not.toContain('secret');
  await rows.getByRole('link').click();
  await expect(app.title).toHaveText('Quiz');
});

test('answers outlast a failed read of the database', async ({ playground: app, page, address }) => {
  await page.addInitScript(() => {
    let failures = Number(sessionStorage.getItem('failures'));
    const open = indexedDB.open.bind(indexedDB);
    indexedDB.open = (name) => {
      if (failures-- > 0) throw new DOMException('Connection lost.', 'UnknownError');
      return open(name);
    };
  });
  const prediction = {
    prompt: 'Will it spread?',
    options: ['Yes', 'No'],
    answer: 0,
    explanation: 'It does.',
  };
  // Progress holds the lesson's address, and moves to the database if that is long.
  const steps = [0, 1, 2].map((step) => ({
    title: 'Guess',
    text: 'Look.',
    notes: Array.from({ length: 300 }, (_, at) =>
      Math.sin(300 * step + at)
        .toString(36)
        .slice(3),
    ).join(' '),
    prediction: step === 0 ? prediction : undefined,
    playground: findShipped('playground?example=raft'),
  }));
  await page.goto(`${address}#lessons`);
  await page.getByRole('button', { name: 'New lesson' }).waitFor();
  await dropFile(page, 'long.lesson.json', encodeLessonFile({ title: 'Long', steps }));
  await page.getByRole('group', { name: 'Prediction' }).getByRole('button', { name: 'No' }).click();
  await app.picker('Lesson step').selectOption('Summary');
  const score = page.getByText('You predicted 0 of 1 correctly');
  await expect(score).toBeVisible();
  for (const failures of [1, 1000, 0]) {
    await page.evaluate((count) => sessionStorage.setItem('failures', String(count)), failures);
    await page.reload();
    await expect(
      failures > 1 ? page.locator('main').getByText('storage cannot be read') : score,
    ).toBeVisible();
  }
  await expect((await openList(app)).filter({ hasText: 'Lesson progress' })).toHaveCount(1);
  await expect(listIn(page)).not.toContainText('Damaged');
});

test('Share waits for a file that is loading', async ({ playground: app, page }) => {
  await app.openExample('raft');
  // The file is slow to read until the test lets it go.
  await page.evaluate(() => {
    const held = new Promise((resolve) => addEventListener('release', resolve));
    Blob.prototype.arrayBuffer = async function (this: Blob) {
      await held;
      return new Response(this).arrayBuffer();
    };
  });
  await dropFile(page, 'friends.txt', 'Ada Bo\nBo Cy');
  await expect(page.getByRole('progressbar', { name: 'Opening friends.txt' })).toBeVisible();
  await app.button('Share').click();
  const dialog = page.getByRole('dialog', { name: 'Share' });
  await expect(dialog).toContainText('Opening friends.txt');
  await page.evaluate(() => dispatchEvent(new Event('release')));
  await expect(dialog.getByRole('textbox').first()).toHaveValue(/#v2\./);
});

test('a dropped table stays out of the address, and Share holds only the columns in use', async ({
  playground: app,
  page,
}) => {
  await app.open('playground?example=raft');
  const rows = [1, 2, 4, 8].map((threads) => `${threads},${9 * threads + 1},u${threads}@example.org`);
  await app.dropFile('load.csv', ['threads,throughput,email', ...rows].join('\n'));
  await expect(page).toHaveURL(/#playground\?stored=\w+$/);
  await page.reload();
  await app.settle();
  await app.button('Share').click();
  const share = page.getByRole('dialog', { name: 'Share' });
  await expect(share).toContainText('hold your data from load.csv: the columns “threads” and “throughput”');
  const { view } = await readLink(await share.getByRole('textbox', { name: 'Link' }).inputValue());
  expect(view.measured?.rows.at(-1)).toEqual([8, 73]);
  expect(JSON.stringify(view)).not.toContain('example.org');
  await page.keyboard.press('Escape');
  await expect(app.report).toBeEmpty();

  await app.click('Remove data');
  await expect(page).toHaveURL(/#v2\./);
  await openFromList(app, /load\.csv/);
  await expect(app.button('Remove data')).toBeVisible();
  await app.open('playground?example=raft');
  await openList(app);
  await app.button('Duplicate load.csv').dblclick();
  await expect(listIn(page).getByRole('listitem')).toHaveText([/load\.csv \(copy\)/, /load\.csv/]);
  await app.button('Delete load.csv').click();
  await listIn(page).getByText('Deleted (1)').click();
  await app.button('Erase 1 item for good').click();
  await page.keyboard.press('Escape');
  await page.goBack();
  await expect(page.getByRole('alert')).toContainText('Ask whoever sent its address for a link from Share');
  await expect(app.button('Remove data')).toHaveCount(0);
});

test('a dataset stays out of the address, and is shared without unused columns', async ({
  playground: app,
  page,
}) => {
  const rows = Array.from({ length: 24 }, (_, row) => `u${row}@example.org,${(row * 7) % 11},${row % 2}`);
  const table = ['email,dose,label', ...rows].join('\n');
  const environment = { id: 'dataset', source: 'table', table };
  const stored = /#playground\?stored=\w+$/;
  await app.open('playground?example=raft');
  await app.dropFile('trial.csv', table);
  await expect(page).toHaveURL(stored);
  // Like a pasted table, one in a saved file has all its columns.
  const saved = JSON.parse(await app.download('Save'));
  await app.dropFile(
    'whole.json',
    JSON.stringify({ ...saved, scenario: { ...saved.scenario, environment } }),
  );
  await expect(app.report).toContainText('Opened whole.json');
  await page.reload();
  await app.settle();
  await expect(page).toHaveURL(stored);
  await app.button('Share').click();
  const share = page.getByRole('dialog', { name: 'Share' });
  await expect(share).toContainText('hold your table under “CSV data”');
  const shared = await readLink(await share.getByRole('textbox', { name: 'Link' }).inputValue());
  expect(shared.scenario.environment.table).toMatch(/^dose,label\n0,0\n7,1\n/);
  expect(JSON.stringify(shared)).not.toContain('example.org');
  const file = await app.download('Download scenario file');
  expect(JSON.parse(file).scenario).toEqual(shared.scenario);
  expect(file).not.toContain('example.org');
  await page.keyboard.press('Escape');
  expect(await app.download('Save')).toContain('example.org');

  await app.button('Present').click();
  await app.button('QR code').click();
  const dialog = page.getByRole('dialog');
  const code = dialog.getByRole('img', { name: 'QR code' });
  await expect(dialog).toContainText('The code holds your table');
  await expect(code).toHaveCount(0);
  await dialog.getByRole('checkbox', { name: 'Show the code with this data' }).check();
  await expect(code).toBeVisible();
  await expect(dialog).not.toContainText('stored');
});

test('each model of an evaluation is listed', async ({ playground: app, page }) => {
  await app.open('playground?example=raft');
  const attempts = ['small', 'large'].flatMap((model, seed) =>
    Array.from(
      { length: 60 },
      (_, row) => `q${Math.floor(row / 4)},${model},${row % 12 < 7 + seed !== row % 5 < 1}`,
    ),
  );
  await dropFile(page, 'quiz.csv', ['task,model,correct', ...attempts].join('\n'));
  await app.button('Open in Playground').click();
  await expect(page).toHaveURL(/#playground\?stored=\w+$/);
  const rows = await openList(app);
  await expect(rows).toHaveCount(2);
  for (const model of ['small', 'large'])
    await expect(rows.filter({ hasText: `Quiz · ${model}` })).toHaveCount(1);
});

test('the Code tab downloads a program with its settings, or its source alone', async ({
  playground: app,
  page,
}) => {
  await app.open('playground?example=scale-free-gossip');
  await app.show('Code');
  await appendLine(page, '// Mine');
  const { scenario, view } = JSON.parse(await app.download('Download with settings'));
  expect(scenario.agents).toBeGreaterThan(1);
  expect(view.unrunProgram.source).toMatch(/\n\/\/ Mine$/);
  expect(await app.download('Source only')).toMatch(/^[^]*\n\/\/ Mine$/);
});

test('a title that is still being typed survives a reload', async ({ playground: app, page }) => {
  await app.open('playground?example=raft');
  await app.button('Rename').click();
  await page.getByRole('textbox', { name: 'Title' }).fill('Half a thought');
  await page.reload();
  await expect(page.getByRole('heading', { level: 1 })).toContainText('Half a thought');
});
