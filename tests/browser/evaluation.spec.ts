import { formatCsv } from '../../src/input/csv.ts';
import { sampleAttempts } from '../helpers/attempts.ts';
import { findings } from './axe.ts';
import { dropFile } from './dropFile.ts';
import { expect, test } from './lab.ts';

// Runs start paused, which keeps these tests cheap.
test.use({ reducedMotion: 'reduce' });

test('a dropped table of attempts gives a forecast, and opens in the Playground', async ({ lab, page }) => {
  const rows = sampleAttempts({}).map(({ task, answer, correct }) => [task, answer, correct]);
  await lab.open('evidence');
  await dropFile(page, 'results.csv', formatCsv([['ref', 'reply', 'graded'], ...rows]));
  const dialog = page.getByRole('dialog', { name: 'Attempts: results.csv' });
  await dialog.getByRole('combobox', { name: 'Task' }).selectOption('ref');
  await dialog.getByRole('combobox', { name: 'Correct' }).selectOption('graded');
  await dialog.getByRole('combobox', { name: 'Answer', exact: true }).selectOption('reply');
  await dialog.getByRole('textbox', { name: 'Attempts to report' }).fill('15');
  await dialog.getByRole('textbox', { name: 'Wrong attempts that the checker rejects' }).fill('90');
  await page.keyboard.press('Enter');
  await expect(dialog).toContainText(/With 15 attempts.*Your checker rejects 90%/);
  await expect(dialog).toContainText('a vote of 64 is forecast to solve');
  expect(await findings(page)).toEqual([]);
  const [, forecast] = /a vote of 64 is forecast to solve ([\d.]+%)/.exec(await dialog.innerText()) ?? [];
  await dialog.getByRole('button', { name: 'Open in Playground' }).click();
  await expect(page.getByRole('heading', { name: 'Results', level: 1 })).toBeVisible();
  await expect(page.getByText(`voting is forecast to solve ${forecast} with 64 attempts`)).toBeVisible();
});

test('attempts that may be of two systems give no result until the user chooses', async ({ lab, page }) => {
  const rows = ['q1,red,1', 'q1,blue,0', 'q2,red,1', 'q2,green,1', 'q3,red,0', 'q3,red,1'];
  await lab.open('evidence');
  await dropFile(page, 'results.csv', ['task,stack,correct', ...rows].join('\n'));
  const dialog = page.getByRole('dialog', { name: 'Attempts: results.csv' });
  await expect(dialog.getByRole('alert')).toContainText('may be of different systems');
  await dialog.getByRole('combobox', { name: 'One result per' }).selectOption('None');
  await expect(dialog).toContainText('One attempt solves 66.7%');
});

test('the epochs of an Inspect log give a forecast', { tag: '@all' }, async ({ lab, page }) => {
  const samples = sampleAttempts({ tasks: 8, attempts: 3 }).map(({ task, answer, correct }, i) => ({
    id: task,
    epoch: 1 + (i % 3),
    scores: { match: { value: correct ? 'C' : 'I', answer } },
    events: [{ event: 'model', model: 'small', output: { usage: { input_tokens: 90, output_tokens: 10 } } }],
  }));
  await lab.open('evidence');
  await dropFile(
    page,
    'log.json',
    JSON.stringify({
      version: 2,
      status: 'success',
      eval: { task: 'quiz', task_id: 'a', run_id: 'b' },
      samples,
    }),
  );
  await lab.button('Forecast attempts').click();
  await expect(page.getByRole('dialog')).toContainText('24 attempts at 8 tasks');
  await expect(page.getByRole('dialog')).toContainText('needs at least 30 tasks');
});

test('a table can be read as another kind', { tag: '@all' }, async ({ lab, page }) => {
  await lab.open('evidence');
  await dropFile(page, 'runs.csv', 'task,users,seconds,ok\na,1,8,1\nb,2,4,0\nc,4,2,1');
  await lab.button('Read as another kind…').click();
  const dialog = page.getByRole('dialog', { name: 'Import runs.csv' });
  await expect(dialog).toContainText('3 attempts');
  await dialog.getByRole('combobox', { name: 'Kind of file' }).selectOption('Measurements');
  await expect(dialog).toContainText('users · size');
  expect(await findings(page)).toEqual([]);
  await dialog.getByRole('button', { name: 'Import', exact: true }).click();
  await expect(page.getByRole('group', { name: 'Measured data: runs.csv' })).toBeVisible();
  await lab.button('Import options…').first().click();
  await expect(dialog).toContainText('3 measurements');
});

test('a table of unclear kind asks for its columns, one per attempt', { tag: '@all' }, async ({
  lab,
  page,
}) => {
  const rows = Array.from({ length: 30 }, (_, i) => [`Q${i}`, 7 * i, 7 * i, 7 * i + (i % 2)]);
  await lab.open('evidence');
  await dropFile(page, 'quiz.csv', formatCsv([['Item ref', 'Wanted', 'First go', 'Second go'], ...rows]));
  const dialog = page.getByRole('dialog', { name: 'Attempts: quiz.csv' });
  await expect(dialog).toContainText('do not say what this table holds');
  await dialog.getByRole('combobox', { name: 'Answer', exact: true }).selectOption('Several columns…');
  for (const name of ['First go', 'Second go']) await dialog.getByRole('checkbox', { name }).check();
  await dialog.getByRole('combobox', { name: 'Right answer' }).selectOption('Wanted');
  await expect(dialog).toContainText('One attempt solves 75.0%');
});
